import { isMountPath } from './mount-path';
import { isObjectName, isSecretKey } from './object-name';
import { checkPodSpecFields } from './pod-spec';
import { hasToken } from './tokens';
import { formatValue } from './values';
import { reachedNames } from './variable-references';
import { Problem, refuse } from '../guarantees/message';
import { Fields } from '../manifests/value';
import { NodeSelectorRequirement, PodMount, PodOptions, Toleration } from '../plan';
import { orNone, withoutUndefined } from '../plan/absent';

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set */
const LABEL_KEY =
  /^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;
const LABEL_VALUE = /^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$/;
const TAINT_EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

/** Returns a function that throws the error for an invalid value of a construct's prop. */
function checker(path: string) {
  return (what: string, got: unknown, isValid: boolean, expected: string): void => {
    if (!isValid) refuse({ path, what, got: `'${got}'`, expected, change: 'use a valid value' });
  };
}

function checkKey(path: string, what: string, key: string): void {
  const expected = 'a key: an optional domain and a slash, then up to 63 letters, digits, and -_. between them';
  checker(path)(what, key, LABEL_KEY.test(key), expected);
}

/** @throws if a key or a value is not valid */
export function checkLabels(path: string, what: string, labels: Record<string, string>): void {
  for (const [key, value] of Object.entries(labels)) {
    checkKey(path, what, key);
    const isValid = LABEL_VALUE.test(String(value)) || hasToken(value);
    checker(path)(`${what}['${key}']`, value, isValid, 'up to 63 letters, digits, and -_. between them');
  }
}

/** The values that each operator of a node affinity takes. */
const REQUIREMENT_VALUES = [
  { operators: ['In', 'NotIn'], fit: (values: string[]) => values.length > 0 },
  { operators: ['Exists', 'DoesNotExist'], fit: (values: string[]) => values.length === 0 },
  { operators: ['Gt', 'Lt'], fit: (values: string[]) => values.length === 1 && /^\d+$/.test(values[0]) },
];

function checkNodeAffinity(path: string, requirements: NodeSelectorRequirement[] = []): void {
  const what = 'pods.nodeAffinity';
  for (const requirement of requirements) {
    const { key, operator, values = [] } = requirement;
    const rule = REQUIREMENT_VALUES.find(({ operators }) => operators.includes(operator));
    if (!rule?.fit(values)) {
      refuse({
        path,
        what,
        got: formatValue(requirement),
        expected:
          'a list of conditions on a key: In or NotIn with values, Exists or DoesNotExist without, or Gt or Lt with one number as text',
        change: "write pods: { nodeAffinity: [{ key: 'pool', operator: 'In', values: ['data'] }] }",
      });
    }
    checkKey(path, what, key);
    for (const value of values) checkLabels(path, what, { [key]: value });
  }
}

/** @throws if an effect is not valid */
export function checkTolerations(path: string, what: string, tolerations: Toleration[]): void {
  for (const { effect } of tolerations) {
    const isValid = effect === undefined || TAINT_EFFECTS.includes(effect);
    checker(path)(what, effect, isValid, `one of ${TAINT_EFFECTS.join(', ')}, or no effect for all of them`);
  }
}

/**
 * Checks the user's additions to pods as the API server would. Custom resources of operators accept any values, and
 * then no pods are created.
 */
export function checkPodsProp(path: string, pods: PodOptions | undefined): PodOptions | undefined {
  const check = checker(path);
  const {
    labels = {},
    annotations = {},
    nodeSelector = {},
    environment = {},
    tolerations = [],
    imagePullSecrets = [],
    priorityClass,
  } = pods ?? {};
  checkLabels(path, 'pods.labels', labels);
  checkLabels(path, 'pods.nodeSelector', nodeSelector);
  for (const key of Object.keys(annotations)) checkKey(path, 'pods.annotations', key);
  for (const name of Object.keys(environment)) {
    check('pods.environment', name, name !== '' && !name.includes('='), 'the name of a variable, without =');
  }
  checkNoCircularReference(path, environment);
  checkTolerations(path, 'pods.tolerations', tolerations);
  for (const [what, name] of [
    ...imagePullSecrets.map((secret) => ['pods.imagePullSecrets', secret] as const),
    ...(priorityClass === undefined ? [] : [['pods.priorityClass', priorityClass] as const]),
  ]) {
    check(what, name, isObjectName(name), 'the name of an object: lower case letters, digits, hyphens and dots');
  }
  checkPodReferences(path, pods);
  return pods;
}

/** Refuses a variable such as `PATH: '/app:$(PATH)'`, whose reference would stay text. */
function checkNoCircularReference(path: string, environment: Record<string, string>): void {
  const name = Object.keys(environment).find((each) => reachedNames([environment[each]], environment).has(each));
  if (name === undefined) return;
  refuse({
    path,
    what: `pods.environment.${name}`,
    problem: `it refers to itself, but Kubernetes doesn't read the variables of the image`,
    change: `write the whole value, or $$(${name}) for that text`,
  });
}

const SECRET_VARIABLE_EXAMPLE = "pods: { secretVariables: [{ name: 'TOKEN', secretName: 'login', key: 'token' }] }";
const MOUNT_EXAMPLE = "pods: { mounts: [{ path: '/mnt/settings', configMapName: 'settings' }] }";

const isName = (name: string) => isObjectName(name) || hasToken(name);
const isKey = (key: string) => isSecretKey(key) && !/^\.\.|^\.$/.test(key);

/** Checks the variables, files, volumes and containers, the node affinity, and the identity. */
export function checkPodReferences(path: string, pods: PodOptions | undefined): void {
  checkPodSpecFields(path, pods ?? {});
  checkNodeAffinity(path, pods?.nodeAffinity);
  const { secretVariables = [], mounts = [] } = pods ?? {};
  for (const variable of secretVariables) {
    if (/^[^=]+$/.test(variable.name) && isName(variable.secretName) && isKey(variable.key)) {
      continue;
    }
    const expected = 'a list with the names of a variable, of a Secret and of its key';
    refuse({
      path,
      what: 'pods.secretVariables',
      got: formatValue(variable),
      expected,
      change: `write ${SECRET_VARIABLE_EXAMPLE}`,
    });
  }
  for (const mount of mounts) {
    const expected = findUnmetMountRequirement(mount);
    if (expected !== undefined) {
      refuse({
        path,
        what: 'pods.mounts',
        got: formatValue(mount),
        expected,
        change: `write ${MOUNT_EXAMPLE}`,
      });
    }
  }
  for (const [what, names] of [
    ['pods.secretVariables', variableNames(pods)],
    ['pods.mounts', mounts.map((mount) => mount.path)],
  ] as const) {
    const duplicate = names.find((name, index) => names.indexOf(name) !== index);
    if (duplicate !== undefined) {
      refuse({ path, what, problem: `pods declares ${duplicate} twice`, change: 'remove one of them' });
    }
  }
}

/** Returns the requirement that a mount violates, if any. */
function findUnmetMountRequirement(mount: PodMount): string | undefined {
  if (!isMountPath(mount.path)) {
    return 'a list of mounts, each with an absolute path without a final slash';
  }
  const sources = [mount.secretName, mount.configMapName].filter((name) => name !== undefined);
  if (sources.length !== 1 || !isName(sources[0]!)) {
    return 'the name of an object in either secretName or configMapName';
  }
  const { keys } = mount;
  if (keys !== undefined && !(keys.length > 0 && keys.every(isKey))) {
    return 'one or more keys of letters, digits and -_., or no keys for all of them';
  }
  return undefined;
}

/** Returns the names of all variables, plain or from Secrets. */
export function variableNames(pods: PodOptions | undefined): string[] {
  return [...Object.keys(pods?.environment ?? {}), ...(pods?.secretVariables ?? []).map(({ name }) => name)];
}

/**
 * Merges additions to pods. The specific ones win for each key of a map, each variable, each mounted folder and each
 * named item.
 */
export function mergePodOptions(general: PodOptions, specific: PodOptions = {}): PodOptions {
  const names = variableNames(specific);
  const paths = (specific.mounts ?? []).map(({ path }) => path);
  const inherited = Object.entries(general.environment ?? {}).filter(([name]) => !names.includes(name));
  return {
    labels: { ...general.labels, ...specific.labels },
    annotations: { ...general.annotations, ...specific.annotations },
    ...mergeNodeSelection(general, specific),
    environment: { ...Object.fromEntries(inherited), ...specific.environment },
    secretVariables: [
      ...(general.secretVariables ?? []).filter(({ name }) => !names.includes(name)),
      ...(specific.secretVariables ?? []),
    ],
    mounts: [...(general.mounts ?? []).filter(({ path }) => !paths.includes(path)), ...(specific.mounts ?? [])],
    tolerations: [...(general.tolerations ?? []), ...(specific.tolerations ?? [])],
    imagePullSecrets: [...new Set([...(general.imagePullSecrets ?? []), ...(specific.imagePullSecrets ?? [])])],
    sidecars: [...(general.sidecars ?? []), ...(specific.sidecars ?? [])],
    priorityClass: specific.priorityClass ?? general.priorityClass,
    ...withoutUndefined({
      addedInitContainers: mergeListsByKey('name', general.addedInitContainers, specific.addedInitContainers),
      addedVolumes: mergeListsByKey('name', general.addedVolumes, specific.addedVolumes),
      addedVolumeMounts: mergeListsByKey('mountPath', general.addedVolumeMounts, specific.addedVolumeMounts),
      pullImages: specific.pullImages ?? general.pullImages,
      existingServiceAccount: specific.existingServiceAccount ?? general.existingServiceAccount,
      cloudIdentity: specific.cloudIdentity ?? general.cloudIdentity,
    }),
  };
}

/** Merges node selectors and node affinities. For each label, the specific conditions replace the general ones. */
function mergeNodeSelection(general: PodOptions, { nodeSelector = {}, nodeAffinity = [] }: PodOptions): PodOptions {
  const isInAffinity = (label: string) => nodeAffinity.some(({ key }) => key === label);
  const labels = Object.entries(general.nodeSelector ?? {}).filter(([key]) => !isInAffinity(key));
  const requirements = (general.nodeAffinity ?? []).filter(({ key }) => !isInAffinity(key) && !(key in nodeSelector));
  return withoutUndefined({
    nodeSelector: { ...Object.fromEntries(labels), ...nodeSelector },
    nodeAffinity: orNone([...requirements, ...nodeAffinity]),
  });
}

function mergeListsByKey(key: string, general: Fields[] = [], specific: Fields[] = []): Fields[] | undefined {
  const inherited = general.filter((item) => !specific.some((other) => other[key] === item[key]));
  return orNone([...inherited, ...specific]);
}

/** Returns the additions without the containers and volumes that are meant for the main pods of a workload. */
export function withoutAddedContainers(pods: PodOptions = {}): PodOptions {
  const { sidecars: _, addedInitContainers: __, addedVolumes: ___, addedVolumeMounts: ____, ...rest } = pods;
  return rest;
}

/** Returns the options for an exporter in its own pod, without those for the containers of the servers. */
export function exporterPodOptions(pods: PodOptions): PodOptions {
  const { mounts: _, environment: __, secretVariables: ___, ...rest } = withoutAddedContainers(pods);
  return rest;
}

/** The fields that only the main pods of a workload get, and not its tasks. */
export const MAIN_POD_FIELDS = ['sidecars', 'addedInitContainers', 'addedVolumes', 'addedVolumeMounts'] as const;

/** The fields that choose the identity of the pods. */
export const IDENTITY_FIELDS = ['existingServiceAccount', 'cloudIdentity'] as const;

/** @throws if one of these fields is set, and is not an empty list */
export function refusePodFields(
  path: string,
  pods: PodOptions | undefined,
  fields: readonly (keyof PodOptions)[],
  reason: Pick<Problem, 'problem' | 'change'>,
): void {
  const field = fields.find((name) => Object.keys(pods?.[name] ?? {}).length > 0);
  if (field !== undefined) refuse({ path, what: `pods.${field}`, ...reason });
}
