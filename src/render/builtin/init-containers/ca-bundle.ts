import { copyFileContainer } from './borrowed-files';
import type * as k8s from '../../../core/manifests/k8s';
import { asItems } from '../../../core/manifests/value';
import { BorrowedFilePlan, CaBundlePlan } from '../../../core/plan';
import { containerSecurity } from '../pods/pod-security';

/*
 * A volume can't concatenate files, and a bundle that a Job writes into a Secret would miss a renewed CA. So an init
 * container concatenates the CA certificates in each new pod.
 */

const NAME = 'ca-bundle';
const FOLDER = '/etc/ca-bundle';
const SOURCES = 'ca-bundle-sources';

/** The usual key of a CA in a Secret, and the name of its file in the folders of clients. */
export const CA_KEY = 'ca.crt';

export const CA_BUNDLE_FILE = `${FOLDER}/${CA_KEY}`;

/** The public roots in the images of Alpine and Debian. */
const PUBLIC_ROOTS = '/etc/ssl/certs/ca-certificates.crt';

/** The public roots have about 220 KiB. */
export const MAX_CA_BYTES = 1024 * 1024;

/**
 * Returns the file `<folder>/ca.crt` with the public root certificates of an image. `name`: the name of its volume and
 * of its init container.
 */
export function publicRootsFile(name: string, folder: string, image: string): BorrowedFilePlan {
  return { name, image, source: PUBLIC_ROOTS, path: `${folder}/${CA_KEY}`, bytes: MAX_CA_BYTES };
}

function initResources(): k8s.ResourceRequirements {
  return { limits: { memory: '32Mi' }, requests: { cpu: '10m', memory: '32Mi' } };
}

/** Adds the init container of `publicRootsFile()` to a pod that has its volume, but no plan. */
export function addPublicRootsToPod(spec: k8s.PodSpec, roots: BorrowedFilePlan, security: k8s.SecurityContext): void {
  const initContainer: k8s.Container = {
    ...copyFileContainer({ memoryBytes: MAX_CA_BYTES }, roots),
    resources: initResources(),
    securityContext: { ...containerSecurity(), ...security },
  };
  spec.initContainers = [initContainer, ...asItems(spec.initContainers)];
}

/**
 * Changes the spec of a pod, so that some of its containers have the bundle.
 * @param security further fields of the init container's security context, for a pod that may not have them
 */
export function addCaBundleToPod(
  spec: k8s.PodSpec,
  readers: k8s.Container[],
  { secretNames, otherKeys = [], publicRoots, image }: CaBundlePlan,
  security: k8s.SecurityContext = {},
): void {
  const name = unusedName(NAME, [...asItems(spec.initContainers), ...asItems(spec.containers)]);
  const bundleVolume = unusedName(NAME, asItems(spec.volumes));
  const sourcesVolume = unusedName(SOURCES, asItems(spec.volumes));
  for (const container of readers) {
    container.volumeMounts = [
      ...asItems(container.volumeMounts),
      { mountPath: FOLDER, name: bundleVolume, readOnly: true },
    ];
  }
  const sources = [
    ...secretNames.map((secretName) => caProjection(secretName, CA_KEY, secretName)),
    ...otherKeys.map(({ secretName, key }) => caProjection(secretName, key, `${secretName}_${key}`)),
  ];
  const hasSources = sources.length > 0;
  const files = [...(hasSources ? [`/etc/${SOURCES}/*.crt`] : []), ...(publicRoots ? [PUBLIC_ROOTS] : [])];
  const initContainer: k8s.Container = {
    // unlike cat, awk ends a last line that has no line break
    command: ['bash', '-c', `awk 1 ${files.join(' ')} > ${CA_BUNDLE_FILE}`],
    image,
    name,
    resources: initResources(),
    securityContext: { ...containerSecurity(), ...security },
    volumeMounts: [
      { mountPath: FOLDER, name: bundleVolume },
      ...(hasSources ? [{ mountPath: `/etc/${SOURCES}`, name: sourcesVolume, readOnly: true }] : []),
    ],
  };
  spec.initContainers = [initContainer, ...asItems(spec.initContainers)];
  spec.volumes = [
    ...asItems(spec.volumes),
    { emptyDir: { medium: 'Memory', sizeLimit: '1Mi' }, name: bundleVolume },
    ...(hasSources ? [{ name: sourcesVolume, projected: { sources } }] : []),
  ];
}

function caProjection(secretName: string, key: string, fileName: string): k8s.VolumeProjection {
  return { secret: { items: [{ key, path: `${fileName}.crt` }], name: secretName } };
}

/** Returns the name, with a number if a container or volume of the pod already has it. */
function unusedName(wanted: string, others: { name: string }[]): string {
  let name = wanted;
  for (let number = 2; others.some((other) => other.name === name); number++) name = `${wanted}-${number}`;
  return name;
}

/** Returns the spec of a component's pods, in which the main container has the bundle, if there is one. */
export function withCaBundle(bundle: CaBundlePlan | undefined, spec: k8s.PodSpec): k8s.PodSpec {
  if (bundle) addCaBundleToPod(spec, asItems(spec.containers).slice(0, 1), bundle);
  return spec;
}
