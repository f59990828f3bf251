import { lateReferenceVariables, userTextRenderer } from './late-references';
import { POD_NAME_ENV_VAR, withPodNameReference } from './pod-name';
import { escapeDollars, escapeExceptReferences, inReferenceOrder } from './variable-expansion';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, PodField, PodOptions, SecretVariable, VariablePlan, WorkloadPlan } from '../../../core/plan';
import { withoutShadowedVariables } from '../../../core/platform/defaults';
import { referencedNames } from '../../../core/props/variable-references';
import { hasIndexes } from '../jobs/indexes';
import { JOB_NAME_VARIABLE, needsJobName, withJobNameReference } from '../jobs/job-name';
import { needsIndex, rankVariableNames, rankVariables } from '../jobs/ranks';
import { runScriptVariables } from '../jobs/run-script';

/**
 * Renders environment variables with plain values, sorted by name. An empty variable gets no value, because the API
 * server drops it.
 */
export function envVars(
  variables: Record<string, string> | undefined,
  render: (value: string, name: string) => string = escapeDollars,
): k8s.EnvVar[] {
  return Object.entries(variables ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]): k8s.EnvVar => ({ name, value: render(value, name) || undefined }));
}

export function secretVariable({ name, secretName, key }: SecretVariable): k8s.EnvVar {
  return { name, valueFrom: { secretKeyRef: { key, name: secretName } } };
}

/** Renders variables with references or sources, sorted by name. */
export function plannedVariables(variables: VariablePlan[] = []): k8s.EnvVar[] {
  return variables
    .map(({ name, value = '', valueFrom }): k8s.EnvVar => ({
      name,
      value: escapeExceptReferences(value) || undefined,
      valueFrom,
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Renders all of the user's variables, for containers in which the library sets none. */
export function addedVariables(pod: PodOptions | undefined): k8s.EnvVar[] {
  const secretVariables = (pod?.secretVariables ?? []).map(secretVariable);
  return inReferenceOrder([...envVars(pod?.environment, escapeExceptReferences), ...secretVariables]);
}

/** Renders the variables of the system, which can't be overridden, and those of the user. */
export function mergeEnvVars(
  path: string,
  part: string,
  systemVariables: Record<string, string> = {},
  pod: PodOptions | undefined,
  systemSecrets: SecretVariable[] = [],
): k8s.EnvVar[] {
  checkVariables(path, part, systemVariables, pod?.environment);
  return inReferenceOrder([
    ...envVars({ ...systemVariables, ...pod?.environment }, (value, name) =>
      Object.hasOwn(systemVariables, name) ? escapeDollars(value) : escapeExceptReferences(value),
    ),
    ...[...systemSecrets, ...(pod?.secretVariables ?? [])].map(secretVariable),
  ]);
}

function checkVariables(
  path: string,
  part: string,
  systemVariables: Record<string, string>,
  userVariables: Record<string, string> | undefined,
): void {
  for (const name of Object.keys(userVariables ?? {})) {
    if (systemVariables[name] !== undefined && systemVariables[name] !== userVariables![name]) {
      refuse({
        path,
        what: `environment variable ${name} of ${part}`,
        got: `"${userVariables![name]}"`,
        expected: `"${systemVariables[name]}", which the system needs`,
        change: `remove ${name}`,
      });
    }
  }
}

/**
 * The variable with the pod's index. The Job controller would add it itself, but after all others, which then could not
 * refer to it.
 */
const INDEX_ENV_VAR: k8s.EnvVar = {
  name: 'JOB_COMPLETION_INDEX',
  valueFrom: {
    fieldRef: { apiVersion: 'v1', fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']" },
  },
};

const POD_FIELD_PATHS: Record<PodField, string> = {
  [PodField.NAME]: 'metadata.name',
  [PodField.IP]: 'status.podIP',
  [PodField.JOB_NAME]: "metadata.labels['batch.kubernetes.io/job-name']",
};

/** Renders a variable with the value of a field of the pod. */
export function fieldVariable(name: string, fieldPath: string): k8s.EnvVar {
  return { name, valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath } } };
}

/**
 * Returns all variables of a component's main container: index and name, then the others by name, but each before those
 * that refer to it.
 */
export function containerEnvironment(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.EnvVar[] {
  const { name: part, secretVariables: systemSecrets = [] } = component;
  const rankEnvironment = rankVariables(plan, component);
  const indexed = Object.entries({ ...component.indexedEnvironment, ...rankEnvironment.indexed });
  const systemVariables = {
    ...component.environment,
    ...rankEnvironment.plain,
    ...runScriptVariables(plan, component),
    ...lateReferenceVariables(component),
  };
  const reservedNames = [
    ...Object.keys({ ...systemVariables, ...component.fieldRefs }),
    ...[...systemSecrets, ...(component.variables ?? [])].map(({ name }) => name),
  ];
  const pod = withoutShadowedVariables(plan.site, component.pod, reservedNames);
  const secretVariables = [...systemSecrets, ...(pod?.secretVariables ?? [])];
  checkVariables(path, part, systemVariables, pod?.environment);
  const renderUserText = userTextRenderer(component);
  const sortedVariables = [
    ...envVars({ ...systemVariables, ...pod?.environment }, (value, name) =>
      Object.hasOwn(systemVariables, name)
        ? withJobNameReference(component, withPodNameReference(component, value))
        : renderUserText(value),
    ),
    ...indexed.map(([name, value]): k8s.EnvVar => ({
      name,
      value: withJobNameReference(
        component,
        value.split('{index}').map(escapeDollars).join(`$(${INDEX_ENV_VAR.name})`),
      ),
    })),
    ...secretVariables.map(secretVariable),
    ...plannedVariables(component.variables),
    ...Object.entries(component.fieldRefs ?? {}).map(([name, fact]) => fieldVariable(name, POD_FIELD_PATHS[fact])),
  ].sort((a, b) => (a.name < b.name ? -1 : 1));
  const jobNameVariables = needsJobName(component)
    ? [fieldVariable(JOB_NAME_VARIABLE, POD_FIELD_PATHS[PodField.JOB_NAME])]
    : [];
  const refersToIndex =
    hasIndexes(component) && referencedNames(...Object.values(pod?.environment ?? {})).includes(INDEX_ENV_VAR.name);
  const variables = [
    ...(needsIndex(component) || refersToIndex ? [INDEX_ENV_VAR] : []),
    ...(component.namePlaceholder ? [POD_NAME_ENV_VAR] : []),
    ...jobNameVariables,
    ...sortedVariables,
  ];
  const names = [
    ...variables.map(({ name }) => name),
    ...rankVariableNames(component).filter((name) => !rankEnvironment.indexed[name]),
  ];
  const duplicate = names.find((name, at) => names.indexOf(name) !== at);
  if (duplicate) {
    const what = `environment variable ${duplicate} of ${part}`;
    if (secretVariables.some(({ name }) => name === duplicate)) {
      refuse({
        path,
        what,
        problem: 'it is set twice, at least once from a Secret',
        change: `remove or rename a declaration of ${duplicate} in your program`,
      });
    }
    refuse({
      path,
      what,
      problem: 'the library already sets this variable in each pod',
      change: `remove ${duplicate} from environment`,
    });
  }
  return inReferenceOrder(variables);
}
