import { symlinkSync } from 'fs';
import { join } from 'path';
import { App, Chart, Duration, JsonPatch, Testing } from 'cdk8s';
import { folderWith } from './folder';
import {
  PyTorch,
  Risk,
  Sweep,
  TensorFlow,
  TrainingFiles,
  TrainingJob,
  TrainingJobProps,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../../src';
import { dataBytes, MAX_DATA_BYTES } from '../../../../src/core/manifests/size';
import { structuralFindings } from '../../../render/builtin/structure';
import { expectAcceptableError } from '../../../risks';
import { CONTROLLERS, declare, gang, research, templatesOf, warningsOf } from '../declare';

type Props = Partial<TrainingJobProps>;

const texts = (files: Record<string, string>): Props => ({ files: [TrainingFiles.fromTexts(files)] });
const directory = (...args: Parameters<typeof TrainingFiles.fromDirectory>): Props => ({
  files: [TrainingFiles.fromDirectory(...args)],
});
const pathsOf = (job: TrainingJob) => job._plan.components[0].workingFiles!.files.map(({ path }) => path);
const hasFiles = ({ kind, metadata }: any) => kind === 'ConfigMap' && metadata.name.endsWith('-files');
const configMapOf = (job: TrainingJob) => Testing.synth(Chart.of(job)).find(hasFiles);
const podsOf = (job: TrainingJob): any[] => templatesOf(job).map(({ spec }) => spec);

const SCRIPT = texts({ 'train.py': 'print(1)' });
const TWO_NODES = { ...gang(2), framework: PyTorch.distributed({ nodes: 2 }) };
const SERVERS = { ...gang(3), framework: TensorFlow.parameterServer({ workers: 1, parameterServers: 1 }) };
const [, [, OPERATOR]] = CONTROLLERS;

/** Each way to run a job, and whether its pod template can change. */
const WAYS: [string, boolean, (chart: Chart) => Props][] = [
  ...CONTROLLERS.map(([kind, operator]): (typeof WAYS)[0] => [
    kind,
    operator === OPERATOR,
    () => ({ ...TWO_NODES, operator }),
  ]),
  ['Job with roles', false, () => SERVERS],
  ['TFJob', true, () => ({ ...SERVERS, operator: OPERATOR })],
  ['sweep', false, () => ({ sweep: Sweep.numbered(2) })],
  ['job with an entry point', false, () => ({ command: undefined, args: [] })],
  ['schedule', true, () => ({ schedule: '0 3 * * *', deadline: Duration.hours(1) })],
  ['job after another', true, (chart) => ({ after: declare({}, chart, 'earlier') })],
];

describe.each(WAYS)('a %s', (_, isMutable, propsIn) => {
  const declareWith = (files: Props) => {
    const chart = research();
    return declare({ ...propsIn(chart), ...files }, chart);
  };

  test('copies its files from an immutable ConfigMap into the working directory of each pod', () => {
    const job = declareWith(SCRIPT);
    const configMap = configMapOf(job);
    expect(configMap).toMatchObject({ immutable: true, data: { 'train.py': 'print(1)' } });
    for (const { containers, initContainers, volumes } of podsOf(job)) {
      const tmp = { name: 'tmp', mountPath: '/tmp' };
      expect(containers[0]).toMatchObject({ workingDir: '/tmp/workdir', volumeMounts: expect.arrayContaining([tmp]) });
      expect(initContainers).toMatchObject([{ image: 'words:1', volumeMounts: [{ name: 'working-files' }, tmp] }]);
      expect(volumes).toContainEqual({ name: 'working-files', configMap: { name: configMap.metadata.name } });
    }
  });

  test(`gets ${isMutable ? 'the same' : 'another'} template with other files, and keeps the name of its ConfigMap`, () => {
    const [before, after] = [SCRIPT, texts({ 'train.py': 'print(2)', 'more.py': '' })].map(declareWith);
    expect(JSON.stringify(podsOf(before)) === JSON.stringify(podsOf(after))).toBe(isMutable);
    expect(configMapOf(after).metadata).toEqual(configMapOf(before).metadata);
  });

  test('is unchanged by an empty list', () => {
    expect(podsOf(declareWith({ files: [] }))).toEqual(podsOf(declareWith({})));
  });
});

test('two runs have their own files, and their objects are valid', () => {
  const chart = research();
  declare({ ...SCRIPT, jobName: 'words' }, chart, 'first');
  declare({ ...texts({ 'train.py': 'print(2)' }), jobName: 'words', run: 'r2' }, chart, 'second');
  const objects = Testing.synth(chart);
  expect(objects.filter(hasFiles)).toMatchObject([
    { metadata: { name: 'words-r1-node-files' }, data: { 'train.py': 'print(1)' } },
    { metadata: { name: 'words-r2-node-files' }, data: { 'train.py': 'print(2)' } },
  ]);
  expect(structuralFindings(objects, { external: ['kept'], kubernetesMinor: 34 })).toEqual([]);
});

test.each(CONTROLLERS)('a %s keeps its files after a grant', (_, operator) => {
  const chart = research();
  const job = declare({ ...TWO_NODES, ...SCRIPT, operator }, chart);
  ValkeyCluster.development(chart, 'cache', { version: ValkeyVersion.of('9.1.4') }).grantFullAccess(job);
  for (const { containers, initContainers } of podsOf(job)) {
    expect(containers[0].env).toContainEqual(expect.objectContaining({ name: 'VALKEY_HOST' }));
    expect(initContainers).toContainEqual(expect.objectContaining({ name: 'working-files' }));
  }
});

test('a patched Job keeps its files', () => {
  const job = declare(SCRIPT);
  job.object('Job', 'words-r1-node').addJsonPatch(JsonPatch.add('/spec/template/spec/priorityClassName', 'low'));
  expect(podsOf(job)).toMatchObject([{ priorityClassName: 'low', initContainers: [{ name: 'working-files' }] }]);
});

test('without a shell in the image, scriptImage copies the files', () => {
  const imageOf = (props: Props) => podsOf(declare({ ...SCRIPT, shell: false, ...props }))[0].initContainers[0].image;
  expect(imageOf({})).toMatch(/^docker.io\/library\/bash:/);
  expect(imageOf({ imageRegistry: 'mirror.example.com' })).toMatch(/^mirror.example.com\/.*bash:/);
  expect(imageOf({ scriptImage: 'tools:1' })).toBe('tools:1');
});

test('Helm finds no template in the files', () => {
  const app = new App();
  declare(texts({ 'train.py': 'print(f"{{step}}")', '{{name}}.txt': '' }), research(app));
  expect(app.synthYaml()).not.toContain('{{');
});

describe('a folder', () => {
  const project = () =>
    folderWith({
      'train.py': '',
      'model/layers.py': '',
      'model/weights.pt': '',
      'model/tests/test_layers.py': '',
      'tests/test_train.py': '',
      '.env': 'TOKEN=secret',
      '.git/config': '',
      'model/.netrc': '',
      'model/__pycache__/layers.pyc': '',
    });
  const ALL = ['model/layers.py', 'model/tests/test_layers.py', 'model/weights.pt', 'tests/test_train.py', 'train.py'];

  test('has its subfolders, but no hidden files or bytecode', () => {
    expect(pathsOf(declare(directory(project())))).toEqual(ALL);
  });

  test.each([
    ['*.pt', ['model/weights.pt']],
    ['*.{pt,bin}', ['model/weights.pt']],
    ['tests/', ['model/tests/test_layers.py', 'tests/test_train.py']],
    ['./tests', ['tests/test_train.py']],
    ['model/*.py', ['model/layers.py']],
    ['model/**', ['model/layers.py', 'model/tests/test_layers.py', 'model/weights.pt']],
    ['**/test_*.py', ['model/tests/test_layers.py', 'tests/test_train.py']],
  ])('excludes %s', (pattern, excluded) => {
    const paths = pathsOf(declare(directory(project(), { exclude: [pattern] })));
    expect(ALL.filter((path) => !paths.includes(path))).toEqual(excluded);
  });

  test('can be combined with others, and with texts', () => {
    const shared = TrainingFiles.fromDirectory(folderWith({ 'data.py': '' }), { keyPrefix: 'shared/' });
    const files = [TrainingFiles.fromTexts({ 'train.py': '', '.config': '' }), shared];
    expect(pathsOf(declare({ files }))).toEqual(['.config', 'shared/data.py', 'train.py']);
  });

  test('follows links, and names one that leads nowhere', () => {
    const folder = folderWith({ 'train.py': '' });
    symlinkSync(folderWith({ 'data.py': '' }), join(folder, 'shared'));
    symlinkSync('missing', join(folder, 'broken'));
    expect(() => declare(directory(folder))).toThrow(
      "broken can't be read (ENOENT)\n  fix: remove it\n  or:  add it to exclude",
    );
    expect(pathsOf(declare(directory(folder, { exclude: ['broken'] })))).toEqual(['shared/data.py', 'train.py']);
  });

  test('loses all files that a pattern with nested braces or a class of characters matches', () => {
    const folder = folderWith({ '_keys.txt': '', 'key.pem': '', 'tls/a.crt': '', 'keys (old)/a': '', 'train.py': '' });
    const exclude = ['[._]*', '*.{pem,{key,crt}}', 'keys (old)'];
    expect(pathsOf(declare(directory(folder, { exclude })))).toEqual(['train.py']);
  });

  describe('in a git repository', () => {
    const repository = () =>
      folderWith({
        '.git/HEAD': '',
        '.gitignore': '*.env\nwandb/\n/build\n',
        'prod.env': '',
        'lib/data.py': '',
        'build/gen/train.py': '',
        'build/gen/made.env': '',
        'trainer/.gitignore': '/kaggle.json\n!example.env\n',
        ...Object.fromEntries(
          ['train.py', 'prod.env', 'example.env', 'kaggle.json', 'a/kaggle.json', 'wandb/debug.log'].map((name) => [
            `trainer/${name}`,
            '',
          ]),
        ),
      });
    const TRACKED = ['a/kaggle.json', 'example.env', 'train.py'];

    test('omits what git ignores', () => {
      expect(pathsOf(declare(directory(join(repository(), 'trainer'))))).toEqual(TRACKED);
    });

    test('may itself be ignored, but its files still must not be', () => {
      expect(pathsOf(declare(directory(join(repository(), 'build/gen'))))).toEqual(['train.py']);
    });

    test('has a subfolder that a nearer .gitignore takes back', () => {
      const folder = folderWith({
        '.git/HEAD': '',
        '.gitignore': 'lib/\n*.env\n',
        'trainer/.gitignore': '!lib/\n',
        'trainer/train.py': '',
        'trainer/lib/data.py': '',
        'trainer/lib/prod.env': '',
      });
      expect(pathsOf(declare(directory(join(folder, 'trainer'))))).toEqual(['lib/data.py', 'train.py']);
    });

    test('follows a link within the repository, unless its target is ignored', () => {
      const folder = join(repository(), 'trainer');
      symlinkSync('../lib', join(folder, 'lib'));
      symlinkSync('../prod.env', join(folder, 'settings'));
      symlinkSync('../build/gen/train.py', join(folder, 'made.py'));
      expect(pathsOf(declare(directory(folder)))).toEqual([...TRACKED, 'lib/data.py'].sort());
    });

    test('refuses a link out of the repository', () => {
      const folder = join(repository(), 'trainer');
      symlinkSync(folderWith({ credentials: '' }), join(folder, 'aws'));
      expect(() => declare(directory(folder))).toThrow('aws leads out of the git repository');
      expect(pathsOf(declare(directory(folder, { exclude: ['aws'] })))).toEqual(TRACKED);
    });
  });

  test('must not include the manifests, which would change it with each synthesis', () => {
    const folder = folderWith({ 'train.py': '' });
    const inApp = (props: Props) => declare(props, research(new App({ outdir: join(folder, 'out/dist') })));
    expect(() => inApp(directory(folder))).toThrow("or:  add 'out/dist' to exclude");
    expect(pathsOf(inApp(directory(folder, { exclude: ['out/dist'] })))).toEqual(['train.py']);
    expect(pathsOf(inApp(directory(folder, { exclude: ['out'] })))).toEqual(['train.py']);
  });

  test('above the limit of a ConfigMap gets an error with its largest files', () => {
    const folder = folderWith({
      'train.py': 'print(1)',
      'data/words.csv': 'a'.repeat(300 * 1024),
      'weights.pt': Buffer.alloc(2048 * 1024),
    });
    expect(() => declare(directory(folder))).toThrow(
      'research/words: files: they need 2,349 KiB, but a ConfigMap holds 1,024 KiB. ' +
        'The largest are weights.pt (2,048 KiB), data/words.csv (300 KiB), train.py (1 KiB)\n  fix: omit files with the option exclude',
    );
    expect(pathsOf(declare(directory(folder, { exclude: ['weights.pt'] })))).toEqual(['data/words.csv', 'train.py']);
  });
});

test('files can fill the ConfigMap to its last byte, and then need server-side apply', () => {
  const sized = (bytes: number) => declare(texts({ 'train.py': '', 'ä/words': 'a'.repeat(bytes) }));
  const room = MAX_DATA_BYTES - dataBytes(configMapOf(sized(0)));
  expect(warningsOf(() => configMapOf(sized(room)))).toContain('kubectl apply --server-side');
  expect(() => sized(room + 1)).toThrow('The largest are ä/words');
});

test.each<[string, () => Props, string]>([
  ['a missing folder', () => directory('no-such-folder'), "no-such-folder can't be read (ENOENT)"],
  ['a file as a folder', () => directory(__filename), '(ENOTDIR)\n  fix: write the path of a folder'],
  ['a folder of hidden files', () => directory(folderWith({ '.env': '' })), 'has no files'],
  ['a negated pattern', () => directory('trainer', { exclude: ['!*.py'] }), 'none of which begins with !'],
  ['a path above the working directory', () => texts({ '../train.py': '' }), "got '../train.py'"],
  ['an absolute path', () => texts({ '/train.py': '' }), "got '/train.py'"],
  ['a line break in a path', () => texts({ 'a\n644 b c': '' }), 'fix: rename the file'],
  ['a path twice', () => ({ files: [...SCRIPT.files!, ...SCRIPT.files!] }), 'train.py is declared twice\n'],
  [
    'a file in a file',
    () => texts({ 'a': '', 'a.py': '', 'a/b': '' }),
    'a is declared twice, as a file and as a folder',
  ],
])('%s is refused', (_, props, error) => expect(() => declare(props())).toThrow(error));

describe('a script that is none of the files', () => {
  const starting = (line: string, acceptedRisks: Risk[] = []) =>
    declare({
      ...texts({ 'train.py': '', 'bin/start.sh': '' }),
      framework: undefined,
      command: line.split(' '),
      acceptedRisks,
    });

  test.each([
    ['python trainer/train.py', /trainer\/train.py is none of them\n {2}fix: write 'train.py'/],
    ['./start.sh', /fix: write '.\/bin\/start.sh'/],
    ['torchrun --nnodes 1 pretrain.py', /fix: add it to files\n {2}or: {2}write its absolute path in the image/],
  ])('is refused, unless the risk is accepted: %s', (line, error) => {
    expectAcceptableError((risks) => starting(line, risks), error);
  });

  test.each([
    'python ./train.py other.py',
    './bin/start.sh',
    'python /opt/pretrain.py',
    'in-path.sh',
    'python -m lm a.py',
  ])('is not assumed for %s', (line) => expect(warningsOf(() => starting(line))).toBe(''));
});
