import { leaderPermissions, operatorPolicy } from './access';
import { checkPlan, programOf } from './plan-check';
import { flinkTemplate, resource } from './pods';
import { checkedSettings, isAutoscaled, isHighlyAvailable, upgradeMode } from './settings';
import { guardFiles, withGuard } from './state-guard';
import { checkStandalone, flinkVersion } from './versions';
import { BudgetPlan, ComponentPlan, ScrapeWay, WorkloadPlan } from '../../../../core/plan';
import { cpuLimitOf } from '../../../../core/platform/limits';
import { acceptedRisks } from '../../../../render/builtin/accepted-risks';
import { alertRules } from '../../../../render/builtin/alert-rules';
import { sharedClaims } from '../../../../render/builtin/claim';
import { dashboardMap } from '../../../../render/builtin/dashboard';
import { disruptionBudget, isScaled } from '../../../../render/builtin/disruption-budget';
import { Manifest, metadata } from '../../../../render/builtin/manifest';
import { serviceAccountName } from '../../../../render/builtin/names';
import { networkPolicy } from '../../../../render/builtin/network-policy';
import { podMonitor } from '../../../../render/builtin/pod-monitor';
import { componentRoles } from '../../../../render/builtin/role';
import { componentAccounts } from '../../../../render/builtin/service-account';
import { logConfiguration } from '../../logging';

/** The version and settings of the operator that runs a stream processor. */
export interface FlinkWay {
  readonly version: string;
  /**
   * The operator's namespace, from which it connects to JobManagers. Undefined if the app does not set it, because the operator's quick start defines
   * none.
   */
  readonly operatorNamespace?: string;
  /** Whether the operator creates the workers, and not the JobManager. */
  readonly standalone: boolean;
  /** Settings of the operator and of its autoscaler. */
  readonly settings: Record<string, string>;
}

/** Renders a FlinkDeployment (flink.apache.org/v1beta1) with its ServiceAccounts, permissions, network policies, budgets and monitoring. */
export function flinkDeployment(path: string, plan: WorkloadPlan, way: FlinkWay): Manifest[] {
  const [planned, worker] = checkPlan(path, way.version, plan);
  const leader = { ...planned, permissions: leaderPermissions(way.standalone, planned.permissions) };
  const keepsState = plan.groups.some(({ progress }) => progress?.keptOutside);
  const settings = checkedSettings(path, {
    version: plan.version,
    components: [leader, worker],
    keepsState,
    added: {
      ...cpuLimits(plan, 'jobmanager', leader),
      ...cpuLimits(plan, 'taskmanager', worker),
      ...(!way.standalone && {
        'kubernetes.taskmanager.service-account': serviceAccountName(plan, worker.name),
        ...standBys(plan, worker),
      }),
      ...way.settings,
    },
  });
  if (way.standalone) checkStandalone(path, way.version, plan.version, isHighlyAvailable(settings));
  return [
    ...sharedClaims(plan),
    ...[leader, worker].flatMap((component) => around(path, plan, component)),
    ...operatorPolicy(plan, leader, way.operatorNamespace),
    ...guardFiles(plan, leader, worker),
    {
      apiVersion: 'flink.apache.org/v1beta1',
      kind: 'FlinkDeployment',
      metadata: metadata(plan, plan.name, undefined, acceptedRisks(plan)),
      spec: {
        flinkConfiguration: settings,
        flinkVersion: flinkVersion(path, way.version, plan.version),
        image: leader.image,
        // Flink replaces the policy in the pod templates
        imagePullPolicy: leader.pod?.pullImages,
        job: {
          ...programOf(path, plan, leader),
          state: worker.suspended ? 'suspended' : 'running',
          upgradeMode: upgradeMode(settings, keepsState),
        },
        jobManager: {
          podTemplate: withGuard(plan, leader, flinkTemplate(path, plan, leader, way.standalone)),
          replicas: leader.replicas,
          resource: resource(plan, leader),
        },
        logConfiguration: logConfiguration(leader),
        mode: way.standalone ? 'standalone' : 'native',
        serviceAccount: serviceAccountName(plan, leader.name),
        taskManager: {
          podTemplate: flinkTemplate(path, plan, worker),
          replicas: way.standalone ? worker.replicas : undefined,
          resource: resource(plan, worker),
        },
      },
    },
    ...budgets(path, plan, worker, way.standalone, isAutoscaled(settings)),
    ...monitoring(plan, isAutoscaled(settings) ? worker : undefined),
  ];
}

/**
 * Flink also uses the CPU request as the limit, unless this factor is set. The pod template can't change that.
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/config/#kubernetes
 */
function cpuLimits({ site }: WorkloadPlan, role: string, { resources }: ComponentPlan): Record<string, string> {
  const { cpuMillis } = resources;
  const cpuLimitMillis = cpuLimitOf(site, resources);
  if (cpuMillis === undefined || cpuLimitMillis === undefined) return {};
  return { [`kubernetes.${role}.cpu.limit-factor`]: String(cpuLimitMillis / cpuMillis) };
}

function around(path: string, plan: WorkloadPlan, component: ComponentPlan): Manifest[] {
  return [
    ...componentAccounts(plan, component),
    ...((component.permissions ?? []).length > 0 ? componentRoles(plan, component) : []),
    ...(component.ports.length > 0 ? [networkPolicy(path, plan, component, () => [])] : []),
  ];
}

/** Returns the setting for spare workers, because a JobManager that creates the workers creates only as many as the job needs. */
function standBys({ groups }: WorkloadPlan, worker: ComponentPlan): Record<string, string> {
  const needed = groups.find(({ components }) => components.includes(worker.name))?.servesWith ?? worker.replicas;
  return worker.replicas > needed ? { 'slotmanager.redundant-taskmanager-num': String(worker.replicas - needed) } : {};
}

/**
 * The JobManager's Deployment owns the workers that the JobManager creates (Fabric8FlinkKubeClient.setOwnerReference). For `maxUnavailable`,
 * Kubernetes would use the replicas of that Deployment as their number, so their budget has `minAvailable`. If the autoscaler sets their number, they
 * have no budget, because one for more workers than there are would block drains.
 */
function budgets(
  path: string,
  plan: WorkloadPlan,
  worker: ComponentPlan,
  standalone: boolean,
  autoscaled: boolean,
): Manifest[] {
  const bounded = ({ components }: BudgetPlan) => standalone || !autoscaled || !components.includes(worker.name);
  const scaled = (component: ComponentPlan) => isScaled(component) && (standalone || component.name !== worker.name);
  return plan.budgets.filter(bounded).map((budget) => disruptionBudget(path, plan, budget, scaled));
}

/** `unsteady`: the component that the autoscaler scales. Alerts about its number of pods are omitted. */
function monitoring(plan: WorkloadPlan, unsteady?: ComponentPlan): Manifest[] {
  if (!plan.monitoring) return [];
  const alerts = plan.monitoring.alerts.filter(({ numberOf }) => numberOf === undefined || numberOf !== unsteady?.name);
  const watched = { ...plan.monitoring, alerts };
  return [
    ...(watched.scrape.way === ScrapeWay.POD_MONITOR ? [podMonitor(plan, watched)] : []),
    ...(watched.alerts.length > 0 ? [alertRules(plan, watched)] : []),
    ...(watched.dashboard ? [dashboardMap(plan, watched.dashboard)] : []),
  ];
}
