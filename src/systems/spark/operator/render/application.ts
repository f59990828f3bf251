import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, JobPlan, PodField, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { effectiveCpuLimitMillis } from '../../../../core/platform/limits';
import { MIB } from '../../../../core/props/bytes';
import { scrapeAnnotations } from '../../../../render/builtin/monitoring/pod-monitor';
import { selectorLabels, serviceAccountName } from '../../../../render/builtin/names';
import { fieldVariable } from '../../../../render/builtin/pods/environment';
import { launchedPodTemplate } from '../../../../render/builtin/pods/launched-pods';
import { escapeExceptReferences, inReferenceOrder } from '../../../../render/builtin/pods/variable-expansion';
import { cpuQuantity } from '../../../../render/builtin/quantity';
import { CLIENT_MODE_VARIABLES, clusterModeCommand } from '../../start';

/*
 * The spec of a SparkApplication: api/v1beta2/sparkapplication_types.go and
 * internal/controller/sparkapplication/submission.go at the tag v2.5.2. The pods are described by templates, which
 * Spark reads, and not by the fields that the operator's webhook applies, except `memoryLimit`.
 */

type Fields = Record<string, unknown>;

/** The fields of a SparkApplication that queues depend on. */
export interface ApplicationSpec extends Fields {
  readonly driver: Fields;
  readonly executor: Fields & { readonly instances?: number };
  readonly dynamicAllocation?: { readonly minExecutors: number } & Fields;
}

/** Settings that are fields of the resource, because the operator and the queues read them there. */
const SETTINGS_WITH_FIELDS =
  /^spark\.((driver|executor)\.(cores|instances|memory|memoryOverhead)|kubernetes\.executor\.(request|limit)\.cores|dynamicAllocation\.(enabled|m..Executors|shuffleTracking\.enabled))$/;
/** The label with the name of the SparkApplication, which differs for each run of a schedule. */
const RUN_FIELD = "metadata.labels['sparkoperator.k8s.io/app-name']";
/** The pause before the first new submission. The operator multiplies it by the number of submissions. */
const RETRY_SECONDS = 10;
/**
 * The pause for a stream. It is short, because a stream is submitted again without a limit, and only a change resets
 * the number of submissions.
 */
const STREAM_RETRY_SECONDS = 1;

/** Returns the spec of a SparkApplication, or the template of a scheduled one. */
export function applicationSpec(
  path: string,
  plan: WorkloadPlan,
  driver: ComponentPlan,
  executor: ComponentPlan,
): ApplicationSpec {
  const { settings = {}, program, image, job } = driver;
  const numericSetting = (key: string) =>
    settings[`spark.${key}`] === undefined ? undefined : Number(settings[`spark.${key}`]);
  const minExecutors = numericSetting('dynamicAllocation.minExecutors');
  return {
    // they become arguments of the driver's container
    arguments: orNone(program!.arguments.map(escapeExceptReferences)),
    driver: sparkPodSpec(path, plan, driver, settings),
    dynamicAllocation:
      minExecutors === undefined
        ? undefined
        : {
            enabled: true,
            maxExecutors: numericSetting('dynamicAllocation.maxExecutors'),
            minExecutors,
            shuffleTrackingEnabled: true,
          },
    executor: { ...sparkPodSpec(path, plan, executor, settings), instances: numericSetting('executor.instances') },
    image,
    mainApplicationFile: program!.archive,
    mainClass: program!.entry,
    mode: 'cluster',
    restartPolicy: restartPolicy(job),
    sparkConf: Object.fromEntries(Object.entries(settings).filter(([key]) => !SETTINGS_WITH_FIELDS.test(key))),
    sparkVersion: plan.version,
    type: program!.entry === undefined ? 'Python' : 'Scala',
  };
}

/** Returns the field `restartPolicy`. A stream has no `job`, and also starts again if its program returns. */
function restartPolicy(finish?: JobPlan): Fields {
  const seconds = finish ? RETRY_SECONDS : STREAM_RETRY_SECONDS;
  const pauses = { onFailureRetryInterval: seconds, onSubmissionFailureRetryInterval: seconds };
  if (!finish) return { ...pauses, type: 'Always' };
  const { backoffLimit } = finish;
  return backoffLimit
    ? { ...pauses, onFailureRetries: backoffLimit, onSubmissionFailureRetries: backoffLimit, type: 'OnFailure' }
    : { type: 'Never' };
}

/** Returns the spec of the driver or the executors. */
function sparkPodSpec(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  settings: Record<string, string>,
): Fields {
  const {
    name,
    resources: { cpuMillis = 1000, memoryBytes, memoryRequestBytes },
  } = component;
  const cpuLimitMillis = effectiveCpuLimitMillis(plan.site, component.resources);
  const cores = Number(settings[`spark.${name}.cores`] ?? 1);
  return {
    coreLimit: cpuLimitMillis === undefined ? undefined : cpuQuantity(cpuLimitMillis),
    coreRequest: cpuQuantity(cpuMillis),
    cores,
    // The operator copies the labels of the resource to the pods, and GitOps tools may change those. These replace
    // them, so network policies still match.
    labels: selectorLabels(plan, name),
    memory: settings[`spark.${name}.memory`],
    // Spark sets the limit to the request, and only the operator's webhook can raise it.
    memoryLimit: memoryRequestBytes === undefined ? undefined : `${Math.floor(memoryBytes / MIB)}m`,
    memoryOverhead: settings[`spark.${name}.memoryOverhead`],
    serviceAccount: serviceAccountName(plan, name),
    template: sparkPodTemplate(path, plan, component),
  };
}

/**
 * Returns the pod template. The operator finds Spark's container by its name. Of the library's scripts, the driver only
 * keeps the checks and the clean-up: the operator makes the SparkApplication a second owner of the executors, so
 * Kubernetes does not delete them with their driver.
 */
function sparkPodTemplate(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.PodTemplateSpec {
  const environment = Object.fromEntries(
    Object.entries(component.environment ?? {}).filter(([name]) => !CLIENT_MODE_VARIABLES.includes(name)),
  );
  const command = clusterModeCommand(environment);
  const pod = {
    ...component.pod,
    annotations: { ...scrapeAnnotations(plan, component), ...component.pod?.annotations },
  };
  const { metadata, spec } = launchedPodTemplate(path, plan, {
    ...component,
    environment,
    pod,
    command,
    userWords: 0,
    fieldRefs: undefined,
  });
  const [main, ...sidecars] = spec.containers;
  const runVariables = Object.entries(component.fieldRefs ?? {})
    .filter(([, fact]) => fact === PodField.JOB_NAME)
    .map(([name]) => fieldVariable(name, RUN_FIELD));
  return {
    metadata,
    spec: {
      ...spec,
      containers: [
        {
          ...main,
          env: inReferenceOrder([...(main.env ?? []), ...runVariables]),
          name: `spark-kubernetes-${component.name}`,
        },
        ...sidecars,
      ],
    },
  };
}
