import { createHash } from 'crypto';
import { contentHash, sortedJson } from '../../../src/render/builtin/content-hash';

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');

test('keys are sorted as texts, also those that are numbers, and undefined values are omitted', () => {
  expect(sortedJson({ b: [undefined, null, {}], 9: 'ä"', 10: true, a: undefined })).toBe(
    '{"10":true,"9":"ä\\"","b":[null,null,{}]}',
  );
});

test('the hash is that of the JSON, with a hash in place of each text of 2,500 characters or more', () => {
  const [short, long] = ['ä'.repeat(2499), 'ä'.repeat(2500)];
  expect(contentHash({ short, long: [long] }, 64)).toBe(sha256(`{"long":["${sha256(long)}"],"short":"${short}"}`));
});
