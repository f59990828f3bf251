// The suites by name, with their requirements.
import { objectsWithLimits } from './api/objects-with-limits';
import { declared } from './gitops/app';
import { KubeObject } from './harness/kubernetes/api';
import { SuiteImage } from './images/suite-image';
import { OWN_OPERATOR } from './operators/own/example';
import { CASSANDRA_SUITES } from './systems/cassandra/suites';
import { declare as declareStream } from './systems/flink/declaration';
import { AT_LEAST_ONCE, declare as declarePipeline, EXACTLY_ONCE } from './systems/flink/pipeline/declaration';
import { releasedProcessor } from './systems/flink/released';
import * as flink from './systems/flink/worlds';
import { KafkaDeclaration } from './systems/kafka/declaration';
import { releasedChange, releasedCluster, TAKEN_OVER } from './systems/kafka/released';
import { AGED, GROWING, GUARDED, RENEWED, SINGLE, SIX, THIRTY, THREE, UNCLEAN, WATCHED } from './systems/kafka/worlds';
import { KAFKA_STREAMS_SUITES } from './systems/kafka-streams/suites';
import { CLOUDNATIVE_PG_SUITES } from './systems/postgresql/cloudnative-pg/suites';
import { POSTGRESQL_SUITES } from './systems/postgresql/suites';
import { SPARK_SUITES } from './systems/spark/suites';
import { BUILT_IN, BY_OPERATORS, declare as declareTraining } from './systems/training/declared';
import { EVERYDAY_TRAINING } from './systems/training/everyday/suite';
import { VALKEY_SUITES } from './systems/valkey/suites';

/** The image with a Flink program. */
export type FlinkJob = 'counting:1' | 'counting:2' | 'totals:1';

/** The frameworks and training operators. */
export type TrainingPart = 'pytorch' | 'tensorflow' | 'training-operator' | 'jobset';

export interface Suite {
  readonly name: string;
  readonly file: string;
  readonly about: string;
  /** The Kafka clusters that it uses. Its proof depends on one of their manifests. */
  readonly worlds: readonly KafkaDeclaration[];
  /** The example that it uses, if that includes a program. Its proof depends on both. */
  readonly example?: string;
  /** Whether it applies the manifests of all examples. Its proof depends on them. */
  readonly examples?: boolean;
  /** Other objects that it applies. */
  readonly declared?: () => readonly KubeObject[];
  /** The images that its pods run, unless another property implies them. */
  readonly images?: readonly SuiteImage[];
  /** Further files and folders below conformance/ on which its proof depends. */
  readonly sources?: readonly string[];
  /** The Flink programs that its pods run. */
  readonly jobs?: readonly FlinkJob[];
  /** Whether its pods run Kafka, if it has no worlds. */
  readonly kafka?: boolean;
  /** Whether it kills processes, stops nodes or empties disks, which needs a separate cluster. */
  readonly powerOverNodes?: boolean;
  /** Whether it needs real nodes and images. */
  readonly nodes?: boolean;
  /** Whether it needs fake nodes. */
  readonly fakeNodes?: boolean;
  /** Whether it needs the exporter's image and promtool. */
  readonly metrics?: boolean;
  /** Whether it needs promtool alone. */
  readonly alerts?: boolean;
  /** Whether it needs an object store. */
  readonly objectStore?: boolean;
  /** Whether it needs Argo CD. */
  readonly argoCd?: boolean;
  /** Whether it needs Flux. */
  readonly flux?: boolean;
  /** The images of frameworks and the training operators that it needs. */
  readonly training?: readonly TrainingPart[];
  /** Whether it needs no cluster. */
  readonly alone?: boolean;
  /** Whether it needs the API servers of all versions. */
  readonly everyVersion?: boolean;
  /** The suite that includes this one. */
  readonly coveredBy?: string;
  /** Whether it is skipped if neither manifests nor images changed since its last proof, because it takes long. */
  readonly long?: boolean;
  /** Whether it has never passed as a whole. It then runs only if it is named, and docs/reference/proof.md omits it. */
  readonly unproven?: boolean;
}

export const SUITES: readonly Suite[] = [
  {
    name: 'rules',
    file: 'systems/kafka/tests/rules.test.ts',
    about: 'the JMX exporter creates the metrics that the alerts need, and each alert fires only when it should',
    worlds: [WATCHED],
    alone: true,
    long: true, // because of its builds
  },
  {
    name: 'api',
    file: 'api/tests/api.test.ts',
    about: 'the oldest, the usual and the newest API server accept every object of every example, and store it unchanged',
    worlds: [THREE, GUARDED, WATCHED],
    examples: true,
    declared: objectsWithLimits,
    powerOverNodes: true,
    everyVersion: true,
    long: true, // because of its builds
  },
  {
    name: 'reader',
    file: 'manifests/tests/manifests.test.ts',
    about: 'the reader of manifests returns the same objects as kubectl',
    worlds: [],
  },
  {
    name: 'placement',
    file: 'systems/kafka/tests/placement.test.ts',
    about: 'dozens of brokers are placed on dozens of fake nodes, and stay in their zones',
    worlds: [THIRTY],
    powerOverNodes: true,
    fakeNodes: true,
  },
  {
    name: 'own-operator',
    file: 'operators/tests/own-operator.test.ts',
    about: 'the operator of examples/own-operator applies its custom resources, also after failures and changes by others',
    worlds: [],
    example: OWN_OPERATOR,
    powerOverNodes: true, // no registry has the controller's image
    nodes: true,
    long: true, // because of its builds
  },
  {
    name: 'gitops',
    file: 'gitops/tests/gitops.test.ts',
    about: 'the layouts for Argo CD and Flux can be applied in order and all at once, and protected objects are kept; the tools are simulated',
    worlds: [],
    example: OWN_OPERATOR, // for its operator
    declared,
    powerOverNodes: true, // no registry has the controller's image
    nodes: true,
    long: true, // because of its builds
  },
  {
    name: 'flux',
    file: 'gitops/tests/flux.test.ts',
    about: 'Flux applies its layout in order, and prunes, keeps and substitutes as configured',
    worlds: [],
    example: OWN_OPERATOR,
    declared,
    powerOverNodes: true,
    nodes: true,
    flux: true,
    long: true, // because of its builds
  },
  {
    name: 'argo-cd',
    file: 'gitops/tests/argo-cd.test.ts',
    about: 'Argo CD applies its layout all at once and in waves, and prunes and keeps objects as configured',
    worlds: [],
    example: OWN_OPERATOR,
    declared,
    powerOverNodes: true,
    nodes: true,
    argoCd: true,
    long: true, // because of its builds
  },
  {
    name: 'operators',
    file: 'operators/tests/operators.test.ts',
    about: 'a vendored release of an operator is installed, changed and removed, and its CRDs remain',
    worlds: [],
    powerOverNodes: true, // its CRDs are cluster-scoped
  },
  {
    name: 'kafka-smoke',
    file: 'systems/kafka/tests/kafka-smoke.test.ts',
    about: 'Kafka is installed, its brokers restart one at a time, and one is killed',
    worlds: [THREE],
    nodes: true,
    coveredBy: 'kafka',
  },
  {
    name: 'kafka',
    file: 'systems/kafka/tests/kafka.test.ts',
    about: 'Kafka keeps its guarantees during maintenance and failures',
    worlds: [THREE, SIX, GUARDED],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-controls',
    file: 'systems/kafka/tests/kafka-controls.test.ts',
    about: 'Kafka manifests with intentional defects fail the same experiments, each with the expected error',
    worlds: [THREE, SINGLE, UNCLEAN],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-day-two',
    file: 'systems/kafka/tests/kafka-day-two.test.ts',
    about: 'Kafka gets more and fewer brokers without losing messages',
    worlds: [GROWING],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-upkeep',
    file: 'systems/kafka/tests/kafka-upkeep.test.ts',
    about: 'Kafka keeps running while its version, settings, certificates and disks change',
    worlds: [AGED, RENEWED],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'taken-over',
    file: 'systems/kafka/tests/taken-over.test.ts',
    about: 'a Kafka cluster of the first release is updated with the current manifests, with and without pruning, and loses no messages',
    worlds: [TAKEN_OVER],
    declared: () => [...releasedCluster(), ...releasedChange()],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'kafka-watched',
    file: 'systems/kafka/tests/kafka-watched.test.ts',
    about: 'no alert fires with the metrics of a healthy Kafka cluster, and the right alerts fire when brokers are missing',
    worlds: [WATCHED],
    powerOverNodes: true, // no registry has the exporter's image
    nodes: true,
    metrics: true,
    long: true,
  },
  ...POSTGRESQL_SUITES,
  {
    name: 'flink',
    file: 'systems/flink/tests/flink.test.ts',
    about: 'Flink counts each record exactly once during failures, and its program can be changed and rolled back with one commit',
    worlds: [],
    declared: () => [
      ...[flink.PAIR, flink.STOPPED, flink.CHANGED, flink.DAILY, flink.IN_BUCKET, flink.TAKEN_OVER, flink.SINGLE].flatMap(declareStream),
      ...[flink.RELEASE, flink.ROLL_BACK].flatMap((change) => declareStream({ ...flink.IN_BUCKET, ...change })),
      ...releasedProcessor(),
    ],
    jobs: ['counting:1', 'counting:2'],
    objectStore: true,
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'flink-controls',
    file: 'systems/flink/tests/flink-controls.test.ts',
    about: 'Flink manifests with intentional defects fail the same experiments, each with the expected error',
    worlds: [],
    declared: () => [flink.PAIR, flink.OVERWRITTEN, flink.STATELESS].flatMap(declareStream),
    jobs: ['counting:1', 'counting:2'],
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'pipeline',
    file: 'systems/flink/tests/pipeline.test.ts',
    about: 'a Flink job between two Kafka topics counts each record exactly once during failures of both systems',
    worlds: [],
    declared: () => [EXACTLY_ONCE, AT_LEAST_ONCE].flatMap(declarePipeline),
    jobs: ['totals:1'],
    kafka: true,
    powerOverNodes: true,
    nodes: true,
    long: true,
  },
  {
    name: 'training',
    file: 'systems/training/tests/training.test.ts',
    about: 'PyTorch and TensorFlow train in Kubernetes Jobs, and continue from their last checkpoint after failures',
    worlds: [],
    declared: () => BUILT_IN.flatMap((each) => declareTraining(each)),
    powerOverNodes: true,
    nodes: true,
    training: ['pytorch', 'tensorflow'],
    objectStore: true,
    long: true,
  },
  {
    name: 'training-operators',
    file: 'systems/training/tests/training-operators.test.ts',
    about: 'the training operator and JobSet run the custom resources of this library, and the jobs continue after failures',
    worlds: [],
    declared: () => BY_OPERATORS.flatMap((each) => declareTraining(each)),
    powerOverNodes: true,
    nodes: true,
    training: ['pytorch', 'tensorflow', 'training-operator', 'jobset'],
    long: true,
  },
  EVERYDAY_TRAINING,
  ...KAFKA_STREAMS_SUITES,
  ...VALKEY_SUITES,
  ...SPARK_SUITES,
  ...CASSANDRA_SUITES,
  ...CLOUDNATIVE_PG_SUITES,
];

/** Names for groups of suites. */
/** The suites that run without being named. */
export const ESTABLISHED = SUITES.filter((s) => !s.unproven);

export const ALL = 'all', CHANGED = 'changed', UP = 'up';

/**
 * Returns the suites with these names. Without names, all suites are returned, except unproven ones.
 * @param proven whether a long suite's proof is valid for the current manifests and images
 */
export function suitesOf(words: readonly string[], given: boolean, proven: (suite: string) => boolean): readonly Suite[] {
  const known = new Map(SUITES.map((s) => [s.name, s]));
  for (const word of words) {
    if (![ALL, CHANGED, UP].includes(word) && !known.has(word)) {
      throw new Error(`there is no suite ${word}. Use one of these: ${[...known.keys(), ALL, CHANGED, UP].join(', ')}`);
    }
  }
  if (words.includes(UP)) { return SUITES.filter((s) => words.includes(s.name)); }
  const every = words.length === 0 || words.includes(ALL);
  const named = every ? ESTABLISHED : words.includes(CHANGED) ? changed(given, proven) : words.map((w) => known.get(w)!);
  const refused = given ? named.filter((s) => s.powerOverNodes) : [];
  if (refused.length > 0 && refused.length === named.length) {
    throw new Error(`${refused.map((s) => s.name).join(', ')}: needs control over nodes, which --kubeconfig does not give. Omit that option (Linux, root).`);
  }
  for (const suite of refused) { console.log(`skipped: ${suite.name} needs control over nodes`); }
  return named.filter((s) => !refused.includes(s));
}

/** Returns the short suites and the long ones without a valid proof, except those that are part of another one. */
function changed(given: boolean, proven: (suite: string) => boolean): readonly Suite[] {
  const chosen = ESTABLISHED.filter((s) => !s.long || !proven(s.name));
  return given ? chosen : chosen.filter((s) => !chosen.some((other) => other.name === s.coveredBy));
}

/** Whether the parts of a suite can be built while others run. */
export function comesLast(suite: Suite): boolean {
  return suite.fakeNodes === true || suite.everyVersion === true;
}

export function usage(): string {
  const width = Math.max(...SUITES.map((s) => s.name.length)) + 2;
  const line = (name: string, about: string) => `  ${name.padEnd(width)}${about}`;
  return [
    'npm run conformance -- [suite ...] [--prove] [--only pattern] [--kubeconfig file]',
    '',
    ...SUITES.map((s) => line(s.name, s.unproven ? `${s.about} (unproven: runs only by name)` : s.about)),
    line(ALL, 'all suites; their measurements are written to docs/reference/proof.json'),
    line(CHANGED, 'all suites except long ones with a valid proof for the current manifests and images'),
    line(UP, 'only a cluster, until you press Ctrl-C; it has the images of the named suites, or else Kafka\'s'),
    '',
    line('--prove', 'write the measurements to docs/reference/proof.json'),
    line('--only', 'run only the tests whose titles match this regular expression'),
    line('--kubeconfig', 'use this cluster, and skip suites that need control over its nodes'),
  ].join('\n');
}
