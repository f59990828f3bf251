import { jobManagerPermissions, operatorIngressPolicy } from './access';
import { checkPlan, jobSpec } from './plan-check';
import { flinkPodTemplate, flinkProcessResources } from './pods';
import { resolveFlinkConfiguration, isAutoscaled, isHighlyAvailable, upgradeMode } from './settings';
import { stateGuardConfigMap, withStateGuard } from './state-guard';
import { refuse } from '../../../../core/guarantees/message';
import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, PdbPlan, ScrapeDiscovery, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { effectiveCpuLimitMillis } from '../../../../core/platform/limits';
import { reachedNames } from '../../../../core/props/variable-references';
import { majorOf, minorOf } from '../../../../core/props/version';
import { riskAnnotations } from '../../../../render/builtin/annotations/accepted-risks';
import { podDisruptionBudget, hasScalableOwner } from '../../../../render/builtin/controllers/pod-disruption-budget';
import { workingFilesConfigMaps } from '../../../../render/builtin/init-containers/working-files';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { alertRules } from '../../../../render/builtin/monitoring/alert-rules';
import { dashboardConfigMap } from '../../../../render/builtin/monitoring/dashboard';
import { podMonitor } from '../../../../render/builtin/monitoring/pod-monitor';
import { serviceAccountName } from '../../../../render/builtin/names';
import { networkPolicy } from '../../../../render/builtin/networking/network-policy';
import {
  escapeDollars,
  escapeExceptReferences,
  expandVariables,
} from '../../../../render/builtin/pods/variable-expansion';
import { componentRoles } from '../../../../render/builtin/rbac/role';
import { componentServiceAccounts } from '../../../../render/builtin/rbac/service-account';
import { sharedClaims } from '../../../../render/builtin/volumes/persistent-volume-claim';
import { logConfiguration } from '../../logging';
import { standaloneRpcSettings } from '../../rpc-connections';

/** The version and settings of the operator that runs a stream processor. */
export interface FlinkOperatorConfig {
  readonly version: string;
  /**
   * The operator's namespace, from which it connects to JobManagers. Undefined if the app does not set it, because the
   * operator's quick start defines none.
   */
  readonly operatorNamespace?: string;
  /** Whether the operator creates the workers, and not the JobManager. */
  readonly standalone: boolean;
  /** Settings of the operator and of its autoscaler. */
  readonly settings: Record<string, string>;
}

/**
 * Renders a FlinkDeployment (flink.apache.org/v1beta1) with its ServiceAccounts, permissions, network policies, PDBs
 * and monitoring.
 */
export function flinkDeployment(path: string, plan: WorkloadPlan, operator: FlinkOperatorConfig): Manifest[] {
  const [plannedLeader, worker] = checkPlan(path, operator.version, plan);
  const leader = {
    ...plannedLeader,
    permissions: jobManagerPermissions(operator.standalone, plannedLeader.permissions),
  };
  const keepsState = plan.groups.some(({ progress }) => progress?.keptOutside);
  const settings = resolveFlinkConfiguration(path, {
    version: plan.version,
    components: [leader, worker],
    keepsState,
    extraSettings: {
      ...cpuLimitSettings(plan, 'jobmanager', leader),
      ...cpuLimitSettings(plan, 'taskmanager', worker),
      ...memoryLimitSettings('jobmanager', leader),
      ...memoryLimitSettings('taskmanager', worker),
      ...(!operator.standalone && {
        'kubernetes.taskmanager.service-account': serviceAccountName(plan, worker.name),
        ...standbyWorkerSettings(plan, worker),
      }),
      ...(operator.standalone && standaloneRpcSettings(leader.settings)),
      ...operator.settings,
    },
  });
  if (operator.standalone) checkStandalone(path, operator.version, plan.version, isHighlyAvailable(settings));
  const leaderTemplate = flinkPodTemplate(path, plan, leader, operator.standalone);
  return [
    ...sharedClaims(plan),
    ...workingFilesConfigMaps(plan, leader),
    ...[leader, worker].flatMap((component) => rbacAndNetworkPolicy(plan, component)),
    ...operatorIngressPolicy(plan, leader, operator.operatorNamespace),
    ...stateGuardConfigMap(plan, leader, worker),
    {
      apiVersion: 'flink.apache.org/v1beta1',
      kind: 'FlinkDeployment',
      metadata: objectMetadata(plan, plan.name, undefined, riskAnnotations(plan)),
      spec: {
        flinkConfiguration: settings,
        flinkVersion: resolveFlinkVersionField(path, operator.version, plan.version),
        image: leader.image,
        // Flink replaces the policy in the pod templates
        imagePullPolicy: leader.pod?.pullImages,
        job: {
          args: orNone(jobArguments(path, leader, leaderTemplate.spec.containers[0].env ?? [], operator.standalone)),
          ...jobSpec(path, plan, leader),
          state: worker.suspended ? 'suspended' : 'running',
          upgradeMode: upgradeMode(settings, keepsState),
        },
        jobManager: {
          podTemplate: withStateGuard(plan, leader, leaderTemplate),
          replicas: leader.replicas,
          resource: flinkProcessResources(plan, leader),
        },
        logConfiguration: logConfiguration(leader),
        mode: operator.standalone ? 'standalone' : 'native',
        serviceAccount: serviceAccountName(plan, leader.name),
        taskManager: {
          podTemplate: flinkPodTemplate(path, plan, worker),
          replicas: operator.standalone ? worker.replicas : undefined,
          resource: flinkProcessResources(plan, worker),
        },
      },
    },
    ...podDisruptionBudgets(plan, worker, operator.standalone, isAutoscaled(settings)),
    ...monitoringObjects(plan, isAutoscaled(settings) ? worker : undefined),
  ];
}

/**
 * Returns the setting with the CPU limit as a factor of the request. Without it Flink uses the request as the limit,
 * and the pod template can't change that.
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/config/#kubernetes
 */
function cpuLimitSettings({ site }: WorkloadPlan, role: string, { resources }: ComponentPlan): Record<string, string> {
  const { cpuMillis } = resources;
  const cpuLimitMillis = effectiveCpuLimitMillis(site, resources);
  if (cpuMillis === undefined || cpuLimitMillis === undefined) return {};
  return { [`kubernetes.${role}.cpu.limit-factor`]: String(cpuLimitMillis / cpuMillis) };
}

/** Returns the setting with the memory limit as a factor of the request. */
function memoryLimitSettings(role: string, { resources }: ComponentPlan): Record<string, string> {
  const { memoryBytes, memoryRequestBytes } = resources;
  if (memoryRequestBytes === undefined) return {};
  return { [`kubernetes.${role}.memory.limit-factor`]: String(memoryBytes / memoryRequestBytes) };
}

function rbacAndNetworkPolicy(plan: WorkloadPlan, component: ComponentPlan): Manifest[] {
  return [
    ...componentServiceAccounts(plan, component),
    ...((component.permissions ?? []).length > 0 ? componentRoles(plan, component) : []),
    ...(component.ports.length > 0 ? [networkPolicy(plan, component, () => [])] : []),
  ];
}

/**
 * Returns the setting for spare workers, because a JobManager that creates the workers creates only as many as the job
 * needs.
 */
function standbyWorkerSettings({ groups }: WorkloadPlan, worker: ComponentPlan): Record<string, string> {
  const needed = groups.find(({ components }) => components.includes(worker.name))?.servesWith ?? worker.replicas;
  return worker.replicas > needed ? { 'slotmanager.redundant-taskmanager-num': String(worker.replicas - needed) } : {};
}

/**
 * Renders the PodDisruptionBudgets of JobManagers and workers.
 *
 * The JobManager's Deployment owns the workers that the JobManager creates (Fabric8FlinkKubeClient.setOwnerReference).
 * For `maxUnavailable`, Kubernetes would use the replicas of that Deployment as their number, so their PDB has
 * `minAvailable`. If the autoscaler sets their number, they have no PDB, because one for more workers than there are
 * would block drains.
 */
function podDisruptionBudgets(
  plan: WorkloadPlan,
  worker: ComponentPlan,
  standalone: boolean,
  autoscaled: boolean,
): Manifest[] {
  const hasKnownPodCount = ({ components }: PdbPlan) => standalone || !autoscaled || !components.includes(worker.name);
  const canUseMaxUnavailable = (component: ComponentPlan) =>
    hasScalableOwner(component) && (standalone || component.name !== worker.name);
  return plan.pdbs.filter(hasKnownPodCount).map((pdb) => podDisruptionBudget(plan, pdb, canUseMaxUnavailable));
}

/**
 * Renders the objects for scraping, alerts and the dashboard. Alerts about the number of pods of `autoscaledComponent`
 * are omitted.
 */
function monitoringObjects(plan: WorkloadPlan, autoscaledComponent?: ComponentPlan): Manifest[] {
  if (!plan.monitoring) return [];
  const alerts = plan.monitoring.alerts.filter(
    ({ numberOf }) => numberOf === undefined || numberOf !== autoscaledComponent?.name,
  );
  const monitoring = { ...plan.monitoring, alerts };
  return [
    ...(monitoring.scrape.discovery === ScrapeDiscovery.POD_MONITOR ? [podMonitor(plan, monitoring)] : []),
    ...(monitoring.alerts.length > 0 ? [alertRules(plan, monitoring)] : []),
    ...(monitoring.dashboard ? [dashboardConfigMap(plan, monitoring.dashboard)] : []),
  ];
}

/**
 * Returns the arguments of the job, with the values of the variables to which they refer. The operator passes them in
 * Flink's configuration, which Kubernetes doesn't expand. In standalone mode they are arguments of the container
 * (CmdStandaloneJobManagerDecorator), so they are escaped.
 * @param env the variables of the JobManager
 */
function jobArguments(path: string, { program, pod }: ComponentPlan, env: k8s.EnvVar[], standalone: boolean): string[] {
  const reached = reachedNames(program!.arguments, pod?.environment);
  const unknown = env.find(({ name, valueFrom }) => valueFrom && reached.has(name));
  if (unknown) {
    refuse({
      path,
      what: 'arguments',
      problem: `with the operator they are fixed in the manifests, but ${unknown.name} gets its value in the pod`,
      change: 'read the variable in the program',
    });
  }
  const args = program!.arguments.map((word) => expandVariables(escapeExceptReferences(word), env));
  return standalone ? args.map(escapeDollars) : args;
}

/**
 * The versions of Flink that the CRD of each operator release allows. The API server rejects others.
 * https://github.com/apache/flink-kubernetes-operator/blob/release-1.15.0/helm/flink-kubernetes-operator/crds/flinkdeployments.flink.apache.org-v1.yml
 * The CRD also allows versions before 1.15, but the operator's validator rejects them.
 */
const FLINK_MINORS: Readonly<Record<string, readonly string[]>> = {
  '1.15.0': ['1.15', '1.16', '1.17', '1.18', '1.19', '1.20', '2.0', '2.1', '2.2'],
};

/**
 * Returns the version in the operator's notation: `v2_2`. @throws if the operator does not support the minor version
 */
function resolveFlinkVersionField(path: string, operatorVersion: string, version: string): string {
  const minor = minorOf(version);
  const supported = FLINK_MINORS[operatorVersion];
  if (supported && !supported.includes(minor)) {
    refuse({
      path,
      what: 'version',
      got: `flink ${version}`,
      expected: `a version that flink-operator ${operatorVersion} supports: ${supported.join(', ')}`,
      change: `use Flink ${supported[supported.length - 1]} or another version of the operator, or remove operator`,
    });
  }
  return `v${minor.replace('.', '_')}`;
}

/**
 * Refuses highly available JobManagers of Flink 2 in the mode `standalone` of the operator 1.15.0, which passes them an
 * argument that Flink 2.0 removed.
 * https://issues.apache.org/jira/browse/FLINK-40047
 */
function checkStandalone(path: string, operatorVersion: string, version: string, highlyAvailable: boolean): void {
  if (operatorVersion !== '1.15.0' || !highlyAvailable || majorOf(version) < 2) return;
  refuse({
    path,
    what: 'operator',
    problem:
      `the JobManager of Flink ${version} exits at startup with standalone: true and a state store, ` +
      `because flink-operator ${operatorVersion} passes --host, which Flink 2.0 removed (FLINK-40047)`,
    change: 'remove standalone from the operator, or use a later version of the operator',
  });
}
