// Manages docs/reference/proof.json: the measurements, the environment and a key for the tested manifests. A proof is valid as long as its suite's key does not change.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { example, examples, EXAMPLES } from '../api/examples';
import {
  API_SERVER_VERSIONS,
  ARGO_CD_VERSION,
  JOBSET_VERSION,
  KUEUE_VERSION,
  KUSTOMIZE_CONTROLLER_VERSION,
  PROMTOOL_VERSION,
  TRAINER_VERSION,
  TRAINING_OPERATOR_VERSION,
} from '../harness/artifacts';
import { Input, keyOf } from '../harness/artifacts/cache';
import { Conditions, Experiment, PassedSuite } from '../harness/journal';
import { TrainingPart } from '../harness/suite';
import { EXPORTER_VERSION } from '../harness/watching/exporter';
import { PYTORCH_IMAGE } from '../images/pytorch/recipe';
import { TENSORFLOW_IMAGE } from '../images/tensorflow/recipe';
import { CONTROLLER_RUNTIME_VERSION } from '../operators/own/image';
import { SUITES } from '../suites';
import { VERSION as FLINK } from '../systems/flink/declaration';
import { declare, VERSION } from '../systems/kafka/declaration';

/** A proof without conditions is shown, but `npm run proof -- --check` refuses it. */
export interface SuiteProof extends Partial<Conditions> {
  /** A hash of the manifests (including scripts) and the image recipes. */
  readonly key: string;
  /** The commit that was tested. */
  readonly commit: string;
  readonly on: string;
  /** A description of the cluster, or of the tools that were used instead. */
  readonly cluster: string;
  readonly experiments: Record<string, Experiment>;
  /** Whether the suite's key has changed since. `npm run proof` sets it. */
  readonly outdated?: true;
}

export type Proof = Record<string, SuiteProof>;

export const PROOF_FILE = path.join(__dirname, '../../docs/reference/proof.json');

export function readProof(): Proof {
  return fs.existsSync(PROOF_FILE) ? JSON.parse(fs.readFileSync(PROOF_FILE, 'utf8')) : {};
}

/** The inputs on which a suite's measurements depend. */
function suiteKey(suite: string): string {
  const {
    worlds,
    example: name,
    examples: all,
    everyVersion,
    declared,
    flux,
    argoCd,
    training = [],
  } = SUITES.find((s) => s.name === suite)!;
  return keyOf([
    suite,
    ...worlds.map((world) => JSON.stringify(declare(world))),
    ...imageInputs(suite),
    ...(name ? exampleInputs(name) : []),
    ...(all ? [inScratch((scratch) => JSON.stringify(examples(scratch)))] : []),
    ...(everyVersion ? [...API_SERVER_VERSIONS, below('api')] : []),
    ...(declared ? [JSON.stringify(declared())] : []),
    ...(flux ? [KUSTOMIZE_CONTROLLER_VERSION] : []),
    ...(argoCd ? [ARGO_CD_VERSION] : []),
    ...training.flatMap((part) => TRAINING[part].inputs),
  ]);
}

const below = (name: string): Input => ({ path: path.join(__dirname, '..', name) });
const trained = (framework: TrainingPart): Input[] =>
  [`images/${framework}`, 'images/python', 'images/trainers.ts', 'systems/training/trainers'].map(below);
const controlled = (version: string): Input[] => [version, below('systems/training/operators.ts')];

/** The images of frameworks and training operators, with their names and the inputs on which a proof depends. */
const TRAINING: Readonly<Record<TrainingPart, { readonly inputs: readonly Input[]; readonly said: string }>> = {
  'pytorch': { inputs: trained('pytorch'), said: `PyTorch ${PYTORCH_IMAGE.split(':')[1]}` },
  'tensorflow': { inputs: trained('tensorflow'), said: `TensorFlow ${TENSORFLOW_IMAGE.split(':')[1]}` },
  'training-operator': {
    inputs: controlled(TRAINING_OPERATOR_VERSION),
    said: `training-operator ${TRAINING_OPERATOR_VERSION}, and manifests made for ${TRAINING_OPERATOR_VERSION}`,
  },
  'jobset': {
    inputs: controlled(JOBSET_VERSION),
    said: `JobSet ${JOBSET_VERSION}, and manifests made for ${JOBSET_VERSION}`,
  },
  'trainer': { inputs: controlled(TRAINER_VERSION), said: `Kubeflow Trainer ${TRAINER_VERSION}` },
  'kueue': { inputs: controlled(KUEUE_VERSION), said: `Kueue ${KUEUE_VERSION}` },
};

/** Returns the recipes of the images that the suite's pods use. */
function imageInputs(name: string): Input[] {
  const suite = SUITES.find((s) => s.name === name)!;
  const recipes = [
    ...(suite.nodes ? ['base', 'image.ts', 'pause.ts'] : []),
    ...((suite.nodes && suite.worlds.length > 0) || suite.kafka ? ['kafka', 'alpine'] : []),
    ...(suite.jobs ? ['flink'] : []),
  ].map((recipe) => path.join('images', recipe));
  const sources = new Set(
    (suite.jobs ?? []).map((job) => (job.startsWith('totals') ? 'systems/flink/pipeline/job' : 'systems/flink/job')),
  );
  const named = new Set([...(suite.images ?? []).flatMap((image) => image.sources), ...(suite.sources ?? [])]);
  return [...recipes, ...sources, ...named].map(below);
}

/** The manifests of examples by name. Several suites use the same example, and its program takes seconds. */
const manifestsOf = new Map<string, string>();

/** Returns the manifests, and the sources of the program that creates them. */
function exampleInputs(name: string): Input[] {
  const manifests = manifestsOf.get(name) ?? inScratch((scratch) => JSON.stringify(example(name, scratch)));
  manifestsOf.set(name, manifests);
  return [manifests, { path: path.join(EXAMPLES, name, 'controller') }];
}

function inScratch<T>(use: (folder: string) => T): T {
  const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-proof-'));
  try {
    return use(scratch);
  } finally {
    fs.rmSync(scratch, { recursive: true });
  }
}

/** Whether the committed proof of a suite is valid for the current manifests and images. */
export function proven(suite: string): SuiteProof | undefined {
  const proof = readProof()[suite];
  return proof?.load && proof.key === suiteKey(suite) ? proof : undefined;
}

function versions(name: string, kubernetes: string): string {
  const suite = SUITES.find((s) => s.name === name)!;
  if (suite.alone) {
    return suite.programs?.versions ?? `promtool ${PROMTOOL_VERSION}, JMX exporter ${EXPORTER_VERSION}`;
  }
  return [
    `Kubernetes ${suite.everyVersion ? [kubernetes, ...API_SERVER_VERSIONS].sort().join(', ') : kubernetes}`,
    ...((suite.nodes && suite.worlds.length > 0) || suite.kafka ? [`Kafka ${VERSION.version}`] : []),
    ...(suite.jobs ? [`Flink ${FLINK.version}`] : []),
    ...(suite.example ? [`controller-runtime ${CONTROLLER_RUNTIME_VERSION}`] : []),
    ...(suite.argoCd ? [`Argo CD ${ARGO_CD_VERSION}`] : []),
    ...(suite.flux ? [`kustomize-controller ${KUSTOMIZE_CONTROLLER_VERSION}`] : []),
    ...(suite.training ?? []).map((part) => TRAINING[part].said),
    ...(suite.images ?? []).flatMap((image) => image.said ?? []),
  ].join(', ');
}

/** Adds the measurements of a run. Other suites keep their old measurements. */
export function writeProof(passed: readonly PassedSuite[], commit: string, kubernetes: string): void {
  const proof = readProof();
  for (const { suite, load, policies, experiments } of passed) {
    proof[suite] = {
      key: suiteKey(suite),
      commit,
      on: new Date().toISOString().slice(0, 10),
      cluster: `${versions(suite, kubernetes)}, ${os.cpus().length} cores, ${Math.round(os.totalmem() / 2 ** 30)} GiB, Linux ${os.release().replace(/-.*/, '')}`,
      load,
      policies,
      experiments,
    };
  }
  fs.writeFileSync(PROOF_FILE, proofJson(proof));
}

export function proofJson(proof: Proof): string {
  return JSON.stringify(Object.fromEntries(Object.entries(proof).sort()), undefined, 1) + '\n';
}

/** Returns the proofs, each with `outdated` if its suite has another key today. */
export function withOutdated(proof: Proof, keyOfSuite: (suite: string) => string = suiteKey): Proof {
  return Object.fromEntries(
    Object.entries(proof).map(([suite, own]) => [
      suite,
      { ...own, outdated: own.key !== keyOfSuite(suite) || undefined },
    ]),
  );
}
