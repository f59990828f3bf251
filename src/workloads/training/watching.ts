import { describeLostNodeCost } from './cost';
import { NVIDIA_GPU_RESOURCE } from './workers';
import { refuse } from '../../core/guarantees/message';
import { Rule } from '../../core/guarantees/rule';
import { lastKnownQuery, manualPageUrl, THRESHOLD, WAIT } from '../../core/metrics/alerts';
import { failedJobsCondition, failedCronJobCondition, missedScheduleCondition } from '../../core/metrics/job-outcomes';
import { Metrics } from '../../core/metrics/metrics';
import { AlertPlan, AlertSeverity, Audience, PanelKind, PanelPlan, WorkloadPlan } from '../../core/plan';

/*
 * The alerts and the dashboard of a training job. They read three gauges of the trainer, the phases of pods from
 * kube-state-metrics, and the utilization of GPUs from NVIDIA's DCGM exporter. docs/runbooks/training.md describes
 * them.
 */

const RUNBOOKS = manualPageUrl('runbooks/training.md');
const PORT = { name: 'metrics', containerPort: 9404, audience: Audience.MONITORING };
const MINUTE = 60;
/** Longer than a trainer usually needs to load its data, compile its model, or evaluate. */
const HALF_AN_HOUR = 30 * MINUTE;
const HOUR = 60 * MINUTE;
/** Longer than a new node with a large image usually needs. */
const MAX_NODE_START_SECONDS = 15 * MINUTE;
/** Kubernetes shortens a longer name of a Job in the names of its pods, which also contain an index and a suffix. */
const MAX_POD_PREFIX_LENGTH = 50;

type Alert = Omit<AlertPlan, 'severity' | 'runbook'>;

/** The queries for the series of one job. */
interface JobQueries {
  /** The utilization of each pod's least busy GPU in percent. Undefined without NVIDIA GPUs. */
  readonly gpuUtilization?: string;
  /**
   * The aggregation of the trainer's gauges: the processes of a gang report the same values, the trials of a sweep
   * don't.
   */
  readonly aggregation: string;
  gauge(name: string): string;
  /** The number of pods in a phase. */
  podCount(phase: string): string;
  /** For each pod, whether it is in a phase. */
  inPhase(phase: string): string;
}

/** Returns the plan with the port, the alerts and the dashboard for the trainer's metrics. */
export function withTrainingMetrics(path: string, plan: WorkloadPlan, declared: Metrics): WorkloadPlan {
  const { image, scrape, collectorNamespace, dashboard, runbooks = RUNBOOKS } = declared._toRequest();
  if (image !== undefined) {
    refuse({
      path,
      what: 'metrics',
      problem: 'the trainer serves its metrics itself, without the JMX exporter',
      change: 'write metrics: Metrics.ofSystem()',
    });
  }
  const [component, ...others] = plan.components;
  const queries = jobQueries(plan);
  return {
    ...plan,
    components: [
      {
        ...component,
        ports: [...component.ports, PORT],
        environment: { ...component.environment, METRICS_PORT: String(PORT.containerPort) },
      },
      ...others,
    ],
    monitoring: {
      port: PORT.name,
      collectorNamespace,
      scrape,
      alerts: alerts(plan, queries).map((alert) => ({
        ...alert,
        severity: AlertSeverity.WARNING,
        runbook: `${runbooks}#${alert.name.toLowerCase()}`,
      })),
      ...(dashboard && {
        dashboard: { title: `Training ${plan.namespaceName}/${plan.name}`, panels: panels(plan, queries) },
      }),
    },
  };
}

function jobQueries({ name, namespaceName, components: [component] }: WorkloadPlan): JobQueries {
  // Controllers name pods after their role, and PyTorchJob calls them master and worker.
  const parts = [
    ...new Set([component.name, ...(component.ranks?.roles.map((role) => role.name) ?? []), 'master', 'worker']),
  ];
  const job = `${name}-${component.name}`;
  const podNamePattern =
    job.length > MAX_POD_PREFIX_LENGTH
      ? `${job.slice(0, Math.min(name.length + 1, MAX_POD_PREFIX_LENGTH))}.*`
      : `${name}-(${parts.join('|')})-[0-9].*`;
  const labels = (prefix = '') => `${prefix}namespace="${namespaceName}", ${prefix}pod=~"${podNamePattern}"`;
  // Prometheus renames the labels of the exporter's series, unless it is configured to honor them.
  const gpus = `DCGM_FI_DEV_GPU_UTIL{${labels()}} or label_replace(DCGM_FI_DEV_GPU_UTIL{${labels('exported_')}}, "pod", "$1", "exported_pod", "(.*)")`;
  const inPhase = (phase: string) => `max by (pod) (kube_pod_status_phase{${labels()}, phase="${phase}"})`;
  return {
    inPhase,
    gauge: (gauge) => `training_${gauge}{${labels()}}`,
    podCount: (phase) => `sum(${inPhase(phase)})`,
    gpuUtilization:
      component.resources.extendedResources?.[NVIDIA_GPU_RESOURCE] === undefined ? undefined : `min by (pod) (${gpus})`,
    aggregation: component.sweep ? 'max by (pod) ' : 'max',
  };
}

function alerts(plan: WorkloadPlan, { gauge, podCount, inPhase, gpuUtilization, aggregation }: JobQueries): Alert[] {
  const {
    components: [{ sweep, replicas, ranks, termination }],
    groups: [group],
  } = plan;
  const checkpointSeconds = group?.progress?.everySeconds;
  const minPods = sweep ? 1 : (ranks?.elastic?.minReplicas ?? replicas);
  const lastKnown = (name: string) => `${aggregation}(${lastKnownQuery(gauge(name))})`;
  const podSuffix = sweep ? ' in {{ $labels.pod }}' : '';
  const staleSeconds = Math.max(10 * MINUTE, 2 * (checkpointSeconds ?? 0) + (termination?.stopSeconds ?? 0));
  return [
    {
      name: 'TrainingStalled',
      rule: Rule.AVAILABILITY_PAUSE.id,
      // The second part ends the alert with the pod. The range is longer than two scrapes.
      expression: `${aggregation}(changes(${gauge('step')}[150s]) and ${gauge('step')}) == 0`,
      forSeconds: HALF_AN_HOUR,
      summary: `no step in ${WAIT}${podSuffix}`,
    },
    {
      name: 'TrainingProgressMissing',
      rule: Rule.AVAILABILITY_PAUSE.id,
      expression: sweep
        ? `${inPhase('Running')} == 1 unless on (pod) ${gauge('step')}`
        : `${podCount('Running')} >= ${minPods} unless count(${gauge('step')})`,
      forSeconds: HALF_AN_HOUR,
      summary: sweep
        ? '{{ $labels.pod }} runs, but does not report training_step'
        : 'the pods run, but none reports training_step',
    },
    {
      name: 'TrainingNotStarting',
      rule: Rule.AVAILABILITY_PAUSE.id,
      expression: `${podCount('Pending')} > 0 and ${podCount('Running')} == 0`,
      forSeconds: HOUR,
      summary: `pods have been pending for ${WAIT}, and none runs`,
    },
    ...failureAlerts(plan),
    ...(checkpointSeconds === undefined
      ? []
      : [
          {
            name: 'TrainingCheckpointStale',
            rule: Rule.CHECKPOINT_DURABLE.id,
            // A trainer that has not begun has no work to save.
            expression: `${aggregation}(changes(${gauge('checkpoint_step')}[5m])) == 0 and ${lastKnown('step')} > ${lastKnown('checkpoint_step')}`,
            forSeconds: staleSeconds,
            summary: `no checkpoint in ${WAIT}${podSuffix}, expected one every ${checkpointSeconds} s`,
          },
        ]),
    ...(minPods < 2
      ? []
      : [
          {
            name: 'TrainingGangIncomplete',
            rule: Rule.GANG_ALL_OR_NOTHING.id,
            expression: `0 < ${podCount('Running')} < ${minPods} and ${podCount('Pending')} > 0`,
            forSeconds: MAX_NODE_START_SECONDS,
            summary: `{{ $value }} of ${minPods} pods run, and hold their nodes while the others are pending`,
          },
        ]),
    ...(gpuUtilization === undefined
      ? []
      : [
          {
            name: 'TrainingAcceleratorsIdle',
            rule: Rule.AVAILABILITY_PAUSE.id,
            expression: `${gpuUtilization} < 100 * ${THRESHOLD}`,
            threshold: 0.05,
            forSeconds: HALF_AN_HOUR,
            summary: `a GPU of {{ $labels.pod }} was less than ${THRESHOLD} busy for ${WAIT}`,
          },
        ]),
  ];
}

function failureAlerts({ name, namespaceName, components: [{ name: component, job: finish }] }: WorkloadPlan): Alert[] {
  const job = `${name}-${component}`,
    common = { rule: Rule.AVAILABILITY_PAUSE.id, forSeconds: 5 * MINUTE };
  const failed = { ...common, name: 'TrainingFailed', summary: 'the Job {{ $labels.job_name }} has failed' };
  if (!finish?.schedule) {
    return [{ ...failed, expression: failedJobsCondition(namespaceName, `${name}-(${component}(-0)?|wait)`) }];
  }
  const { expression, seconds } = missedScheduleCondition(
    namespaceName,
    job,
    finish.schedule,
    finish.activeDeadlineSeconds,
  );
  return [
    { ...failed, expression: failedCronJobCondition(namespaceName, job) },
    { ...common, name: 'TrainingScheduleMissed', expression, summary: `no start has succeeded in ${seconds} s` },
  ];
}

function panels(plan: WorkloadPlan, { gauge, podCount, gpuUtilization, aggregation }: JobQueries): PanelPlan[] {
  const legend = plan.components[0].sweep ? '{{pod}}' : plan.name;
  const panel = (
    kind: PanelKind,
    title: string,
    description: string,
    expression: string,
    unit = 'short',
    queryLegend = legend,
  ): PanelPlan => ({ kind, title, description, unit, queries: [{ expression, legend: queryLegend }] });
  const { STAT, TIME_SERIES } = PanelKind;
  return [
    panel(STAT, 'Running pods', 'The pods that hold their resources.', podCount('Running'), 'short', 'running'),
    panel(STAT, 'Pending pods', 'The pods that wait for a node or an image.', podCount('Pending'), 'short', 'pending'),
    panel(
      STAT,
      'Steps without a checkpoint',
      `The steps that a failure would repeat; ${describeLostNodeCost(plan)}.`,
      `max(${aggregation}(${gauge('step')}) - ${aggregation}(${gauge('checkpoint_step')}))`,
      'short',
      'steps',
    ),
    panel(TIME_SERIES, 'Loss', 'The loss that each pod reports.', gauge('loss'), 'short', '{{pod}}'),
    panel(
      TIME_SERIES,
      'Step',
      'The completed steps. After a failure, they continue from the last checkpoint.',
      `${aggregation}(${gauge('step')})`,
    ),
    panel(
      TIME_SERIES,
      'Steps per second',
      'The speed over five minutes.',
      `${aggregation}(clamp_min(deriv(${gauge('step')}[5m]), 0))`,
    ),
    ...(gpuUtilization === undefined
      ? []
      : [
          panel(
            TIME_SERIES,
            'GPU utilization',
            'The least busy GPU of each pod.',
            gpuUtilization,
            'percent',
            '{{pod}}',
          ),
        ]),
  ];
}
