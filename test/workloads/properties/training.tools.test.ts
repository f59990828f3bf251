import { spawnSync } from 'node:child_process';
import { Testing } from 'cdk8s';
import { unclear } from './complaint';
import { declareTraining, plausibleTraining, TrainingDeclaration, trainingDeclarations } from './training';
import { expand } from '../../render/builtin/pods/kubelet';
import { structuralFindings } from '../../render/builtin/structure';
import { fc } from '../../seeded';

/**
 * Any declaration of a training job leads to a clear error or to valid pods with the correct roles. The tests compute
 * the environment of a pod in the same way as the kubelet and the shell in the pod.
 */

type Outcome = { readonly objects: any[] } | { readonly error: unknown };

function outcome(told: TrainingDeclaration): Outcome {
  try {
    return { objects: Testing.synth(declareTraining(told).chart) };
  } catch (error) {
    return { error };
  }
}

const jobOf = (objects: any[]) => objects.find(({ kind }) => kind === 'Job');

/** Replaces the lookup of host names. Without it, the script would wait for the other pods until the start deadline. */
const ALL_PODS_FOUND = 'getent() { seq "$RUN_PODS"; }';

/** Returns the environment of the process in the pod with this index. */
function environment(job: any, index: number): Record<string, string> {
  const [container] = job.spec.template.spec.containers;
  const known: Record<string, string> = {};
  for (const { name, value, valueFrom } of container.env) {
    known[name] = valueFrom ? String(index) : expand(value, known);
  }
  if (container.command[0] !== 'sh') return known;
  const script = `${ALL_PODS_FOUND}\n${expand(container.command[2], known)}`;
  const { stdout } = spawnSync('sh', ['-c', script, 'pod', 'env', '-0'], {
    env: { PATH: process.env.PATH, ...known },
    encoding: 'utf8',
  });
  return Object.fromEntries(
    stdout
      .split('\0')
      .filter(Boolean)
      .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  );
}

/** The host names that the headless Service of the job gives to its pods. */
function hosts(job: any): string[] {
  const { subdomain } = job.spec.template.spec;
  return Array.from({ length: job.spec.completions }, (_, index) => `${job.metadata.name}-${index}.${subdomain}`);
}

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

test('any declaration leads to a clear error or to valid objects, and a second synthesis gives the same result', async () => {
  const seen = { objects: 0, error: 0 };
  await fc.assert(
    fc.property(fc.oneof(trainingDeclarations, plausibleTraining), (told) => {
      const first = outcome(told);
      const again = outcome(told);
      if ('error' in first) {
        seen.error++;
        expect(unclear(first.error, told.id)).toEqual([]);
        expect('error' in again && String(again.error)).toBe(String(first.error));
      } else {
        seen.objects++;
        expect(
          structuralFindings(first.objects, {
            external: ['kept', 'images'],
            kubernetesMinor: told.platform === 'any' ? 27 : told.minor,
          }),
        ).toEqual([]);
        expect('objects' in again && JSON.stringify(again.objects)).toBe(JSON.stringify(first.objects));
      }
    }),
    { numRuns: 200 },
  );
  expect(seen.objects).toBeGreaterThan(20);
  expect(seen.error).toBeGreaterThan(20);
});

test('TensorFlow: each pod has one role, the tasks are numbered without gaps, and all pods have the same addresses', async () => {
  await fc.assert(
    fc.property(
      plausibleTraining.filter(({ kind }) => kind !== 'distributed'),
      (told) => {
        const job = jobOf(Testing.synth(declareTraining(told).chart));
        const configs = hosts(job).map((_, index) => JSON.parse(environment(job, index).TF_CONFIG));
        const tasks = configs.map(({ task }) => `${task.type} ${task.index}`);
        const roles =
          told.kind === 'multi-worker'
            ? { worker: told.workers }
            : { chief: 1, worker: told.workers, ps: told.servers, ...(told.evaluator && { evaluator: 1 }) };
        expect(tasks).toEqual(
          Object.entries(roles).flatMap(([role, count]) =>
            Array.from({ length: count }, (_, index) => `${role} ${index}`),
          ),
        );
        for (const { cluster } of configs) expect(cluster).toEqual(configs[0].cluster);
        // the others connect to each pod at its own address; the evaluator is not in the list
        configs.forEach(({ cluster, task }, index) =>
          expect(cluster[task.type]?.[task.index]).toBe(
            task.type === 'evaluator' ? undefined : `${hosts(job)[index]}:2222`,
          ),
        );
      },
    ),
    { numRuns: 40 },
  );
});

test('PyTorch: node ranks have no gaps, and all nodes connect to the first one', async () => {
  await fc.assert(
    fc.property(
      plausibleTraining.filter(({ kind }) => kind === 'distributed'),
      (told) => {
        const job = jobOf(Testing.synth(declareTraining(told).chart));
        const ranks = hosts(job).map((_, index) => environment(job, index));
        const [first] = hosts(job);
        for (const [index, rank] of ranks.entries()) {
          expect(rank.PET_NPROC_PER_NODE).toBe(String(told.processes ?? told.devices ?? 1));
          expect(told.minNodes ? rank.PET_RDZV_ENDPOINT : `${rank.PET_MASTER_ADDR}:${rank.PET_MASTER_PORT}`).toBe(
            `${first}:${told.minNodes ? 29400 : 29500}`,
          );
          if (!told.minNodes) {
            expect([rank.PET_NODE_RANK, rank.PET_NNODES]).toEqual([String(index), String(told.workers)]);
          }
        }
      },
    ),
    { numRuns: 40 },
  );
});

test('backoffLimit counts each attempt for all pods, and the grace period is long enough for a checkpoint', async () => {
  await fc.assert(
    fc.property(plausibleTraining, (told) => {
      const { spec } = jobOf(Testing.synth(declareTraining(told).chart));
      const interruptions = told.spot && told.attempts > 0 ? 20 : 0;
      expect(spec.backoffLimit).toBe((told.attempts + interruptions) * spec.completions);
      expect(spec.template.spec.terminationGracePeriodSeconds).toBe((told.checkpoints ? told.takesSeconds : 0) + 30);
      expect(spec).not.toHaveProperty('ttlSecondsAfterFinished');
    }),
    { numRuns: 40 },
  );
});
