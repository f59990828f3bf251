import { Size } from 'cdk8s';
import { CONTROLLERS, declare, gang, templatesOf, variablesOf } from './declare';
import { JobSetController, TensorFlow, TrainingJob } from '../../../src';

const reserving = (gibibytes: number) => ({
  memory: { limit: Size.gibibytes(1) },
  ephemeralStorage: { limit: Size.gibibytes(gibibytes) },
});

/** Returns the request of each pod template, and its limit of /tmp. */
function scratchOf(job: TrainingJob): (string | undefined)[][] {
  return templatesOf(job).map(({ spec: { containers, volumes } }) => [
    containers[0].resources.requests['ephemeral-storage'],
    volumes.find(({ name }) => name === 'tmp').emptyDir.sizeLimit,
  ]);
}

test.each(CONTROLLERS)('a %s reserves ephemeralStorage, and can fill /tmp with it', (_, operator) => {
  const job = declare({ framework: undefined, operator, resources: reserving(800) });
  expect(scratchOf(job)).toEqual([['800Gi', '800Gi']]);
  expect(variablesOf(templatesOf(job)[0]).RUN_TEMPORARY_KIB).toBe(String(800 * 1024 * 1024));
});

test('other roles have the scratch space of a worker, unless they declare their own', () => {
  const framework = TensorFlow.parameterServer({
    workers: 2,
    parameterServers: 1,
    parameterServerResources: reserving(5),
  });
  const job = declare({
    ...gang(4),
    framework,
    operator: JobSetController.existing({ version: '0.12.0' }),
    resources: reserving(800),
  });
  expect(scratchOf(job)).toEqual([
    ['800Gi', '800Gi'],
    ['800Gi', '800Gi'],
    ['5Gi', '5Gi'],
  ]);
});

test('temporaryStorage is reserved if it is above the default', () => {
  const limited = (gibibytes: number) => declare({ temporaryStorage: Size.gibibytes(gibibytes) });
  expect(scratchOf(limited(800))).toEqual([['800Gi', '800Gi']]);
  expect(scratchOf(limited(50))).toEqual([[undefined, '50Gi']]);
});

test('both sizes together are refused', () => {
  expect(() => declare({ resources: reserving(800), temporaryStorage: Size.gibibytes(900) })).toThrow(
    'fix: remove temporaryStorage',
  );
});
