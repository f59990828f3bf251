import { isDnsLabel, isObjectName } from './object-name';
import { hasToken } from './tokens';
import { formatValue } from './values';
import { refuse } from '../guarantees/message';
import { Fields, isMap } from '../manifests/value';
import { PodOptions } from '../plan';

/* The fields of `pods` that users write as in a Kubernetes pod spec. */

/** A list of maps in the format of Kubernetes. */
interface ListFormat {
  readonly field: 'addedInitContainers' | 'addedVolumes' | 'addedVolumeMounts';
  /** The field that must be unique in the list. */
  readonly uniqueKey: string;
  readonly isValid: (item: Fields) => boolean;
  readonly expected: string;
  readonly example: string;
  /** Another field that the example needs. */
  readonly exampleAlsoNeeds?: string;
}

const NAME_REQUIREMENT = 'a name of up to 63 lower case letters, digits and hyphens';
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];

const isName = (name: unknown) => typeof name === 'string' && isDnsLabel(name);
const isText = (text: unknown) => typeof text === 'string' && text !== '';

const LIST_FORMATS: ListFormat[] = [
  {
    field: 'addedInitContainers',
    uniqueKey: 'name',
    isValid: ({ name, image }) => isName(name) && isText(image),
    expected: `a list of containers, each with ${NAME_REQUIREMENT}, and an image`,
    example: "{ name: 'sql-proxy', image: 'registry.example.com/sql-proxy:2', restartPolicy: 'Always' }",
  },
  {
    field: 'addedVolumes',
    uniqueKey: 'name',
    isValid: (volume) =>
      isName(volume.name) && volumeTypes(volume).length === 1 && isMap(volume[volumeTypes(volume)[0]]),
    expected: `a list of volumes, each with ${NAME_REQUIREMENT}, and one source`,
    example: "{ name: 'scratch', emptyDir: {} }",
  },
  {
    field: 'addedVolumeMounts',
    uniqueKey: 'mountPath',
    isValid: ({ name, mountPath }) => isName(name) && isText(mountPath) && mountPath.startsWith('/'),
    expected: 'a list of mounts, each with the name of a volume and an absolute mountPath',
    example: "{ name: 'scratch', mountPath: '/mnt/scratch' }",
    exampleAlsoNeeds: "addedVolumes: [{ name: 'scratch', emptyDir: {} }]",
  },
];

/** Returns the sources of a volume, such as `csi`. A valid volume has one. */
export function volumeTypes(volume: object): string[] {
  return Object.entries(volume)
    .filter(([field, value]) => field !== 'name' && value !== undefined)
    .map(([field]) => field);
}

/** Checks the added containers and volumes, the pull policy and the identity. */
export function checkPodSpecFields(path: string, pods: PodOptions): void {
  for (const format of LIST_FORMATS) checkList(path, pods[format.field] ?? [], format);
  checkPullPolicy(path, pods);
  checkIdentity(path, pods);
}

function checkList(path: string, list: Fields[], format: ListFormat): void {
  const { field, uniqueKey, isValid, expected, example, exampleAlsoNeeds } = format;
  const what = `pods.${field}`;
  const change = `write ${field}: [${example}]${exampleAlsoNeeds ? `, ${exampleAlsoNeeds}` : ''}`;
  const keys = new Set<string>();
  for (const item of list) {
    if (!isMap(item) || !isValid(item)) refuse({ path, what, got: formatValue(item), expected, change });
    if (keys.has(item[uniqueKey])) {
      refuse({ path, what, problem: `pods declares ${item[uniqueKey]} twice`, change: 'remove one of them' });
    }
    keys.add(item[uniqueKey]);
  }
}

function checkPullPolicy(path: string, { pullImages }: PodOptions): void {
  if (pullImages === undefined || PULL_POLICIES.includes(pullImages)) return;
  const normalize = (text: string) => text.replace(/[-_ ]/g, '').toLowerCase();
  const suggestion =
    PULL_POLICIES.find((policy) => normalize(policy) === normalize(String(pullImages))) ?? PULL_POLICIES[0];
  refuse({
    path,
    what: 'pods.pullImages',
    got: formatValue(pullImages),
    expected: `one of ${PULL_POLICIES.join(', ')}`,
    change: `write pullImages: '${suggestion}'`,
  });
}

function checkIdentity(path: string, { existingServiceAccount: account, cloudIdentity }: PodOptions): void {
  if (account !== undefined && !(isObjectName(account) || hasToken(account))) {
    refuse({
      path,
      what: 'pods.existingServiceAccount',
      got: formatValue(account),
      expected: 'the name of a ServiceAccount: lower case letters, digits, hyphens and dots',
      change: 'write the name, or the property name of its construct',
    });
  }
  if (cloudIdentity === undefined) return;
  const annotations = isMap(cloudIdentity?.annotations) ? Object.values(cloudIdentity.annotations) : [];
  if (annotations.length === 0 || !annotations.every(isText)) {
    refuse({
      path,
      what: 'pods.cloudIdentity',
      got: formatValue(cloudIdentity),
      expected: 'the annotations of a ServiceAccount',
      change:
        "write cloudIdentity: { annotations: { 'eks.amazonaws.com/role-arn': '...' } }, with the key of your cloud",
    });
  }
  if (account !== undefined) {
    refuse({
      path,
      what: 'pods.cloudIdentity',
      problem: `the library does not write the ServiceAccount ${account}, so it can't annotate it`,
      change: 'remove cloudIdentity and annotate the ServiceAccount yourself, or remove existingServiceAccount',
    });
  }
}

/** Whether a container of the user is declared as a native sidecar. */
export function isNativeSidecar(container: Fields | undefined): boolean {
  return container?.restartPolicy === 'Always';
}

/** Returns the additions with the native sidecars among the init containers, where Kubernetes expects them. */
export function withNativeSidecars(pods: PodOptions): PodOptions {
  const { sidecars = [], addedInitContainers = [] } = pods;
  if (!sidecars.some(isNativeSidecar)) return pods;
  return {
    ...pods,
    sidecars: sidecars.filter((sidecar) => !isNativeSidecar(sidecar)),
    // init containers may need a proxy
    addedInitContainers: [...sidecars.filter(isNativeSidecar), ...addedInitContainers],
  };
}
