import { literal } from './command';
import { hasIndexes } from './indexes';
import { JOB_VARIABLE, needsJobName, withJobName } from './job-name';
import { POD_NAME, withOwnName } from './own-name';
import { needsIndex, toldNames, toldRanks } from './ranks';
import { runScriptVariables } from './run-script';
import { refuse } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import {
  ComponentLife,
  ComponentPlan,
  DoneWhen,
  PodFact,
  PodPlan,
  SecretVariablePlan,
  WorkloadPlan,
} from '../../core/plan';
import { withoutShadowed } from '../../core/platform/defaults';

/** Renders environment variables with plain values, sorted by name. An empty variable gets no value, because the API server drops it. */
export function environment(variables: Record<string, string> | undefined): k8s.EnvVar[] {
  return Object.entries(variables ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]): k8s.EnvVar => ({ name, value: literal(value) || undefined }));
}

export function secretVariable({ name, secretName, key }: SecretVariablePlan): k8s.EnvVar {
  return { name, valueFrom: { secretKeyRef: { key, name: secretName } } };
}

/** Renders the user's variables from Secrets. */
export function addedSecretVariables(pod: PodPlan | undefined): k8s.EnvVar[] {
  return (pod?.secretVariables ?? []).map(secretVariable);
}

/** Renders all of the user's variables, for containers in which the library sets none. */
export function addedVariables(pod: PodPlan | undefined): k8s.EnvVar[] {
  return [...environment(pod?.environment), ...addedSecretVariables(pod)];
}

/** Merges the user's variables with those of the system, which can't be overridden. */
export function mergedEnvironment(
  path: string,
  part: string,
  ours: Record<string, string> | undefined,
  users: Record<string, string> | undefined,
): k8s.EnvVar[] {
  for (const [name, value] of Object.entries({ ...ours, ...users })) {
    if (typeof value === 'string') continue;
    refuse({
      path,
      what: `environment variable ${name} of ${part}`,
      got: JSON.stringify(value) ?? 'nothing',
      expected: 'a text',
      change: `write ${name}: '${String(value ?? '')}'`,
    });
  }
  for (const name of Object.keys(users ?? {})) {
    if (ours?.[name] !== undefined && ours[name] !== users![name]) {
      refuse({
        path,
        what: `environment variable ${name} of ${part}`,
        got: `"${users![name]}"`,
        expected: `"${ours[name]}", which the system needs`,
        change: `remove ${name}`,
      });
    }
  }
  return environment({ ...ours, ...users });
}

/** The field with the pod's index, as the Job controller sets it. The controller would add this variable itself, but after all others. */
const INDEX: k8s.EnvVar = {
  name: 'JOB_COMPLETION_INDEX',
  valueFrom: {
    fieldRef: { apiVersion: 'v1', fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']" },
  },
};

const FIELDS: Record<PodFact, string> = {
  [PodFact.NAME]: 'metadata.name',
  [PodFact.ADDRESS]: 'status.podIP',
  [PodFact.JOB]: "metadata.labels['batch.kubernetes.io/job-name']",
};

/** Renders a variable with the value of a field of the pod. */
export function fieldVariable(name: string, fieldPath: string): k8s.EnvVar {
  return { name, valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath } } };
}

/** Returns all variables of a component's main container, sorted by name. Values can only refer to earlier variables, so index and name come first. */
export function containerEnvironment(path: string, plan: WorkloadPlan, component: ComponentPlan): k8s.EnvVar[] {
  const { name: part, secretVariables: ownSecrets = [] } = component;
  const told = toldRanks(plan, component);
  const indexed = Object.entries({ ...component.indexedEnvironment, ...told.indexed });
  if (indexed.length > 0 && !hasIndexes(component)) {
    refuse({
      path,
      what: `indexedEnvironment of ${part}`,
      got: `${indexed[0][0]} of a component without an index for each pod`,
      expected: `a component with the life ${ComponentLife.RUN_TO_COMPLETION} and the finish condition ${DoneWhen.ALL} or ${DoneWhen.FIRST}`,
      change: 'calculate the value in a script of the component',
    });
  }
  const ours = { ...component.environment, ...told.plain, ...runScriptVariables(plan, component) };
  const taken = [...Object.keys({ ...ours, ...component.podVariables }), ...ownSecrets.map(({ name }) => name)];
  const pod = withoutShadowed(plan.site, component.pod, taken);
  const secretVariables = [...ownSecrets, ...(pod?.secretVariables ?? [])];
  const named = [
    ...mergedEnvironment(path, part, ours, pod?.environment).map(({ name, value }): k8s.EnvVar => ({
      name,
      value: value && Object.hasOwn(ours, name) ? withJobName(component, withOwnName(component, ours[name])) : value,
    })),
    ...indexed.map(([name, value]): k8s.EnvVar => ({
      name,
      value: withJobName(component, value.split('{index}').map(literal).join(`$(${INDEX.name})`)),
    })),
    ...secretVariables.map(secretVariable),
    ...Object.entries(component.podVariables ?? {}).map(([name, fact]) => fieldVariable(name, FIELDS[fact])),
  ].sort((a, b) => (a.name < b.name ? -1 : 1));
  const job = needsJobName(component) ? [fieldVariable(JOB_VARIABLE, FIELDS[PodFact.JOB])] : [];
  const all = [
    ...(needsIndex(component) ? [INDEX] : []),
    ...(component.namePlaceholder ? [POD_NAME] : []),
    ...job,
    ...named,
  ];
  const names = [...all.map(({ name }) => name), ...toldNames(component).filter((name) => !told.indexed[name])];
  const twice = names.find((name, at) => names.indexOf(name) !== at);
  if (twice) {
    const what = `environment variable ${twice} of ${part}`;
    if (secretVariables.some(({ name }) => name === twice)) {
      refuse({
        path,
        what,
        problem: 'it is set twice, at least once from a Secret',
        change: `remove or rename a declaration of ${twice} in your program`,
      });
    }
    refuse({
      path,
      what,
      problem: 'the library already sets this variable in each pod',
      change: `remove ${twice} from environment`,
    });
  }
  return all;
}
