import { poll } from '../../../conformance/harness/poll';

const PATIENT = { seconds: 60, pauseMs: 0 };
const refused = () => Promise.reject(new Error('refused'));

test('an attempt is repeated after an error and after false, but not after another falsy result', async () => {
  const attempt = jest.fn().mockImplementationOnce(refused).mockResolvedValueOnce(false).mockResolvedValue(0);
  await expect(poll('it answers', attempt, PATIENT)).resolves.toBe(0);
  expect(attempt).toHaveBeenCalledTimes(3);
});

test('a fatal error ends the wait', async () => {
  await expect(poll('it answers', refused, { ...PATIENT, isFatal: () => true })).rejects.toThrow(/^refused$/);
});

test('the error for the time limit has the last failure and the explanation', async () => {
  const explain = async (message: string) => new Error(`${message}\nthe logs`);
  await expect(poll('it answers', refused, { seconds: 0, pauseMs: 0, explain })).rejects.toThrow(
    'not in 0 s: it answers; last failure: Error: refused\nthe logs',
  );
});
