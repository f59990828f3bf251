// The declarations for the experiments: a Valkey cluster, and a workload with a grant. They use only the public API of
// the library.
import { ApiObject, App, Chart, Duration, Size } from 'cdk8s';
import { ConfigMap, Cpu, Deployment, ImagePullPolicy, Secret } from 'cdk8s-plus-27';
import { KubeObject } from '../../harness/kubernetes/api';
import { RESTRICTED } from '../../harness/kubernetes/client-patches';
import { declareSized, MemberSize } from '../../harness/member-size';
import { storeIn } from '../../harness/object-store';
import { REDIS_IMAGE } from '../../images/valkey/recipe';
import { DataStorage, Failure, Platform, ValkeyCluster, ValkeyVersion } from 'cdk8s-data';

export const CLUSTER = 'sessions',
  SERVERS = `${CLUSTER}-server`,
  CLIENT = 'shop';
export const OUTSIDER = 'outsider',
  OUTSIDER_SECRET = 'from-the-vault';

export interface ValkeyDeclaration {
  readonly namespace: string;
  /** Default: 9. */
  readonly version?: ValkeyVersion;
  readonly replicas: number;
  /** The size in place of the small one of the experiments. */
  readonly size?: MemberSize;
  readonly volumes?: boolean;
  readonly backup?: boolean;
  readonly initializeAgain?: string;
  /** The size of a volume. The default is 1 GiB. */
  readonly volumeMebibytes?: number;
  readonly failoverSeconds?: number;
  readonly maxConnections?: number;
  /** Whether the servers try to load snapshots of newer versions of Redis. */
  readonly readsOtherFormats?: boolean;
  /**
   * Whether there is a user for programs outside of the app, with its password in `OUTSIDER_SECRET`. They get the
   * certificate authority from `caSecretName`.
   */
  readonly outsider?: boolean;
  readonly image?: string;
  /** The version of the client's image. Default: that of the servers. */
  readonly clientVersion?: ValkeyVersion;
  /** Further users, which may read all keys. */
  readonly readers?: readonly string[];
  /** Whether pods may share a node, for more pods than the cluster has nodes. */
  readonly crowded?: boolean;
}

export const CACHE: ValkeyDeclaration = { namespace: 'cache', replicas: 3 };
export const STORE: ValkeyDeclaration = { namespace: 'store', replicas: 3, volumes: true };
/** Its volumes have little more than twice the 120 MiB of `maxmemory`. */
export const TUNED: ValkeyDeclaration = {
  ...STORE,
  namespace: 'tuned',
  volumeMebibytes: 244,
  failoverSeconds: 50,
  outsider: true,
};
export const PROBED: ValkeyDeclaration = { ...STORE, namespace: 'probed', failoverSeconds: 50, maxConnections: 120 };
export const REDIS: ValkeyDeclaration = { namespace: 'redis', replicas: 3, image: REDIS_IMAGE };
/** Their namespace is the one in the commands of docs/valkey/README.md. */
export const SINGLE: ValkeyDeclaration = { namespace: 'shop', replicas: 1, crowded: true };
export const SINGLE_STORE: ValkeyDeclaration = { ...SINGLE, volumes: true };

/** Returns the synthesized manifests in the order of the file. */
export function declare(declaration: ValkeyDeclaration): KubeObject[] {
  const {
    namespace,
    version = ValkeyVersion.V9,
    replicas,
    size,
    volumes,
    backup,
    initializeAgain,
    volumeMebibytes = 1024,
    failoverSeconds,
    maxConnections,
    readsOtherFormats,
    outsider,
    image,
    clientVersion = version,
    readers = [],
    crowded,
  } = declaration;
  const app = new App();
  Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'valkey', { namespace });
  const cluster = declareSized(
    ValkeyCluster,
    { chart, id: CLUSTER, size },
    {
      version,
      image,
      replicas,
      maxConnections,
      initializeAgain,
      backup: backup ? { store: storeIn(namespace), schedule: '0 3 1 1 *' } : undefined,
      storage: volumes ? DataStorage.persistent(Size.mebibytes(volumeMebibytes)) : undefined,
      failoverAfter: failoverSeconds === undefined ? undefined : Duration.seconds(failoverSeconds),
      config: readsOtherFormats ? { 'rdb-version-check': 'relaxed' } : undefined,
      resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(256) } },
      guarantees: { survives: crowded ? Failure.NONE : Failure.ZONE },
    },
  );
  for (const name of readers) {
    cluster.addUser(name).allowRead('*');
  }
  if (outsider) {
    cluster
      .addUser(OUTSIDER, { passwordSecret: Secret.fromSecretName(chart, OUTSIDER, OUTSIDER_SECRET) })
      .allowRead('*');
    new ConfigMap(chart, 'for-outsider', {
      metadata: { name: OUTSIDER },
      data: { caSecretName: cluster.caSecretName },
    });
  }

  const client = new Deployment(chart, CLIENT, {
    replicas: 1,
    metadata: { name: CLIENT },
    terminationGracePeriod: Duration.seconds(1),
  });
  client.addContainer({
    name: CLIENT,
    image: `docker.io/valkey/valkey:${clientVersion.version}`,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: ['sleep', 'infinity'],
    resources: { memory: { request: Size.mebibytes(64), limit: Size.mebibytes(64) } },
    securityContext: { user: 1000, group: 1000 },
  });
  ApiObject.of(client).addJsonPatch(...RESTRICTED);
  cluster.grantReadWrite(client, { keys: 'session:*' });
  if (size) {
    cluster.grantChannels(client, { channels: 'session:*' });
  }
  return chart.toJson();
}
