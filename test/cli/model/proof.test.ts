// The command must say about the library's examples what the experiments of docs/reference/proof.md measured, also with
// the defects of the controls.
import { systemOf } from './manifests';
import { KubeObject } from '../../../conformance/harness/kubernetes/api';
import { CLAIMS } from '../../../conformance/proof/claims';
import { readProof } from '../../../conformance/proof/proof';
import { softPlacement, withoutReadinessProbe } from '../../../conformance/systems/kafka/broken';
import { EventName } from '../../../src/cli/model/report';
import { readManifests } from '../../../src/core/manifests/read/manifests';
import { Verdict } from '../../../src/support/model/verdict';
import { synth } from '../../examples/snapshot';

type Defect = (object: KubeObject) => unknown;

/** `experiment` is `<suite>/<name>`. */
type Row = [experiment: string, event: EventName, verdict: Verdict, example: string, defect?: Defect];

const replaced =
  (text: string, by: string): Defect =>
  (object) =>
    JSON.parse(JSON.stringify(object).replaceAll(text, by));

/** Changes the spec of the Cluster of CloudNativePG. */
const cluster =
  (...changes: ((spec: KubeObject['spec']) => unknown)[]): Defect =>
  (object) => {
    if (object.kind === 'Cluster') for (const change of changes) change(object.spec);
    return object;
  };
const anywhere = (spec: KubeObject['spec']) =>
  Object.assign(spec, { affinity: undefined, topologySpreadConstraints: undefined });

const ROWS: Row[] = [
  ['kafka/kill-broker', 'node-loss', 'serves', 'kafka'],
  ['kafka/kill-active-controller', 'node-loss', 'serves', 'kafka'],
  ['kafka/lose-zone-three', 'zone-loss', 'serves', 'kafka'],
  ['kafka/drain', 'drain', 'serves', 'kafka'],
  ['kafka/roll', 'rolling-restart', 'serves', 'kafka'],
  ['kafka-upkeep/lose-disk-broker', 'volume-loss', 'serves', 'kafka'],
  ['kafka-upkeep/lose-disk-controller', 'volume-loss', 'serves', 'kafka'],
  ['kafka-controls/no-gate', 'rolling-restart', 'pauses', 'kafka', withoutReadinessProbe],
  ['kafka-controls/soft-placement', 'zone-loss', 'stops-until-repaired', 'kafka', softPlacement],
  ['kafka-controls/one-copy', 'volume-loss', 'loses-data', 'kafka', replaced('orders 12 3', 'orders 12 1')],

  ['postgresql/kill', 'node-loss', 'pauses', 'postgresql'],
  ['postgresql/lose-node', 'zone-loss', 'stops-until-repaired', 'postgresql'],
  ['postgresql/drain', 'drain', 'pauses', 'postgresql'],
  ['postgresql/restart', 'rolling-restart', 'pauses', 'postgresql'],
  ['postgresql/empty-disk', 'volume-loss', 'loses-data', 'postgresql'],
  [
    'postgresql-controls/asynchronous',
    'node-loss',
    'loses-data',
    'postgresql',
    (object) => {
      if (object.kind === 'StatefulSet') {
        object.spec.template.spec.containers[0].command.push('--synchronous_commit=off');
      }
      return object;
    },
  ],

  ['cloudnative-pg/node', 'node-loss', 'serves', 'postgresql-operator'],
  ['cloudnative-pg/zone', 'zone-loss', 'serves', 'postgresql-operator'],
  ['cloudnative-pg/drain', 'drain', 'serves', 'postgresql-operator'],
  ['cloudnative-pg/roll', 'rolling-restart', 'serves', 'postgresql-operator'],
  ['cloudnative-pg/lost-disk', 'volume-loss', 'serves', 'postgresql-operator'],
  ['cloudnative-pg-controls/shared-node', 'node-loss', 'pauses', 'postgresql-operator', cluster(anywhere)],
  [
    'cloudnative-pg-controls/no-quorum',
    'node-loss',
    'loses-data',
    'postgresql-operator',
    cluster(anywhere, (spec) => delete spec.postgresql.synchronous.failoverQuorum),
  ],
  [
    'cloudnative-pg-controls/asynchronous',
    'node-loss',
    'loses-data',
    'postgresql-operator',
    cluster((spec) => delete spec.postgresql.synchronous),
  ],

  ['cassandra/kill', 'node-loss', 'serves', 'cassandra'],
  ['cassandra/zone', 'zone-loss', 'serves', 'cassandra'],
  ['cassandra/drain', 'drain', 'serves', 'cassandra'],
  ['cassandra/roll', 'rolling-restart', 'serves', 'cassandra'],
  ['cassandra-disks/empty-disk-0', 'volume-loss', 'serves', 'cassandra'],

  ['valkey/kill', 'node-loss', 'loses-data', 'valkey'],
  ['valkey/zone', 'zone-loss', 'loses-data', 'valkey'],
  ['valkey/drain', 'drain', 'serves', 'valkey'],
  ['valkey/roll', 'rolling-restart', 'serves', 'valkey'],
  ['valkey/empty-disk', 'volume-loss', 'loses-data', 'valkey'],
];

const synthesized = new Map<string, Record<string, string>>();

function objectsOf(example: string): KubeObject[] {
  const files = synthesized.get(example) ?? synth(example);
  synthesized.set(example, files);
  return readManifests(Object.entries(files).map(([name, text]) => ({ name, text }))).objects as KubeObject[];
}

function verdictOf([, event, , example, defect = (object) => object]: Row): Verdict {
  return systemOf(...objectsOf(example).map((object) => defect(object) as KubeObject)).events[event].verdict;
}

test.each(ROWS.map((row) => [row[0], row] as const))(
  '%s',
  (experiment, row) => {
    expect(CLAIMS.map((claim) => `${claim.suite}/${claim.experiment}`)).toContain(experiment);
    expect(verdictOf(row)).toBe(row[2]);
  },
  120_000,
);

const PROOF = readProof();

test.each(ROWS.filter(([experiment]) => experiment.split('/')[0] in PROOF).map((row) => [row[0], row] as const))(
  'docs/reference/proof.json agrees in %s',
  (experiment, row) => {
    const [suite, name] = experiment.split('/');
    const { figures } = PROOF[suite].experiments[name];
    // A control fails. Any other experiment counts the writes in `lost` only if it must keep all of them.
    const measured = measuredOutcome(figures);
    expect(measured).toBe(predictedOutcome(row));
  },
  120_000,
);

function measuredOutcome(figures: Readonly<Record<string, unknown>>): string {
  if ('failed' in figures) return 'fails';
  return figures.lost === 0 ? 'keeps all writes' : 'may lose writes';
}

function predictedOutcome(row: Row): string {
  const verdict = verdictOf(row);
  if (row[4] && verdict !== 'serves') return 'fails';
  return verdict === 'loses-data' ? 'may lose writes' : 'keeps all writes';
}
