// What a reader does with each wording of an alternative.
import { Changes, PrintedError, Program, withChanges } from './program';
import { BUCKET, compatibleStore, KAFKA, STORAGE, ZONES } from './seeds';
import { at } from '../../../../src/core/manifests/value';

/** The program that has the error, and the error. */
interface Situation extends PrintedError {
  readonly program: Program;
}

/** A wording, and the changes for it. A list has the choices that the wording leaves; each must help. */
type Reading = [wording: RegExp, carryOut: (words: string[], situation: Situation) => Changes | Changes[]];

/** Returns the path of a prop of the system, which processors and batch jobs have in their application. */
const systemProp = ({ program }: Situation, name: string) =>
  `work.${program.work.application ? 'application.' : ''}${name}`;
const seconds = (count: string | number) => `=Duration.seconds(${count})`;
const IDEMPOTENT_LEDGER = ["=Sink.idempotent(Sink.external('ledger'))"];
const TLS = (server: string) => ({ [`${server}.plaintext`]: undefined, [`${server}.ca`]: '=ServerCa.publicRoots()' });

function wrapSink({ program }: Situation, wrapper: string): Changes {
  return { 'work.writes.0': { $: wrapper, $first: program.work.writes[0] } };
}

/** Returns the path of the shared volume. */
function sharedVolume({ program: { work }, problem }: Situation): string {
  if (work.state) return 'work.state';
  return problem.includes('PVC work-checkpoints') ? 'work.checkpoints.$first' : 'work.data.0.store';
}

/** The prop with the resources of a component, if it is not `resources`. */
const RESOURCES_PROPS: Record<string, string> = {
  'new KafkaCluster controller': 'controllerResources',
  'new Operator controller': 'controller.resources',
  'FlinkApplication.jar leader': 'leaderResources',
  'FlinkApplication.jar worker': 'workerResources',
  'SparkApplication.jar driver': 'driverResources',
  'SparkApplication.jar executor': 'executorResources',
};

/** The values that a contradiction asks for, by the words after "must be". */
const CORRECTIONS: [RegExp, (value: string) => unknown][] = [
  [/^(\d+)(?: or more|, because)/, String],
  [/^less than (\d+)/, (value) => String(Number(value) - 1)],
  [/^(?:a whole number from 1 to|at most|from \d+ to) (\d+)/, String],
  [/^(?:at least )?(Failure\.\w+)/, (value) => `=${value}`],
  [/^'?(false|on|batch)\b/, String],
];

function correctSetting(situation: Situation): Changes {
  const [, setting, expected] = /^(.*?) is .*?must be (.*)$/.exec(situation.problem)!;
  if (expected.startsWith('replayable sources')) return { 'work.reads.0.replayable': true };
  if (expected.startsWith('in a cluster with')) return { 'others.db.guarantees.keepsAcknowledgedWrites': true };
  if (expected.startsWith('Sink.idempotent')) return wrapSink(situation, 'Sink.idempotent');
  if (expected === 'a list of all sinks') return { 'work.writes': IDEMPOTENT_LEDGER };
  const [pattern, convert] = CORRECTIONS.find(([each]) => each.test(expected))!;
  const value = convert(pattern.exec(expected)![1]);
  if (setting === 'deadline') return { 'work.deadline': seconds(String(value)) };
  return { [settingPath(situation)]: setting.endsWith('replicationFactor') ? Number(value) : value };
}

function settingPath(situation: Situation): string {
  const [, setting] = /^(.*?) is /.exec(situation.problem)!;
  if (/^guarantees.survives of the/.test(setting)) return 'others.events.guarantees.survives';
  return setting.startsWith('addTopic')
    ? setting.replace(/^addTopic\(.*?\)/, 'calls.addTopic')
    : systemProp(situation, setting);
}

const GUARANTEES: Reading[] = [
  [
    /^guarantees: \{ ([^{}]*) \}$/,
    ([props]) =>
      Object.fromEntries(
        props.split(', ').map((prop) => [`work.guarantees.${prop.split(': ')[0]}`, `=${prop.split(': ')[1]}`]),
      ),
  ],
  [
    /^acceptedRisks: \[(.*)\]$/,
    // The reader replaces the placeholder with a reason.
    ([risk], { program }) => ({
      'work.acceptedRisks': [...(program.work.acceptedRisks ?? []), `=${risk.replace("'why'", "'only a test'")}`],
    }),
  ],
];

const PLATFORM: Reading[] = [
  [/^add a third zone to the platform$/, () => ({ 'platform.zones': ZONES })],
  [
    /^declare three zones: Platform\.\w+\(\{ (?:region: \.\.\., )?zones: (\[.*\]) \}\)$/,
    ([zones]) => ({ 'platform.zones': `=${zones}` }),
  ],
  [
    /^(Platform.*)\.applyTo\(app\) or (Platform.*)\.applyTo\(app\) before the first chart$/,
    (calls) => calls.map((call) => ({ platform: `=${call.replace('...', "'eastus'")}` })),
  ],
  [/^raise the .*, and write (\w+): (\S+) in the platform$/, ([name, code]) => ({ [`platform.${name}`]: `=${code}` })],
  [
    /^use a storage class with .*, and write volumesFollowPods: true on the platform$/,
    () => ({ 'platform.volumesFollowPods': true }),
  ],
  [
    /^add a node of at least (\{.*\}) to nodeSizes of the platform$/,
    ([node], { program }) => ({ 'platform.nodeSizes': `${at(program.platform, 'nodeSizes').slice(0, -1)}, ${node}]` }),
  ],
  [
    /^use a platform that deletes the Node objects/,
    () => ({ 'platform.$': 'Platform.gke', 'platform.region': 'us-central1' }),
  ],
];

const PROPS: Reading[] = [
  [
    /^(replicas|controllers|replicationFactor|parallelism|checkpointEvery|queue|login|operator|spot|storage): ((?:(?!, and |(?<=: \d+), |\.\.\.).)*)$/,
    ([name, code], { program }) => ({
      [name === 'spot' && program.work.application ? 'work.application.spot' : `work.${name}`]: `=${code}`,
    }),
  ],
  [/^pooler: \{ replicas: (\d+) \}$/, ([pods]) => ({ 'work.pooler.replicas': Number(pods) })],
  [/^threadsPerPod: (\d+)$/, ([threads]) => ({ 'work.application.threadsPerPod': Number(threads) })],
  [/^backup: \{ store: ([^)]*\)) \}$/, ([store]) => ({ 'work.backup': { store: `=${store}` } })],
  [
    /^backup: \{ speed: (\S+) \} if you measure that for backups and restores$/,
    ([code]) => ({ 'work.backup.speed': `=${code}` }),
  ],
  [
    /^backup: \{ walPerDay: (\S+) \} if the database writes no more WAL$/,
    ([code]) => ({ 'work.backup.walPerDay': `=${code}` }),
  ],
  [
    /^remove (guarantees\.\w+|backup\.schedule|combined|plaintext|accepts\w+)$/,
    ([path]) => ({ [`work.${path}`]: undefined }),
  ],
  [/^remove (config\['[\w.]+'\])$/, ([setting], situation) => ({ [systemProp(situation, setting)]: undefined })],
  [/^remove (\S+) from pods\.nodeSelector$/, ([label]) => ({ [`work.pods.nodeSelector['${label}']`]: undefined })],
  [/^remove retain: false from (\w+)$/, ([name]) => ({ [`work.${name}`]: STORAGE })],
  [/^remove \S+ from pods\.nodeAffinity$/, () => ({ 'work.pods.nodeAffinity': undefined })],
  [
    /^remove (?:tls|anonymous) from addedListeners$/,
    () => ({ 'work.addedListeners': [{ name: 'legacy', port: 9096 }] }),
  ],
  [/^correct the setting$/, (_, situation) => correctSetting(situation)],
  [/^remove the setting$/, (_, situation) => ({ [settingPath(situation)]: undefined })],
  [
    /^request less for each (\S+) pod$/,
    ([component], situation) => {
      const { work } = situation.program;
      const prop = RESOURCES_PROPS[`${work.application?.$ ?? work.$} ${component}`] ?? 'resources';
      return { [systemProp(situation, `${prop}.cpu.request`)]: '=Cpu.millis(100)' };
    },
  ],
  [
    /^heap: Size\.mebibytes\((\d+)\)$/,
    ([size], situation) => ({ [systemProp(situation, 'heap')]: `=Size.mebibytes(${size})` }),
  ],
  [
    /^(?:raise the memory to |memory: \{ limit: Size\.mebibytes\()(\d+)(?: MiB|\) \} in the resources)$/,
    ([size], situation) => {
      if (situation.isOfPatch) return { 'patch.value.limits.memory': `${size}Mi` };
      return { [systemProp(situation, 'resources.memory.limit')]: `=Size.mebibytes(${size})` };
    },
  ],
  [/^enable TLS on the server, and write ca instead of plaintext$/, () => TLS('work')],
  [/^write the endpoint with https:\/\/, and caSecretName/, () => ({ 'work.backup.store': compatibleStore('https') })],
  [/^enable TLS on that server, and write ca instead of plaintext$/, () => TLS('calls.addDatabase.importFrom')],
];

const PROCESSORS: Reading[] = [
  [
    /^state: (ObjectStore\.\w+\([^)]*\)), and release: '1' unless it has an operator(?:, so that a standby JobManager can take over)?$/,
    ([store], { program }) => ({
      'work.state': `=${fillIn(store)}`,
      ...(!program.work.operator && { 'work.release': '1' }),
    }),
  ],
  [
    /^read from a topic$/,
    (_, { program }) => ({
      'others.events': program.others?.events ?? KAFKA,
      'work.reads': ["=events.addTopic('source', { partitions: 6 })"],
      // These programs have one namespace, in which pods may be created beside a cluster only by an accepted risk.
      ...((program.work.application.$.startsWith('Spark') || program.work.operator) && {
        'work.acceptedRisks': ["=Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, 'only a test').limitedTo('namespace')"],
      }),
    }),
  ],
  [/^Source\.external\(\.\.\., \{ replayable: true \}\) if/, () => ({ 'work.reads.0.replayable': true })],
  [
    /^read from a cluster with keepsAcknowledgedWrites: true$/,
    () => ({ 'others.events.guarantees.keepsAcknowledgedWrites': true }),
  ],
  [
    /^write to a cluster with keepsAcknowledgedWrites: true$/,
    () => ({ 'others.db.guarantees.keepsAcknowledgedWrites': true }),
  ],
  [
    /^remove guarantees\.delivery from the workers that write it$/,
    () => ({ 'others.connect.guarantees.delivery': undefined }),
  ],
  [/^list all sinks in writes, as Sink\.idempotent\(\.\.\.\) if/, () => ({ 'work.writes': IDEMPOTENT_LEDGER })],
  [/^wrap it in (Sink\.\w+)\(\) if [\w ]+$/, ([wrapper], situation) => wrapSink(situation, wrapper)],
  [
    /^timeout: Duration\.seconds\((\d+)\) in Sink\.transactional\(\)$/,
    ([timeout]) => ({ 'work.writes.0.timeout': seconds(timeout) }),
  ],
  [/^raise the limit of the sink to (\d+) s$/, ([limit]) => ({ 'work.writes.0.longestTimeout': seconds(limit) })],
  [/^config: \{ '(\S+)': '(\d+ s)' \}$/, ([key, timeout]) => ({ [`work.application.config['${key}']`]: timeout })],
];

const SHARED_VOLUMES: Reading[] = [
  [
    /^(?:use a PVC with|access:) (ClaimAccess\.[A-Z_]+)/,
    ([access], situation) => ({ [`${sharedVolume(situation)}.access`]: `=${access}` }),
  ],
  [/^use an object store$/, (_, situation) => ({ [sharedVolume(situation)]: BUCKET })],
  [
    /^storageClass: (.*)$/,
    ([classes], situation) =>
      (classes.match(/'[\w-]+'/g) ?? ["'efs-sc'"]).map((name) => ({
        [`${sharedVolume(situation)}.storageClass`]: `=${name}`,
      })),
  ],
];

const TRAININGS: Reading[] = [
  [
    /^checkpoints: Checkpoints\.claim\('<claim>', \{ every: (\S+), takes: (\S+) \}\)(.*)$/,
    ([every, takes, others]) => {
      const options = { every: `=${every}`, takes: `=${takes}` };
      const calls = [
        { $: 'Checkpoints.claim', $first: 'models' },
        ...(others.includes('Checkpoints.create()')
          ? [{ $: 'Checkpoints.create', $first: '=Size.gibibytes(10)', storageClass: 'efs-sc' }]
          : []),
        ...(others.includes('Checkpoints.store()') ? [{ $: 'Checkpoints.store', $first: BUCKET }] : []),
      ];
      return calls.map((call) => ({ 'work.checkpoints': { ...call, ...options } }));
    },
  ],
  [
    /^install Volcano, and write volcano: true in the TrainingOperator$/,
    () => ({ 'work.operator': "=TrainingOperator.existing({ version: '1.9.4', volcano: true })" }),
  ],
  [/^declare output and no framework, if/, () => ({ 'work.output': BUCKET, 'work.framework': undefined })],
  [/^make checkpoints faster, and write takes: (\S+)$/, ([takes]) => ({ 'work.checkpoints.takes': `=${takes}` })],
];

const PATCHES: Reading[] = [
  [/^remove the patch$/, () => ({ patch: undefined })],
  [
    /^keep affinity\.podAffinity in your patch$/,
    (_, { program }) => ({ 'patch.path': `${program.patch!.path}/nodeAffinity` }),
  ],
  [
    /^set (?:maxUnavailable: (\d+)|the grace period to (\d+) s)$/,
    ([pods, grace]) => ({ 'patch.value': Number(pods ?? grace) }),
  ],
];

const ENGINES: Reading[] = [
  [/^give the engine's member pods (\w+): (\S+)$/, ([name, code]) => ({ [`work.engine.member.${name}`]: `=${code}` })],
  [
    /^make the engine's member pods replicate as in (Replication\.\w+\(\d, \d\))$/,
    ([code]) => ({ 'work.engine.member.replication': `=${code}` }),
  ],
  [
    /^give the container of the engine's member pods a readiness probe$/,
    () => ({ 'work.engine.container': undefined }),
  ],
  [
    /^turn TLS on in the engine, and write tlsPath: (\S+), reloadsCertificate: true if/,
    ([code]) => ({ 'work.engine.spec.tlsPath': `=${code}`, 'work.engine.spec.reloadsCertificate': true }),
  ],
  [/^[\w ]+ in the engine, and write (\w+): (\S+)$/, ([name, code]) => ({ [`work.engine.spec.${name}`]: `=${code}` })],
];

const READINGS = [
  ...GUARANTEES,
  ...PLATFORM,
  ...PROPS,
  ...PROCESSORS,
  ...SHARED_VOLUMES,
  ...TRAININGS,
  ...PATCHES,
  ...ENGINES,
];

const PLACEHOLDERS: Record<string, string> = {
  '<https://host:port>': 'https://s3.example.com',
  '<client id>': '11111111-2222-3333-4444-555555555555',
};

function fillIn(code: string): string {
  return code.replace(/<[^>]+>/g, (placeholder) => PLACEHOLDERS[placeholder] ?? 'shopdata');
}

/** Returns the same changes for another construct than `work`. */
function moveChanges(changes: Changes, id: string): Changes {
  return Object.fromEntries(
    Object.entries(changes).map(([path, value]) => [path.replace(/^work/, `others.${id}`), value]),
  );
}

/**
 * Returns the programs that readers write for an alternative.
 * @throws for a wording without a reading
 */
export function carryOut(program: Program, error: PrintedError, alternative: string): Program[] {
  const other = program.others?.[error.id];
  const situation = { ...error, program: { ...program, work: other ?? program.work } };
  for (const [wording, changesFor] of READINGS) {
    const words = wording.exec(alternative)?.slice(1);
    if (words) {
      return [changesFor(words, situation)]
        .flat()
        .map((changes) => withChanges(program, other ? moveChanges(changes, error.id) : changes));
    }
  }
  const [, first, rest] =
    /^(.*?)(?:, and (?!release: )(?:write (?=\w+: ))?|(?<=^\w+: \d+), )(.*)$/.exec(alternative) ?? [];
  if (!first) throw new Error('no reader can carry it out');
  return carryOut(program, error, first).flatMap((changed) => carryOut(changed, error, rest));
}
