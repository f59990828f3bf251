import { backupLogins, backupTasks } from './backup-tasks';
import { resolveRecovery, withRecovery } from './backups';
import { resolveMaxClients } from './connection-limit';
import { EXPORTER_USER, withExporter } from './exporter';
import { serverFiles } from './files';
import { PLAIN, SERVER, SERVER_PORT, SYSTEM } from './identity';
import { resolveValkeyImages } from './images';
import { checkMemoryLimit, checkVolume, omitsCompression, resolveMemoryLayout, rewriteThresholds } from './memory';
import { operations } from './operations';
import { checkReplication, resolveFailoverSeconds, replicationGroup } from './replication';
import { CLIENT_PORT_NAME, serverComponent, withPlaintextPort } from './server';
import { checkUserSettings } from './user-settings';
import { usersTask } from './users-task';
import { ValkeyEviction, ValkeyOptions } from './valkey-options';
import { monitoring } from './watching';
import { refuse } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import { Credentials, EndpointPlan, EndpointRole, MemberSelection, WorkloadPlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { MIB } from '../../core/props/bytes';
import { checkImageVersion } from '../../core/props/image';
import { IMAGES } from '../../core/props/known-images';
import { resolveMemoryRequest } from '../../core/props/resources';
import { majorOf } from '../../core/props/version';
import { serviceDnsNames } from '../../render/builtin/names';
import { clusterCertificate } from '../../workloads/cluster/clients/credentials';
import { removalEdits } from '../../workloads/cluster/cluster-declaration';
import { PlanRequest } from '../../workloads/cluster/engine';
import { LibraryEngine } from '../../workloads/cluster/library-engine';
import { memberDnsNames } from '../../workloads/cluster/members/addresses';
import { backupEdits } from '../../workloads/store/backup-edits';

export const DEFAULT_MEMORY_BYTES = 1024 * MIB;

/** Valkey: one server, or a primary with replicas and Sentinel. */
export class ValkeyEngine implements LibraryEngine<ValkeyOptions> {
  public readonly isOfLibrary = true;

  /** @param omitsUsersTask whether the construct adds the task `users` itself */
  constructor(
    public readonly options: ValkeyOptions,
    private readonly omitsUsersTask = false,
  ) {}

  public withOptions(options: ValkeyOptions): ValkeyEngine {
    return new ValkeyEngine(options, this.omitsUsersTask);
  }

  public propEdits() {
    return [...backupEdits(this.options), removalEdits(this.options, 'acceptsPlaintext', [Rule.SECURITY_ENCRYPTED])];
  }

  public plan(request: PlanRequest): WorkloadPlan {
    const { options } = this;
    const {
      path,
      name,
      namespaceName,
      replicas,
      storage: { persistent },
      site,
      metrics,
    } = request;
    const { version } = options;
    const failoverSeconds = resolveFailoverSeconds(path, options.failoverAfter);
    checkReplication(request, failoverSeconds);
    if (metrics?.image !== undefined) {
      refuse({
        path,
        what: 'metrics',
        problem: 'Valkey does not run on Java',
        change: 'write metrics: Metrics.ofSystem()',
      });
    }
    const images = resolveValkeyImages(path, options, request.imageRegistry);
    checkImageVersion(path, options.image ?? '', IMAGES.valkey, version.minor);
    const memoryBytes = checkMemoryLimit(path, request.resources.memoryBytes ?? DEFAULT_MEMORY_BYTES);
    const maxClients = resolveMaxClients(path, options, memoryBytes, replicas);
    const memory = resolveMemoryLayout(path, {
      limitBytes: memoryBytes,
      forks: persistent || replicas > 1,
      maxMemory: options.maxMemory,
      maxClients,
    });
    if (persistent || replicas > 1) checkVolume(path, request.storage, memory);
    const config = checkUserSettings(path, options.config ?? {}, {
      isKnownVersion: version.proven,
      isRedis: images.isRedis,
    });
    const aofRewrites = persistent ? rewriteThresholds(request.storage, memory) : undefined;
    const { acceptsPlaintext } = options;
    // With Valkey's own default, a full cache would refuse writes.
    const { eviction = persistent ? ValkeyEviction.NONE : ValkeyEviction.ALL_KEYS_LRU } = options;
    const copiesReplies = majorOf(version.version) >= 9 && !images.isRedis;
    const files = serverFiles({
      replicas,
      memory,
      maxClients,
      omitsCompression: omitsCompression(request.storage, memory),
      copiesReplies,
      aofRewrites,
      eviction,
      failoverSeconds,
      config,
      acceptsPlaintext,
    });
    const backupRequest = { ...request, rcloneImage: options.rcloneImage };
    const recovery = resolveRecovery(backupRequest, options, memory, memoryBytes);
    const data = { name: 'maxmemory', bytes: memory.dataMebibytes * MIB };
    const serverMemory = { memoryBytes, ...resolveMemoryRequest(path, request.resources, data) };
    const baseServer = withRecovery(
      backupRequest,
      serverComponent(request, images, serverMemory, files, failoverSeconds),
      recovery,
      options.initializeAgain,
    );
    const server = metrics ? withExporter(baseServer, request, images.exporter) : baseServer;
    const serviceNames = [name, `${name}.${namespaceName}`, ...serviceDnsNames(`${name}.${namespaceName}.svc`, site)];
    const common: WorkloadPlan = {
      name,
      namespaceName,
      system: SYSTEM,
      version: version.version,
      ...(!version.proven && { unproven: `valkey ${version.minor}` }),
      guarantees: request.guarantees,
      site,
      components: [acceptsPlaintext ? withPlaintextPort(server) : server],
      commonFiles: SERVER,
      groups: [replicationGroup(replicas)],
      pdbs: replicas > 1 ? [{ components: [SERVER], maxUnavailable: 1 }] : [],
      endpoints: endpoints(options),
      certificates: [clusterCertificate(request, SERVER, [...serviceNames, ...memberDnsNames(request, SERVER, site)])],
      tasks: [],
      ...recovery,
      operations: operations(replicas),
      acceptedRisks: request.acceptedRisks,
      conflicts: [],
    };
    const tasks = [
      ...(this.omitsUsersTask
        ? []
        : [
            usersTask(request, images.script, [
              ...(metrics ? [EXPORTER_USER] : []),
              ...(recovery.backup ? backupLogins(options) : []),
            ]),
          ]),
      ...backupTasks(backupRequest, common, images, options),
    ];
    const plan = { ...common, tasks: tasks.map((task) => ({ ...task, ...withoutUndefined({ pod: request.pods }) })) };
    return metrics ? { ...plan, monitoring: monitoring(plan, metrics, eviction) } : plan;
  }
}

function endpoints({ acceptsPlaintext, acceptsPasswordOnly }: ValkeyOptions): EndpointPlan[] {
  const common = {
    component: SERVER,
    servicePort: SERVER_PORT,
    role: EndpointRole.ANY,
    selectedBy: MemberSelection.ALL,
    credentials: Credentials.PASSWORD,
  };
  return [
    {
      ...common,
      name: 'primary',
      port: CLIENT_PORT_NAME,
      encrypted: true,
      ...(acceptsPasswordOnly && { passwordOnly: true }),
    },
    ...(acceptsPlaintext ? [{ ...common, name: PLAIN, suffix: PLAIN, port: PLAIN, encrypted: false }] : []),
  ];
}
