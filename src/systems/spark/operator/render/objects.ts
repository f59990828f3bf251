import { applicationSpec } from './application';
import { queueAnnotations, withQueue } from './queue';
import { refuse } from '../../../../core/guarantees/message';
import { ComponentPlan, WorkloadPlan } from '../../../../core/plan';
import { riskAnnotations } from '../../../../render/builtin/annotations/accepted-risks';
import { workingFilesConfigMaps } from '../../../../render/builtin/init-containers/working-files';
import { JOB_HISTORY_LIMIT } from '../../../../render/builtin/jobs/cron-job';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { monitoringObjects } from '../../../../render/builtin/monitoring/monitoring';
import { checkPlanNames, shortenNameRemedy } from '../../../../render/builtin/names';
import { networkPolicy } from '../../../../render/builtin/networking/network-policy';
import { componentRoles } from '../../../../render/builtin/rbac/role';
import { componentServiceAccounts } from '../../../../render/builtin/rbac/service-account';
import { sharedClaims } from '../../../../render/builtin/volumes/persistent-volume-claim';

const API_VERSION = 'sparkoperator.k8s.io/v1beta2';
/** The name of a scheduled run has at most 63 characters, and ends with a hyphen and the time in nanoseconds. */
const MAX_SCHEDULED_NAME_LENGTH = 63 - 20;

/**
 * Renders a SparkApplication or a ScheduledSparkApplication with its ServiceAccounts, permissions and network policies.
 */
export function sparkObjects(path: string, plan: WorkloadPlan, usesVolcano: boolean): Manifest[] {
  const driver = plan.components.find(({ program }) => program);
  const executor = plan.components.find(({ launchedBy }) => launchedBy);
  if (plan.system !== 'spark' || !driver || !executor) {
    return refuse({
      path,
      what: 'operator',
      got: `spark-operator for ${plan.system}`,
      expected: 'spark',
      change: 'remove operator, or use one that supports the system',
    });
  }
  checkPlanNames(path, plan);
  return [
    ...sharedClaims(plan),
    ...workingFilesConfigMaps(plan, driver),
    ...plan.components.flatMap((component) => [
      ...componentServiceAccounts(plan, component),
      ...componentRoles(plan, component),
      networkPolicy(plan, component, () => []),
    ]),
    ...monitoringObjects(withSparkUiPortName(plan, driver)),
    applicationResource(path, plan, driver, executor, usesVolcano),
  ];
}

/**
 * Returns the plan for the monitoring objects: only the driver, with Spark's name for the scraped port. Spark adds the
 * ports to the driver's pod, and names that of the web UI `spark-ui` (BasicDriverFeatureStep).
 */
function withSparkUiPortName(plan: WorkloadPlan, driver: ComponentPlan): WorkloadPlan {
  const { monitoring } = plan,
    name = 'spark-ui';
  const ports = driver.ports.map((port) => (port.name === monitoring?.port ? { ...port, name } : port));
  return { ...plan, components: [{ ...driver, ports }], monitoring: monitoring && { ...monitoring, port: name } };
}

function applicationResource(
  path: string,
  plan: WorkloadPlan,
  driver: ComponentPlan,
  executor: ComponentPlan,
  usesVolcano: boolean,
): Manifest {
  const { schedule, suspended = driver.suspended } = driver.job ?? {};
  const { labels, spec } = withQueue(path, plan, applicationSpec(path, plan, driver, executor), {
    driver,
    executor,
    usesVolcano,
  });
  const baseMetadata = objectMetadata(plan, plan.name, undefined, {
    ...riskAnnotations(plan),
    ...(!schedule && queueAnnotations(plan, spec)),
  });
  // the operator copies the labels of a schedule to its runs, so they are also in the queue
  const common = {
    apiVersion: API_VERSION,
    metadata: { ...baseMetadata, labels: { ...labels, ...baseMetadata!.labels } },
  };
  const suspend = suspended || undefined;
  if (!schedule) return { ...common, kind: 'SparkApplication', spec: { ...spec, suspend } };
  if (plan.name.length > MAX_SCHEDULED_NAME_LENGTH) {
    refuse({
      path,
      what: 'name',
      got: `"${plan.name}" with ${plan.name.length} characters`,
      expected: `at most ${MAX_SCHEDULED_NAME_LENGTH}, because the operator adds the time of each run`,
      change: shortenNameRemedy(plan, plan.name.length - MAX_SCHEDULED_NAME_LENGTH),
    });
  }
  return {
    ...common,
    kind: 'ScheduledSparkApplication',
    spec: {
      concurrencyPolicy: schedule.concurrent ? 'Allow' : 'Forbid',
      failedRunHistoryLimit: JOB_HISTORY_LIMIT,
      schedule: schedule.cron,
      successfulRunHistoryLimit: JOB_HISTORY_LIMIT,
      suspend,
      template: spec,
      timeZone: schedule.timeZone,
    },
  };
}
