import { FlinkVersion } from './flink-version';
import { ClaimPlan, ComponentPlan, ObjectStoreKind, ObjectStoreRequest, SecretVariable } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { AZURE_CLIENT_ID } from '../../core/platform/azure-identity';
import { SharedVolumeRequest, StoreRequest } from '../../core/store/store';
import { StreamRequest } from '../../workloads/stream/stream-request';

/** The mount path of a shared volume. */
const VOLUME_PATH = '/var/lib/flink/state';

/** The store for a processor's checkpoints and savepoints, and what its pods need to access it. */
export interface FlinkStateStore {
  /**
   * The folder of this processor, without a slash at its end. It is unique, because Flink would mix the state of
   * several processors in one folder.
   */
  readonly rootUri: string;
  /** Settings of the file system. */
  readonly settings: Record<string, string>;
  /**
   * The jar of the file system plugin in the folder `opt` of the distribution. It must have the same version as Flink.
   */
  readonly plugin?: string;
  readonly secretVariables: SecretVariable[];
  readonly claims: ClaimPlan[];
  /** Additions to the pods. */
  readonly pods: Pick<ComponentPlan, 'identity' | 'shared'>;
}

export function resolveFlinkStateStore(
  request: StreamRequest,
  version: FlinkVersion,
  store: StoreRequest,
): FlinkStateStore {
  const folder = `${request.namespaceName}/${request.name}`;
  return store.objects
    ? stateInObjectStore(folder, version, store.objects)
    : stateOnVolume(folder, request.name, store.volume!);
}

function stateInObjectStore(folder: string, version: FlinkVersion, store: ObjectStoreRequest): FlinkStateStore {
  const { scheme, authority, plugin, settings } = flinkFileSystem(store);
  return {
    rootUri: [`${scheme}://${authority}`, store.path, folder].filter((part) => part !== '').join('/'),
    settings,
    plugin: `${plugin}-${version.version}.jar`,
    // The file system reads the keys from environment variables, so they are neither in the configuration nor on a
    // command line.
    secretVariables: store.keys
      ? [
          { name: 'AWS_ACCESS_KEY_ID', secretName: store.keys.secretName, key: store.keys.accessKey },
          { name: 'AWS_SECRET_ACCESS_KEY', secretName: store.keys.secretName, key: store.keys.secretKey },
        ]
      : [],
    claims: [],
    pods: store.identity ? { identity: store.identity } : {},
  };
}

/**
 * Returns the region that the plugin must be told. Its AWS SDK takes the region from a host name that begins with `s3`
 * (AwsHostNameUtils.parseRegion), such as `example` from `s3.example.com`, and stores answer with 400 Bad Request
 * (observed with Flink 2.3.0 and versitygw 1.8.0). It is right for hosts such as `s3.eu-central-1.wasabisys.com`.
 */
function findRegion({ endpoint = '', region }: ObjectStoreRequest): string | undefined {
  const [, guessed] = /^https?:\/\/s3[.-]([a-z0-9-]+)\./.exec(endpoint) ?? [];
  return region ?? (guessed === undefined || /^[a-z]{2}-[a-z]+(-\d+)?$/.test(guessed) ? undefined : 'us-east-1');
}

interface FileSystem {
  readonly scheme: string;
  readonly authority: string;
  readonly plugin: string;
  readonly settings: Record<string, string>;
}

/**
 * Returns the plugin and the settings for an object store. Sources:
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/filesystems/overview/, and the code of the
 * plugins in Flink 1.20.0 and 2.3.0, because that page describes few settings. The plugins pass settings that begin
 * with `s3.`, `fs.s3a.` or `fs.azure.` to Hadoop 3.3.4.
 * - S3: Flink has two plugins, and this one also supports Flink's file sinks. Its default list of credential providers
 *   lacks web identities (IRSA). The list of the bundled AWS SDK contains them, and also EKS Pod Identity from Flink
 *   1.20.1 on. Without a region, it is redirected from us-east-1, which works only in the partition `aws`.
 * - GCS: without a credentials file, the plugin uses the metadata server, so it needs no settings. Its log line
 *   "using no credentials" only means that there is no such file.
 */
export function flinkFileSystem(store: ObjectStoreRequest): FileSystem {
  const { kind, bucket, account, host = `${account}.dfs.core.windows.net`, endpoint, identity } = store;
  switch (kind) {
    case ObjectStoreKind.S3:
      return {
        scheme: 's3',
        authority: bucket,
        plugin: 'flink-s3-fs-hadoop',
        settings: withoutUndefined({
          'fs.s3a.aws.credentials.provider': 'com.amazonaws.auth.DefaultAWSCredentialsProviderChain',
          's3.endpoint.region': findRegion(store),
          ...(endpoint !== undefined && { 's3.endpoint': endpoint, 's3.path.style.access': 'true' }),
        }),
      };
    case ObjectStoreKind.ABFS:
      return {
        scheme: 'abfss',
        authority: `${bucket}@${host}`,
        plugin: 'flink-azure-fs-hadoop',
        // The plugin bundles hadoop-azure 3.3.4, which gets the identity from the node. Workload identity needs 3.4.1
        // (HADOOP-18610). The provider class has the same name as in Hadoop, because Flink 1.20.0 and 2.3.0 relocate
        // only Hadoop's dependencies. The tenant is a required setting, but it can be empty: the node then uses its own
        // tenant. Flink 1.x can't read an empty value, so its users write the tenant in `config`.
        settings: {
          'fs.azure.account.auth.type': 'OAuth',
          'fs.azure.account.oauth.provider.type': 'org.apache.hadoop.fs.azurebfs.oauth2.MsiTokenProvider',
          'fs.azure.account.oauth2.msi.tenant': '',
          ...(identity?.annotations?.[AZURE_CLIENT_ID] !== undefined && {
            'fs.azure.account.oauth2.client.id': identity.annotations[AZURE_CLIENT_ID],
          }),
        },
      };
    case ObjectStoreKind.GCS:
      return { scheme: 'gs', authority: bucket, plugin: 'flink-gs-fs-hadoop', settings: {} };
  }
}

function stateOnVolume(
  folder: string,
  name: string,
  { claimName, access, bytes, storageClass }: SharedVolumeRequest,
): FlinkStateStore {
  const claim = claimName ?? `${name}-state`;
  return {
    rootUri: `file://${VOLUME_PATH}/${folder}`,
    settings: {},
    secretVariables: [],
    claims: [
      {
        name: claim,
        access,
        bytes,
        storageClass,
      },
    ],
    pods: { shared: [{ name: 'state', claimName: claim, path: VOLUME_PATH }] },
  };
}
