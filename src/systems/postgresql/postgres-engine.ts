import { backupTasks } from './backups/backup-tasks';
import { backupPlan } from './backups/backups';
import { drillTasks } from './backups/drill-tasks';
import { checkChosenDatabases, withRestore } from './backups/restore';
import { walEdits } from './backups/snapshots';
import { EXTERNAL, serviceHostName, POOLER, PORT, PRIMARY, REPLICAS, SERVER, SUPERUSER, SYSTEM } from './identity';
import { withExporter } from './monitoring/exporter';
import { monitoring } from './monitoring/watching';
import { OPERATIONS } from './operations';
import { PostgresOptions } from './postgres-options';
import { checkExternalAccess, checkOperatorProps } from './server/operator-props';
import { poolerComponent, poolerGroup } from './server/pooler';
import { checkReplication, operatorEdits, poolerEdits, replicationGroup } from './server/replication';
import { serverComponent } from './server/server';
import { singleServer } from './server/single-server';
import { settingConflicts } from './settings/settings-check';
import { setupTask } from './setup/setup-task';
import { pairPlan } from './sites/pair-plan';
import { PostgresSite } from './sites/postgres-sites';
import { refuse } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import {
  CertificatePlan,
  Credentials,
  EndpointPlan,
  EndpointRole,
  MemberSelection,
  TaskPlan,
  WorkloadPlan,
} from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { DRILL_TASK } from '../../render/backup-schedules';
import { serviceDnsNames } from '../../render/builtin/names';
import { restorePlan } from '../../workloads/cluster/backups';
import { clusterCertificate } from '../../workloads/cluster/clients/credentials';
import { removalEdits } from '../../workloads/cluster/cluster-declaration';
import { PlanRequest } from '../../workloads/cluster/engine';
import { LibraryEngine } from '../../workloads/cluster/library-engine';
import { BackupRequest } from '../../workloads/cluster/rclone';
import { backupEdits } from '../../workloads/store/backup-edits';

/**
 * The engine for PostgreSQL. `setup`: whether the plan contains the setup task. `PostgresCluster` adds its own, with
 * databases and users.
 */
export class PostgresEngine implements LibraryEngine<PostgresOptions> {
  public readonly isOfLibrary = true;

  /**
   * The drill task, if the plan omits the setup task. `PostgresCluster` then adds both, because the drill's database is
   * declared later.
   */
  public deferredDrillTask?: TaskPlan;

  constructor(
    public readonly options: PostgresOptions,
    private readonly includes = { setup: true },
    private readonly site?: PostgresSite,
  ) {}

  public withOptions(options: PostgresOptions): PostgresEngine {
    return new PostgresEngine(options, this.includes, this.site);
  }

  public propEdits(request: PlanRequest) {
    return [
      operatorEdits(request),
      poolerEdits(this.options),
      walEdits(this.options),
      ...backupEdits(this.options),
      removalEdits(this.options, 'acceptsPlaintext', [Rule.SECURITY_ENCRYPTED]),
    ];
  }

  public plan(request: PlanRequest): WorkloadPlan {
    const { rcloneImage } = this.options;
    checkReplication(request);
    checkOperatorProps(request, this.options);
    checkExternalAccess(request.path, this.options);
    const plan = { ...commonPlan(request, this.options), ...(this.site && { pair: pairPlan(request, this.site) }) };
    const { path, metrics } = request;
    if (metrics?.image !== undefined) {
      refuse({
        path,
        what: 'metrics',
        problem: 'PostgreSQL does not run on Java',
        change: 'write metrics: Metrics.ofSystem()',
      });
    }
    const hasOperator = request.operatorName !== undefined;
    const backupRequest = { ...request, rcloneImage };
    const completePlan = this.withDrill(
      backupRequest,
      hasOperator ? this.operatorPlan(request, plan) : this.builtinPlan(backupRequest, plan),
    );
    return metrics ? { ...completePlan, monitoring: monitoring(completePlan, metrics, hasOperator) } : completePlan;
  }

  private withDrill(request: BackupRequest, plan: WorkloadPlan): WorkloadPlan {
    const tasks = drillTasks(request, plan, this.options.backup?.drill).map((task) => ({
      ...task,
      ...withoutUndefined({ pod: request.pods }),
    }));
    this.deferredDrillTask = this.includes.setup ? undefined : tasks.find(({ name }) => name === DRILL_TASK);
    return { ...plan, tasks: [...plan.tasks, ...tasks.filter((task) => task !== this.deferredDrillTask)] };
  }

  private builtinPlan(request: BackupRequest, common: WorkloadPlan): WorkloadPlan {
    const { initializeAgain, restore } = this.options;
    const component = singleServer(request, common, initializeAgain);
    const instance = restore ? withRestore(request, common, component, restore.databases) : component;
    const plan = {
      ...common,
      components: request.metrics ? withExporter(request, common, instance, this.options.exporterImage) : [instance],
      operations: OPERATIONS,
    };
    const tasks = [
      ...(this.includes.setup
        ? [setupTask(plan, { hasOperator: false, initializeAgain, databases: [], users: [] })]
        : []),
      ...backupTasks(request, plan, initializeAgain),
    ];
    return { ...plan, tasks: tasks.map((task) => ({ ...task, ...withoutUndefined({ pod: request.pods }) })) };
  }

  private operatorPlan(request: PlanRequest, common: WorkloadPlan): WorkloadPlan {
    const pooler = this.options.pooler && poolerComponent(request, this.options.pooler);
    const components = [...common.components, ...(pooler ? [pooler] : [])];
    return {
      ...common,
      components,
      groups: [...common.groups, ...(pooler ? [poolerGroup(pooler)] : [])],
      pdbs: components
        .filter(({ replicas }) => replicas > 1)
        .map(({ name }) => ({ components: [name], maxUnavailable: 1 })),
    };
  }
}

/** The parts of the plan that apply with and without an operator. */
function commonPlan(request: PlanRequest, options: PostgresOptions): WorkloadPlan {
  const { version } = options;
  const backup = options.backup && backupPlan(request, options.backup);
  const restore = options.restore && { ...restorePlan(request, options.restore), snapshot: options.restore.snapshot };
  if (options.restore) checkChosenDatabases(request, options.restore);
  return {
    name: request.name,
    namespaceName: request.namespaceName,
    system: SYSTEM,
    version: version.version,
    ...(!version.proven && { unproven: `${SYSTEM} ${version.major}` }),
    guarantees: request.guarantees,
    site: request.site,
    components: [serverComponent(request, options)],
    groups: [replicationGroup(request)],
    pdbs: [],
    endpoints: endpoints(options),
    certificates: [
      serverCertificate(request, options),
      // With an operator no Job logs in as the superuser.
      ...(request.operatorName === undefined
        ? [{ ...clusterCertificate(request, SUPERUSER, []), logsInAs: 'the superuser' }]
        : []),
    ],
    tasks: [],
    backup,
    restore,
    acceptedRisks: request.acceptedRisks,
    conflicts: settingConflicts(request, options.config),
  };
}

function endpoints({ acceptsPlaintext, externalAccess }: PostgresOptions): EndpointPlan[] {
  const primary: EndpointPlan = {
    name: 'primary',
    suffix: PRIMARY,
    component: SERVER,
    port: PORT.name,
    role: EndpointRole.PRIMARY,
    selectedBy: MemberSelection.ALL,
    encrypted: !acceptsPlaintext,
    credentials: Credentials.PASSWORD,
  };
  if (!externalAccess) return [primary];
  return [primary, { ...primary, name: EXTERNAL, suffix: EXTERNAL, exposure: externalAccess._exposure }];
}

/**
 * Returns the server's certificate, with the DNS names of its Services. An operator also has Services for standbys, for
 * all instances and for a pooler, which all present this certificate.
 */
function serverCertificate(request: PlanRequest, { externalAccess }: PostgresOptions): CertificatePlan {
  const hasOperator = request.operatorName !== undefined;
  const names = (hasOperator ? [PRIMARY, REPLICAS, 'r', POOLER] : [PRIMARY]).flatMap((suffix) => [
    `${request.name}-${suffix}`,
    ...serviceDnsNames(serviceHostName(request, suffix), request.site),
  ]);
  if (externalAccess) names.push(externalAccess._exposure.host);
  // https://cloudnative-pg.io/docs/1.30/certificates
  return {
    ...clusterCertificate(request, SERVER, names),
    ...(hasOperator && { secretLabels: { 'cnpg.io/reload': 'true' } }),
  };
}
