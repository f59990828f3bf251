import { checkHarmlessImage } from './images';
import { refuse } from '../../../core/guarantees/message';
import { Audience, ComponentKind, ComponentPlan, UpdateStrategy, VolumePlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { checkImage } from '../../../core/props/image';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { requestedCpuMillis, resolveMemoryRequest } from '../../../core/props/resources';
import { hasToken } from '../../../core/props/tokens';
import { majorOf } from '../../../core/props/version';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { dataVolume } from '../../../workloads/cluster/members/data-volume';
import { memberPlacement } from '../../../workloads/cluster/members/placement';
import { parseDatabaseImage } from '../../database-images';
import { PORT, SERVER, SYSTEM, VOLUME_PATH } from '../identity';
import { PostgresOptions } from '../postgres-options';
import { PostgresVersion } from '../postgres-version';
import { serverSettings } from '../settings/settings';
import { checkSettings, parseSettingBytes } from '../settings/settings-check';

/**
 * The default images, with their users. The operator's process runs in the same container as the server, and needs
 * memory too.
 */
const OFFICIAL_IMAGE = { image: IMAGES.postgres, user: 999, minMebibytes: 128 };
const OPERATOR_IMAGE = { image: IMAGES.operatedPostgres, user: 26, minMebibytes: 256 };

/**
 * The longest time for the last checkpoint. If the server is killed, it replays the write-ahead log at its next start.
 */
const STOP_SECONDS = 300;
/** An empty cluster has 40 MiB. The write-ahead log can exceed the smallest `max_wal_size`, which is 128 MiB. */
const MIN_STORAGE_BYTES = 450 * MIB;
/** The path at which CloudNativePG mounts the WAL volume. */
const WAL_PATH = '/var/lib/postgresql/wal';

/** Returns the parts of the instances that are the same with and without an operator. */
export function serverComponent(request: PlanRequest, options: PostgresOptions): ComponentPlan {
  const { path, resources, storage, pods, guarantees, site, replicas } = request;
  const defaults = request.operatorName === undefined ? OFFICIAL_IMAGE : OPERATOR_IMAGE;
  const memoryBytes = resources.memoryBytes ?? 2048 * MIB;
  if (memoryBytes < defaults.minMebibytes * MIB) {
    refuse({
      path,
      what: 'resources.memory',
      got: `${Math.floor(memoryBytes / MIB)} MiB`,
      expected: `${defaults.minMebibytes} MiB or more for the server's processes and their shared memory`,
      change: `write resources: { memory: { limit: Size.mebibytes(${defaults.minMebibytes}) } }`,
    });
  }
  checkStorage(request);
  const volumes = [dataVolume(VOLUME_PATH, storage), ...walVolumes(request, options)];
  checkNoPassword(request);
  checkSettings(request, options, memoryBytes);
  const settings = serverSettings(request, memoryBytes, options);
  const sharedBuffers = { name: 'shared_buffers', bytes: parseSettingBytes(settings.shared_buffers, 8192) };
  return {
    name: SERVER,
    kind: ComponentKind.STATEFUL_SET,
    replicas,
    image:
      options.image === undefined
        ? imageName(defaults.image, request.imageRegistry, options.version.version)
        : checkCustomImage(request, options.image, options.version),
    runAsUser: defaults.user,
    resources: {
      ...resources,
      cpuMillis: requestedCpuMillis(resources, 500),
      memoryBytes,
      ...resolveMemoryRequest(path, resources, sharedBuffers),
    },
    ports: [{ ...PORT, audience: options.externalAccess ? Audience.OUTSIDE : Audience.CLIENTS }],
    settings,
    volumes,
    // /usr/bin/pg_isready is a wrapper in Perl.
    readinessProbe: {
      command: [`/usr/lib/postgresql/${options.version.major}/bin/pg_isready`],
      periodSeconds: 5,
      timeoutSeconds: 5,
    },
    termination: { preStopSeconds: 0, stopSeconds: STOP_SECONDS, gracePeriodSeconds: STOP_SECONDS },
    placement: memberPlacement(guarantees, site, replicas),
    update: { strategy: UpdateStrategy.ROLLING_UPDATE },
    pod: pods,
  };
}

/** Refuses a password in `pods.environment`, where charts and the official image take that of the superuser. */
function checkNoPassword({ path, pods }: PlanRequest): void {
  const variable = Object.keys(pods?.environment ?? {}).find((name) => /^(PG|POSTGRES(QL)?_).*PASSWORD$/.test(name));
  if (variable === undefined) return;
  refuse({
    path,
    what: `pods.environment.${variable}`,
    problem: 'a password would be readable in the manifests, and the superuser has none',
    change: 'remove it, and declare users with addUser() or grants',
  });
}

function checkStorage({ path, storage }: PlanRequest): void {
  const change = 'write storage: DataStorage.persistent(Size.gibibytes(1))';
  if (!storage.persistent) {
    refuse({ path, what: 'storage', problem: 'a new pod would start without the databases and users', change });
  }
  if (storage.bytes < MIN_STORAGE_BYTES) {
    refuse({
      path,
      what: 'storage',
      got: `${Math.floor(storage.bytes / MIB)} MiB`,
      expected: `${MIN_STORAGE_BYTES / MIB} MiB or more for the data and the write-ahead log (WAL)`,
      change,
    });
  }
}

/** Returns the volume of `walStorage`, if any. The data is useless without it, so both are retained or neither. */
function walVolumes({ path, storage }: PlanRequest, { walStorage }: PostgresOptions): VolumePlan[] {
  if (walStorage === undefined) return [];
  const example = 'DataStorage.persistent(Size.gibibytes(10))';
  const wal = walStorage._toRequest();
  const reject = (problem: string) =>
    refuse({ path, what: 'walStorage', problem, change: `write walStorage: ${example}` });
  if (!wal.persistent) reject("a new pod would lack the write-ahead log (WAL), without which the server can't start");
  if (wal.bytes < MIN_STORAGE_BYTES) reject(`the write-ahead log (WAL) needs ${MIN_STORAGE_BYTES / MIB} MiB or more`);
  const { bytes, storageClass = storage.storageClass } = wal;
  return [{ ...dataVolume(WAL_PATH, { ...storage, bytes, storageClass }), name: 'wal' }];
}

function checkCustomImage({ path, operatorName }: PlanRequest, image: string, version: PostgresVersion): string {
  const { major } = version;
  if (hasToken(checkImage(path, 'image', image))) return image;
  const known = parseDatabaseImage(image);
  const imageMajor = known?.system === SYSTEM ? majorOf(known.version) : major;
  if (imageMajor !== major) {
    refuse({
      path,
      what: 'image',
      problem: `'${image}' contains PostgreSQL ${imageMajor}, which can't read the data of version ${major}`,
      change: `use an image of version ${major}, or migrate the data as docs/postgresql/README.md describes and change version too`,
    });
  }
  if (/(^|\/)[^/:@]+(:latest)?$/.test(image)) {
    refuse({
      path,
      what: 'image',
      problem: `'${image}' names no version, so a node may pull another major version`,
      change: `write a tag with the version ${major}`,
    });
  }
  const incompatibleImages = operatorName === undefined ? /cloudnative-pg\// : /^(docker\.io\/)?(library\/)?postgres:/;
  if (/:.*alpine|(^|\/)bitnami\w*\//.test(image) || incompatibleImages.test(image)) {
    refuse({
      path,
      what: 'image',
      problem: `'${image}' has other users and programs than the default image`,
      change: 'remove image, or use one that is based on the default image',
    });
  }
  if (operatorName === undefined) checkHarmlessImage(path, image, version);
  return image;
}
