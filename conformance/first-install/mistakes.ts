// Installs a program with a mistake, corrects it, and runs the commands of docs/troubleshooting.md.
import { declare, POSTGRES, VALKEY } from './declaration';
import { LocalCluster } from '../harness/cluster/cluster';
import { documentedCommands, runCommands } from '../harness/documented';
import { expected } from '../harness/guarantees/broken';
import { KubeObject } from '../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../harness/kubernetes/namespace';
import { isReady } from '../harness/kubernetes/status';
import { poll } from '../harness/poll';
import { Figures, seconds } from '../harness/record';

const PATIENCE_SECONDS = 240;
const SERVERS = 4;

export const ZONE_COMMANDS = documentedCommands('troubleshooting.md', 'Correct the zones');
export const STORAGE_COMMANDS = documentedCommands('troubleshooting.md', 'Correct the StorageClass');

export class FirstInstall {
  public constructor(
    private readonly cluster: LocalCluster,
    private readonly namespace: string,
  ) {}

  public remove(): Promise<void> {
    return removeAtOnce(this.cluster.api, this.namespace, [], PATIENCE_SECONDS);
  }

  /** PostgreSQL needs only the corrected program. Valkey's new pod waits for two that are never replaced. */
  public async wrongZones(): Promise<Figures> {
    await this.apply(declare(this.namespace, { zones: ['a', 'b', 'c'] }));
    await this.warns(/didn't match Pod's node affinity\/selector/);
    await this.apply();
    await this.until('PostgreSQL is Ready', (pods) => pods.some((pod) => isOf(POSTGRES, pod) && isReady(pod)));
    await poll(
      'the replaced pod of Valkey waits for the others',
      async () => (await this.cluster.api.logs(this.namespace, `${VALKEY}-server-2`, 'server')).includes('only 1 of 3'),
      { seconds: PATIENCE_SECONDS },
    );
    return { mended: await seconds(() => this.run(ZONE_COMMANDS).then(() => this.allReady())) };
  }

  public async wrongStorageClass(): Promise<Figures> {
    await this.apply(declare(this.namespace, { storageClass: 'missing' }));
    await this.warns(/storageclass.storage.k8s.io "missing" not found/);
    await this.until('all pods exist', (pods) => pods.length === SERVERS);
    const refusal = await this.apply().then(() => 'it was accepted', String);
    expected(/updates to statefulset spec.* are forbidden/.test(refusal), `the corrected program: ${refusal}`);
    return { mended: await seconds(() => this.correctStorageClass()) };
  }

  /** Runs all commands on clusters that work. */
  public async boundClaims(): Promise<Figures> {
    const identities = async () =>
      [...(await this.list('PersistentVolumeClaim')), ...(await this.list('Pod')).filter(isServer)]
        .filter(({ metadata }) => !metadata.deletionTimestamp)
        .map(({ metadata }) => `${metadata.name} ${metadata.uid}`);
    const before = await identities();
    await this.run(ZONE_COMMANDS);
    await this.correctStorageClass();
    const after = await identities();
    const deleted = before.filter((each) => !after.includes(each));
    expected(before.length === 2 * SERVERS && deleted.length === 0, `of ${before}, these are deleted: ${deleted}`);
    return { kept: after.length };
  }

  private async correctStorageClass(): Promise<void> {
    await this.run(STORAGE_COMMANDS);
    await this.apply();
    await this.allReady();
  }

  private async run(commands: string): Promise<void> {
    for (const cluster of [VALKEY, POSTGRES]) {
      await runCommands(this.cluster, commands, { env: { namespace: this.namespace, cluster } });
    }
  }

  private apply(objects = declare(this.namespace)): Promise<void> {
    return this.cluster.api.applyAll([namespaceOf(this.namespace), ...objects]);
  }

  private list(kind: string): Promise<KubeObject[]> {
    return this.cluster.api.list({ apiVersion: 'v1', kind, namespace: this.namespace });
  }

  private warns(message: RegExp): Promise<unknown> {
    const found = async () => (await this.list('Event')).some((event) => message.test(event.message));
    return poll(`an event says ${message}`, found, { seconds: PATIENCE_SECONDS });
  }

  private allReady(): Promise<unknown> {
    return this.until('all servers are Ready', (pods) => pods.filter(isReady).length === SERVERS);
  }

  private until(what: string, holds: (servers: KubeObject[]) => boolean): Promise<unknown> {
    const pods = { apiVersion: 'v1', kind: 'Pod', namespace: this.namespace };
    return this.cluster.api.until(what, pods, (all) => holds(all.filter(isServer)), PATIENCE_SECONDS);
  }
}

function isOf(cluster: string, { metadata }: KubeObject): boolean {
  return metadata.name.startsWith(`${cluster}-server-`);
}

function isServer(pod: KubeObject): boolean {
  return isOf(VALKEY, pod) || isOf(POSTGRES, pod);
}
