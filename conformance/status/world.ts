// A namespace, with the two commands as a user runs them.
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { LocalCluster } from '../harness/cluster/cluster';
import { Access, preflight, status } from '../harness/commands';
import { expected } from '../harness/guarantees/broken';
import { KubeObject } from '../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../harness/kubernetes/namespace';
import { poll } from '../harness/poll';
import { seconds } from '../harness/record';

export const PATIENCE_SECONDS = 300;

export class StatusWorld {
  public readonly folder = mkdtempSync(join(tmpdir(), 'status-'));
  private readonly applied: KubeObject[] = [];

  public constructor(
    public readonly cluster: LocalCluster,
    public readonly namespace: string,
  ) {}

  public async apply(...objects: KubeObject[]): Promise<void> {
    this.applied.push(...objects);
    await this.cluster.api.applyAll([namespaceOf(this.namespace), ...objects]);
  }

  public async remove(): Promise<void> {
    rmSync(this.folder, { recursive: true, force: true });
    await removeAtOnce(this.cluster.api, this.namespace, this.applied, PATIENCE_SECONDS);
  }

  public preflight(objects: readonly KubeObject[], user: Access = this.cluster): ReturnType<typeof preflight> {
    const file = join(this.folder, 'manifests.json');
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
    return preflight(user, file);
  }

  /** Checks that `preflight` fails in exactly these checks, with texts that match. Returns its output. */
  public async preflightFinds(
    objects: readonly KubeObject[],
    failures: Readonly<Record<string, RegExp>>,
    user: Access = this.cluster,
  ): Promise<string> {
    const { exitCode, out } = await this.preflight(objects, user);
    const failed = [...new Set([...out.matchAll(/^FAILED +(\S+)/gm)].map(([, check]) => check))];
    const isRight = failed.join() === Object.keys(failures).join() && exitCode === Math.min(1, failed.length);
    expected(isRight && Object.values(failures).every((text) => text.test(out)), `preflight printed:\n${out}`);
    return out;
  }

  /** Waits until one `status` prints all causes, and returns the seconds that this took. */
  public statusNames(...causes: RegExp[]): Promise<number> {
    const attempt = async () => {
      const { exitCode, out } = await this.status();
      expected(exitCode === 1 && causes.every((cause) => cause.test(out)), `status printed:\n${out}`);
      process.stdout.write(out);
    };
    return seconds(() =>
      poll(`status names ${causes.join(' and ')}`, attempt, { seconds: PATIENCE_SECONDS, pauseMs: 8000 }),
    );
  }

  public status(...words: string[]): ReturnType<typeof status> {
    return status(this.cluster, '--namespace', this.namespace, ...words);
  }

  /** Returns the output of a `status` that must pass. */
  public async healthy(...words: string[]): Promise<string> {
    const { exitCode, out } = await this.status(...words, '--wait', `${PATIENCE_SECONDS}s`);
    expected(exitCode === 0, `status printed:\n${out}`);
    return out;
  }
}

/** Adds a user who may read one namespace, but neither its Secrets nor the nodes, and may run nothing in pods. */
export async function addReader(cluster: LocalCluster, namespace: string): Promise<Access> {
  const rbac = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { name: 'reader', namespace } };
  const resources = ['pods', 'pods/log', 'services', 'configmaps', 'persistentvolumeclaims', 'events'];
  const apiGroups = ['apps', 'batch', 'policy', 'cert-manager.io', 'postgresql.cnpg.io'];
  const rules = [
    { apiGroups: [''], resources, verbs: ['get', 'list'] },
    { apiGroups, resources: ['*'], verbs: ['list'] },
  ];
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' };
  await cluster.api.applyAll([
    { ...rbac, kind: 'Role', rules },
    { ...rbac, kind: 'RoleBinding', roleRef, subjects: [{ kind: 'User', name: 'reader' }] },
  ]);
  return { kubectl: cluster.kubectl, admin: cluster.pki.kubeconfig(`reader-${namespace}`, '/CN=reader') };
}
