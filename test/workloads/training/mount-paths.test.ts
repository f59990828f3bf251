import { Size } from 'cdk8s';
import { CONTROLLERS, declare, objectOf, research, templatesOf, TIMES, variablesOf } from './declare';
import {
  BestScore,
  Checkpoints,
  ObjectStore,
  Platform,
  PyTorch,
  SharedVolume,
  Sweep,
  TrainingJob,
  TrainingJobProps,
} from '../../../src';

const volumeAt = (mountAt: string, claim = 'team') => SharedVolume.existing(claim, { mountAt });
const AT_FSX = { checkpoints: Checkpoints.claim('team', { ...TIMES, mountAt: '/fsx' }) };

/** Returns the mounts of claims as `claim at path`, with `read-only` where they are. */
function claimMounts({ spec }: ReturnType<typeof templatesOf>[number]): string[] {
  return spec.containers[0].volumeMounts.flatMap(({ name, mountPath, readOnly }: any) => {
    const claim = spec.volumes.find((volume) => volume.name === name).persistentVolumeClaim?.claimName;
    return claim ? [`${claim} at ${mountPath}${readOnly ? ' read-only' : ''}`] : [];
  });
}

const firstTemplate = (job: TrainingJob) => templatesOf(job)[0];

test.each(CONTROLLERS)('the mounts and the variables of a %s follow the chosen paths', (_, operator) => {
  const job = declare({
    operator,
    framework: PyTorch.distributed({ nodes: 1 }),
    ...AT_FSX,
    data: [{ name: 'images', store: volumeAt('/data', 'images'), folder: 'train' }],
    cache: volumeAt('/models', 'models'),
    output: SharedVolume.create(Size.gibibytes(1), { mountAt: '/results' }),
  });
  for (const template of templatesOf(job)) {
    expect(claimMounts(template)).toEqual([
      'team at /fsx',
      'images at /data read-only',
      'models at /models',
      'words-output at /results',
    ]);
    expect(variablesOf(template)).toMatchObject({
      CHECKPOINT_DIR: '/fsx/words/r1',
      DATA_IMAGES: '/data/train',
      XDG_CACHE_HOME: '/models',
      OUTPUT_DIR: '/results/words/r1',
    });
  }
});

test.each(['1.34', '1.35'])('all uses of one volume share a writable mount on Kubernetes %s', (kubernetesVersion) => {
  const team = volumeAt('/fsx');
  const template = firstTemplate(
    declare({
      platform: Platform.onPrem({ kubernetesVersion }),
      checkpoints: undefined,
      framework: undefined,
      data: [
        { name: 'tokens', store: team, folder: 'tokens' },
        { name: 'labels', store: team, folder: 'labels' },
      ],
      output: team,
    }),
  );
  expect(claimMounts(template)).toEqual(['team at /fsx']);
  expect(variablesOf(template)).toMatchObject({ DATA_TOKENS: '/fsx/tokens', OUTPUT_DIR: '/fsx/words/r1' });
});

test('the option of the checkpoints wins over that of their volume, and is not part of a new claim', () => {
  const moved = declare({ checkpoints: Checkpoints.store(volumeAt('/fsx'), { ...TIMES, mountAt: '/saved' }) });
  expect(claimMounts(firstTemplate(moved))).toEqual(['team at /saved']);
  const created = declare({ checkpoints: Checkpoints.create(Size.gibibytes(1), { ...TIMES, mountAt: '/saved' }) });
  expect(claimMounts(firstTemplate(created))).toEqual(['words-checkpoints at /saved']);
  expect(JSON.stringify(created._plan.claims)).not.toContain('/saved');
});

test('the ranking of a sweep and the check of the volumes use the chosen path', () => {
  const job = declare({
    ...AT_FSX,
    sweep: Sweep.numbered(2, { best: BestScore.LOWEST }),
    platform: Platform.onPrem({ kubernetesVersion: '1.34', checkSharedVolumes: true }),
  });
  const { template } = objectOf(job, 'Job').spec;
  expect(variablesOf(template)).toMatchObject({
    RUN_RANKING: '/fsx/words/r1',
    CHECKPOINT_DIR: '/fsx/words/r1/trial-$(JOB_COMPLETION_INDEX)',
  });
  expect(template.spec.initContainers[0].command.slice(-2)).toEqual(['team', '/fsx']);
});

test('a later job finds the output at its path, and the checkpoints in its own mount of the claim or below /after', () => {
  const chart = research();
  const first = declare({ ...AT_FSX, output: volumeAt('/data', 'results') }, chart, 'first');
  const sharing = declare({ ...AT_FSX, after: first, data: [first.outputAs('model')] }, chart, 'sharing');
  expect(variablesOf(firstTemplate(sharing))).toMatchObject({
    AFTER_CHECKPOINT_DIR: '/fsx/first/r1',
    DATA_MODEL: '/data/first/r1',
  });
  const own = Checkpoints.claim('own', { ...TIMES, mountAt: '/fsx' });
  const apart = declare({ checkpoints: own, after: first }, chart, 'apart');
  expect(claimMounts(firstTemplate(apart))).toEqual(['own at /fsx', 'team at /after read-only']);
});

test.each<[string, Partial<TrainingJobProps>, string]>([
  [
    'two claims at one path',
    { ...AT_FSX, cache: volumeAt('/fsx', 'models') },
    "research/words: mountAt: the PVC team at /fsx overlaps with the PVC models at /fsx\n  fix: write another path for one of them, such as mountAt: '/mnt/team' for team",
  ],
  [
    'a claim above the default path of data',
    { output: volumeAt('/data'), data: [{ name: 'images', store: SharedVolume.existing('images') }] },
    'the PVC team at /data overlaps with the PVC images at /data/images',
  ],
  [
    'a claim below the checkpoints',
    { output: volumeAt('/checkpoints/final') },
    'the PVC team at /checkpoints/final overlaps with the PVC kept at /checkpoints',
  ],
  ['a claim below /tmp', { output: volumeAt('/tmp/out') }, 'overlaps with another mount at /tmp'],
  [
    'a claim above files of pods',
    { ...AT_FSX, pods: { mounts: [{ path: '/fsx/settings', configMapName: 'settings' }] } },
    'overlaps with another mount at /fsx/settings',
  ],
  [
    'a claim at a volume of pods',
    {
      ...AT_FSX,
      pods: { addedVolumes: [{ name: 'own', emptyDir: {} }], addedVolumeMounts: [{ name: 'own', mountPath: '/fsx/' }] },
    },
    'overlaps with another mount at /fsx/',
  ],
  [
    'two data sets with one name at different paths',
    { data: ['/a', '/b'].map((path) => ({ name: 'images', store: volumeAt(path) })) },
    'two entries have the name images',
  ],
])('%s is refused', (_, change, error) => {
  for (const [, operator] of CONTROLLERS) {
    const framework = PyTorch.distributed({ nodes: 1 });
    expect(() => templatesOf(declare({ operator, framework, ...change }))).toThrow(error);
  }
});

test('paths that only begin alike do not clash', () => {
  const job = declare({ ...AT_FSX, cache: volumeAt('/fsx2', 'models') });
  expect(claimMounts(firstTemplate(job))).toEqual(['team at /fsx', 'models at /fsx2']);
});

test('checkpoints in an object store have no mount path', () => {
  expect(() => Checkpoints.store(ObjectStore.s3({ bucket: 'models' }), { ...TIMES, mountAt: '/fsx' })).toThrow(
    'Checkpoints.store: mountAt: an object store is not mounted\n  fix: remove mountAt',
  );
});
