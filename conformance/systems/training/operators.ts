// Installs the operators for training jobs with the manifests of their releases. The programs in their images are built
// from the operators' Go modules.
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { parse, parseAllDocuments, stringify } from 'yaml';
import {
  jobset,
  JOBSET_VERSION,
  kueue,
  KUEUE_VERSION,
  trainer,
  TRAINER_VERSION,
  trainingOperator,
  TRAINING_OPERATOR_VERSION,
} from '../../harness/artifacts';
import { artifact } from '../../harness/artifacts/cache';
import { LocalCluster } from '../../harness/cluster/cluster';
import { KubeObject } from '../../harness/kubernetes/api';
import { baseEnv, baseLayer } from '../../images/base/recipe';
import { writeImage } from '../../images/image';
import { keyOf } from '../../images/trainers';

const OPERATOR_IMAGE = `ghcr.io/kubeflow/training-v1/training-operator:v${TRAINING_OPERATOR_VERSION}`;
/** The image in the manifests of JobSet's module. */
const STAGING = 'us-central1-docker.pkg.dev/k8s-staging-images/jobset/jobset';
const JOBSET_IMAGE = `registry.k8s.io/jobset/jobset:v${JOBSET_VERSION}`;
const TRAINER_IMAGE = `ghcr.io/kubeflow/trainer/trainer-controller-manager:v${TRAINER_VERSION}`;
const KUEUE_IMAGE = `registry.k8s.io/kueue/kueue:v${KUEUE_VERSION}`;
/**
 * The image of an init container. In it, a worker of a PyTorchJob waits until the name of the master can be resolved.
 */
const WAITING_IMAGE = 'docker.io/library/alpine:3.10';
/**
 * A replacement for `nslookup`. Alpine's program exits with 0 if at least one search domain has the name. That of
 * Debian's busybox fails if another search domain does not have it.
 */
const NSLOOKUP = '#!/bin/sh\nexec getent hosts "$1"\n';

/** A time limit that is longer than an operator needs to become ready or to be deleted. */
const SECONDS = 120;

/** Returns an image with a single static program, /manager, as a tar archive. */
function managerImage(name: string, image: string, program: string): Promise<string> {
  return artifact({
    name: `image-${name}`,
    inputs: [{ path: program }, { path: join(__dirname, '../../images/image.ts') }, image],
    make: async (folder) => {
      const root = mkdtempSync(join(folder, 'root-'));
      mkdirSync(join(root, 'layer'));
      cpSync(program, join(root, 'layer', 'manager'));
      await writeImage(
        { name: image, layers: [join(root, 'layer')], entrypoint: ['/manager'], user: '65532:65532' },
        join(folder, 'image.tar'),
      );
      rmSync(root, { recursive: true });
    },
  }).then((folder) => join(folder, 'image.tar'));
}

export interface Installable {
  /** The archives of the images. */
  readonly images: readonly string[];
  /** A folder for `kubectl apply --server-side -k`. */
  readonly manifests: string;
}

export async function installableTrainingOperator(): Promise<Installable> {
  const { program, manifests } = await trainingOperator();
  const base = await baseLayer();
  const waiting = await artifact({
    name: 'image-alpine',
    inputs: [keyOf(base), { path: join(__dirname, '../../images/image.ts') }, WAITING_IMAGE, NSLOOKUP],
    make: async (folder) => {
      const root = mkdtempSync(join(folder, 'root-')),
        bin = join(root, 'layer/usr/local/bin');
      mkdirSync(bin, { recursive: true });
      writeFileSync(join(bin, 'nslookup'), NSLOOKUP, { mode: 0o755 });
      await writeImage(
        { name: WAITING_IMAGE, layers: [base, join(root, 'layer')], cmd: ['sh'], env: baseEnv },
        join(folder, 'image.tar'),
      );
      rmSync(root, { recursive: true });
    },
  });
  return {
    images: [await managerImage('training-operator', OPERATOR_IMAGE, program), join(waiting, 'image.tar')],
    manifests,
  };
}

export async function installableJobset(): Promise<Installable> {
  const { program, manifests } = await jobset();
  return { images: [await managerImage('jobset', JOBSET_IMAGE, program)], manifests };
}

export async function installableTrainer(): Promise<Installable> {
  const { program, manifests } = await trainer();
  return { images: [await managerImage('trainer', TRAINER_IMAGE, program)], manifests };
}

export async function installableKueue(): Promise<Installable> {
  const { program, manifests } = await kueue();
  return { images: [await managerImage('kueue', KUEUE_IMAGE, program)], manifests };
}

/** The location of the controller in the manifests of a release, and its image. */
interface Release {
  readonly overlay: string;
  readonly namespace: string;
  readonly deployment: string;
  readonly image: string;
  /** The name of the image in the manifests, which is replaced by `image`. */
  readonly named: string;
  /** A resource of the overlay that is not installed. */
  readonly without?: string;
}

const RELEASES: Readonly<Record<string, Release>> = {
  'training-operator': {
    overlay: 'overlays/standalone',
    namespace: 'kubeflow',
    deployment: 'training-operator',
    image: OPERATOR_IMAGE,
    named: OPERATOR_IMAGE.split(':')[0],
  },
  'jobset': {
    overlay: 'default',
    namespace: 'jobset-system',
    deployment: 'jobset-controller-manager',
    image: JOBSET_IMAGE,
    named: STAGING,
  },
  'trainer': {
    overlay: 'overlays/manager',
    namespace: 'kubeflow-system',
    deployment: 'kubeflow-trainer-controller-manager',
    image: TRAINER_IMAGE,
    named: TRAINER_IMAGE.split(':')[0],
    // Kustomize would download it
    without: '../../third-party/jobset',
  },
  'kueue': {
    overlay: 'default',
    namespace: 'kueue-system',
    deployment: 'kueue-controller-manager',
    image: KUEUE_IMAGE,
    named: 'us-central1-docker.pkg.dev/k8s-staging-images/kueue/kueue',
  },
};

interface InstallOptions {
  /** The namespaces that its webhooks handle. Default: those of the release. */
  readonly watches?: readonly string[];
  /** Files that replace those of the release, by their path. */
  readonly files?: Record<string, string>;
}

/** Adapts an object of a release to a cluster without a registry. */
function adapted(object: KubeObject, watches: readonly string[] | undefined): KubeObject[] {
  // While Kueue's API for pending workloads is down, no namespace can be deleted.
  if (object.kind === 'APIService') return [];
  if (object.kind === 'Deployment') object.spec.template.spec.containers[0].imagePullPolicy = 'IfNotPresent';
  if (!object.webhooks || !watches) return [object];
  const matchExpressions = [{ key: 'kubernetes.io/metadata.name', operator: 'In', values: watches }];
  return [
    {
      ...object,
      webhooks: object.webhooks.map((one: object) => ({ ...one, namespaceSelector: { matchExpressions } })),
    },
  ];
}

/** An operator that is installed in the cluster with the manifests of its release. */
export class InstalledRelease {
  private readonly file: string;
  private readonly release: Release;

  constructor(
    private readonly cluster: LocalCluster,
    name: string,
    { watches, files = {} }: InstallOptions = {},
  ) {
    const manifests = cluster.parts.training[name];
    if (!manifests) {
      throw new Error(`this run has no ${name}: its suites asked for none`);
    }
    this.release = RELEASES[name];
    const all = join(cluster.parts.folder, name);
    cpSync(manifests, all, { recursive: true });
    this.file = join(all, 'release.json');
    for (const [file, text] of Object.entries(files)) {
      writeFileSync(join(all, file), text);
    }
    const items = this.rendered(join(all, this.release.overlay)).flatMap((object) => adapted(object, watches));
    writeFileSync(this.file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  }

  private rendered(overlay: string): KubeObject[] {
    const { image, named, without } = this.release;
    const file = join(overlay, 'kustomization.yaml');
    const kustomization = parse(readFileSync(file, 'utf8'));
    const [newName, newTag] = image.split(':');
    const resources = kustomization.resources.filter((resource: string) => resource !== without);
    writeFileSync(file, stringify({ ...kustomization, resources, images: [{ name: named, newName, newTag }] }));
    const output = join(overlay, 'rendered.yaml');
    this.run('kustomize', overlay, `--output=${output}`);
    return parseAllDocuments(readFileSync(output, 'utf8')).map((document) => document.toJS());
  }

  public apply(): void {
    this.run('apply', '--server-side', '-f', this.file);
  }

  /**
   * Waits until the operator is ready. The operator creates a certificate, and then looks for it in its volume at
   * growing intervals, which can take minutes. After a restart it finds the certificate immediately, so this method
   * restarts it.
   */
  public async ready(): Promise<void> {
    const { namespace, deployment } = this.release;
    await this.cluster.api.until(
      `${deployment} has made a certificate`,
      { apiVersion: 'v1', kind: 'Secret', namespace },
      (all) => all.some(({ data }) => data?.['ca.crt']),
      SECONDS,
    );
    this.run('rollout', 'restart', 'deployment', deployment, `--namespace=${namespace}`);
    this.run('rollout', 'status', 'deployment', deployment, `--namespace=${namespace}`, `--timeout=${SECONDS}s`);
  }

  public remove(): void {
    this.run('delete', '--ignore-not-found', `--timeout=${SECONDS}s`, '-f', this.file);
  }

  private run(...args: string[]): void {
    const { code, err } = this.cluster.api.run(...args);
    if (code !== 0) {
      throw new Error(`kubectl ${args[0]} of ${this.file}: ${err}`);
    }
  }
}
