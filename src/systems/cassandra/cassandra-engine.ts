import { CassandraOptions } from './cassandra-options';
import { adminSecret, CQL_PORT, MEMBER_LOGIN, memberHosts, NODE, SYSTEM } from './identity';
import { KNOWN_VERSIONS } from './known-settings';
import { memberResources } from './memory';
import { checkJvmOptions, jvmOptionConflicts, nodeComponent } from './node';
import { OPERATIONS } from './operations';
import { checkWithoutOperator, planForOperator } from './operator-plan';
import { replicationFactorEdits, resolveDecommissioned, ringGroup, resolveRing } from './ring';
import { resolveSettings } from './settings';
import { agentSetup, monitoring } from './watching';
import { warn, refuse } from '../../core/guarantees/message';
import { withJmxExporter } from '../../core/metrics/jmx-exporter';
import { Credentials, EndpointRole, MemberSelection, WorkloadPlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { MIB } from '../../core/props/bytes';
import { checkImage, checkImageVersion, hasBuildTag } from '../../core/props/image';
import { imageName, IMAGES } from '../../core/props/known-images';
import { serviceDnsNames } from '../../render/builtin/names';
import { passwordsTask } from '../../render/builtin/tasks/passwords';
import { clusterCertificate } from '../../workloads/cluster/clients/credentials';
import { PlanRequest } from '../../workloads/cluster/engine';
import { LibraryEngine } from '../../workloads/cluster/library-engine';
import { memberDnsNames } from '../../workloads/cluster/members/addresses';
import { backupEdits } from '../../workloads/store/backup-edits';

/** Apache Cassandra: one ring in one datacenter. */
export class CassandraEngine implements LibraryEngine<CassandraOptions> {
  public readonly isOfLibrary = true;

  /** @param omitsPasswordsTask whether the construct adds the task `passwords` itself */
  constructor(
    public readonly options: CassandraOptions,
    private readonly omitsPasswordsTask = false,
  ) {}

  public withOptions(options: CassandraOptions): CassandraEngine {
    return new CassandraEngine(options, this.omitsPasswordsTask);
  }

  public propEdits() {
    return [replicationFactorEdits(), ...backupEdits(this.options)];
  }

  public plan(request: PlanRequest): WorkloadPlan {
    const { options } = this;
    const { path, name, namespaceName, replicas, site, metrics } = request;
    const { version } = options;
    if (!request.storage.persistent) {
      const problem =
        'a member that restarts without its volume must copy all data again, and the ring is lost if all pods restart';
      refuse({ path, what: 'storage', problem, change: 'write storage: DataStorage.persistent(Size.gibibytes(100))' });
    }
    const [, tag] = /(?:^|\/)(?:cassandra|cass-management-api):(\d+\.\d+)/.exec(options.image ?? '') ?? [];
    if (tag !== undefined && tag !== version.minor && !hasBuildTag(options.image!)) {
      refuse({
        path,
        what: 'image',
        got: `'${options.image}'`,
        expected: `Cassandra ${version.minor}, as in version`,
        change: 'remove image, or correct its tag',
      });
    }
    checkImageVersion(path, options.image ?? '', IMAGES.cassandra, version.minor);
    const hasOperator = request.operatorName !== undefined;
    if (!hasOperator) checkWithoutOperator(request, options);
    if (options.restore !== undefined && !this.omitsPasswordsTask) {
      refuse({
        path,
        what: 'restore',
        problem: 'only the setup Job of a CassandraCluster can run it',
        change: 'declare a CassandraCluster instead of a DataCluster',
      });
    }
    const ring = resolveRing(request, options);
    const resources = memberResources(request, options.heap);
    const { settings, conflicts } = resolveSettings(
      request,
      ring,
      withConnectionLimit(path, resources.memoryBytes, options.config ?? {}),
      KNOWN_VERSIONS.includes(version.version),
    );
    const member = {
      image: resolveImage(
        request,
        'image',
        options.image,
        imageName(IMAGES.cassandra, request.imageRegistry, version.version),
      ),
      ring,
      resources,
      settings,
      jvmOptions: checkJvmOptions(path, options.jvmOptions),
      decommissioned: resolveDecommissioned(request, options, ring),
    };
    const node = nodeComponent(request, member);
    // Drivers learn the members' addresses, and Java's driver checks the names that DNS has for them.
    const hosts = [`${name}.${namespaceName}.svc`, ...memberHosts(request, replicas)].flatMap((host) =>
      serviceDnsNames(host, site),
    );
    const plan: WorkloadPlan = {
      name,
      namespaceName,
      system: SYSTEM,
      version: version.version,
      ...(!version.proven && { unproven: `cassandra ${version.minor}` }),
      guarantees: request.guarantees,
      site,
      components: [metrics && !hasOperator ? withJmxExporter(node, request, metrics, agentSetup(node, request)) : node],
      commonFiles: NODE,
      scriptImage: resolveImage(
        request,
        'scriptImage',
        options.scriptImage,
        imageName(IMAGES.bash, request.imageRegistry),
      ),
      groups: [ringGroup(request, ring)],
      pdbs: replicas > 1 ? [{ components: [NODE], maxUnavailable: 1 }] : [],
      endpoints: [
        {
          name: 'cql',
          component: NODE,
          port: CQL_PORT.name,
          role: EndpointRole.ANY,
          selectedBy: MemberSelection.ALL,
          encrypted: true,
          credentials: Credentials.PASSWORD,
        },
      ],
      certificates: [
        { ...clusterCertificate(request, NODE, [...hosts, ...memberDnsNames(request, NODE, site)]), ...MEMBER_LOGIN },
      ],
      tasks: [],
      ...(metrics && { monitoring: monitoring(request, metrics) }),
      operations: OPERATIONS,
      acceptedRisks: request.acceptedRisks,
      conflicts: [...conflicts, ...jvmOptionConflicts(request, member.jvmOptions)],
    };
    if (hasOperator) return planForOperator(request, options, plan, member);
    return this.omitsPasswordsTask
      ? plan
      : {
          ...plan,
          tasks: [{ ...passwordsTask(plan, [adminSecret(name)]), ...withoutUndefined({ pod: request.pods }) }],
        };
  }
}

function resolveImage(
  { path }: PlanRequest,
  what: string,
  customImage: string | undefined,
  officialImage: string,
): string {
  if (customImage === undefined) return officialImage;
  if (/(^|\/)bitnami\w*\//.test(checkImage(path, what, customImage))) {
    refuse({
      path,
      what,
      problem: `'${customImage}' has another user and other folders than the official image`,
      change: `remove ${what}`,
    });
  }
  return customImage;
}
// Cassandra accepts any number of clients by default, and does not count the memory of their connections.

const SETTING = 'native_transport_max_concurrent_connections';
/** Twice the memory of an idle TLS connection: 5 kB in the heap, and 11 kB outside of it (measured with 5.0.9). */
const CONNECTION_BYTES = 32 * 1024;
/** The default takes a sixteenth of a member's memory, and a declared limit may take a quarter without a warning. */
const [DEFAULT_SHARE, MAX_SHARE] = [1 / 16, 1 / 4];

/** Returns the user's settings with the limit of a member's client connections. */
function withConnectionLimit(
  path: string,
  memoryBytes: number,
  config: Record<string, unknown>,
): Record<string, unknown> {
  const fitting = (share: number) => Math.floor((memoryBytes * share) / CONNECTION_BYTES);
  const declared = Number(config[SETTING]);
  if (declared < 0 || declared > fitting(MAX_SHARE)) {
    warn('memory/too-many-connections', {
      path,
      what: `config['${SETTING}']`,
      problem: `a member accepts ${declared < 0 ? 'unlimited' : declared} connections, but more than ${fitting(MAX_SHARE)} can get it killed for its ${Math.floor(memoryBytes / MIB)} MiB of memory`,
      change: `remove it to get ${fitting(DEFAULT_SHARE)}, or raise resources.memory`,
    });
  }
  return { [SETTING]: fitting(DEFAULT_SHARE), ...config };
}
