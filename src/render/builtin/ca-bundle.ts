import { containerSecurity } from './pod-security';
import type * as k8s from '../../core/manifests/k8s';
import { itemsOf } from '../../core/manifests/value';
import { CaBundlePlan } from '../../core/plan';

/*
 * A volume can't join files, and a Secret that a Job joins would miss a renewed authority. So an init container joins them in each new pod.
 */

const NAME = 'ca-bundle';
const FOLDER = '/etc/ca-bundle';
const SOURCES = 'ca-bundle-sources';

export const CA_BUNDLE_FILE = `${FOLDER}/ca.crt`;

/**
 * Changes the spec of a pod, so that some of its containers have the bundle.
 * @param security further fields of the init container's security context, for a pod that may not have them
 */
export function addBundleToPod(
  spec: k8s.PodSpec,
  readers: k8s.Container[],
  { secretNames, image }: CaBundlePlan,
  security: k8s.SecurityContext = {},
): void {
  const name = freeName(NAME, [...itemsOf(spec.initContainers), ...itemsOf(spec.containers)]);
  const bundleVolume = freeName(NAME, itemsOf(spec.volumes));
  const sourcesVolume = freeName(SOURCES, itemsOf(spec.volumes));
  for (const container of readers) {
    container.volumeMounts = [
      ...itemsOf(container.volumeMounts),
      { mountPath: FOLDER, name: bundleVolume, readOnly: true },
    ];
  }
  const joining: k8s.Container = {
    // unlike cat, awk ends a last line that has no line break
    command: ['bash', '-c', `awk 1 /etc/${SOURCES}/*.crt > ${CA_BUNDLE_FILE}`],
    image,
    name,
    resources: { limits: { memory: '32Mi' }, requests: { cpu: '10m', memory: '32Mi' } },
    securityContext: { ...containerSecurity(), ...security },
    volumeMounts: [
      { mountPath: FOLDER, name: bundleVolume },
      { mountPath: `/etc/${SOURCES}`, name: sourcesVolume, readOnly: true },
    ],
  };
  const sources = secretNames.map((secret): k8s.VolumeProjection => ({
    secret: { items: [{ key: 'ca.crt', path: `${secret}.crt` }], name: secret },
  }));
  spec.initContainers = [joining, ...itemsOf(spec.initContainers)];
  spec.volumes = [
    ...itemsOf(spec.volumes),
    { emptyDir: { medium: 'Memory', sizeLimit: '1Mi' }, name: bundleVolume },
    { name: sourcesVolume, projected: { sources } },
  ];
}

/** Returns the name, with a number if a container or volume of the pod already has it. */
function freeName(wanted: string, others: { name: string }[]): string {
  let name = wanted;
  for (let number = 2; others.some((other) => other.name === name); number++) name = `${wanted}-${number}`;
  return name;
}

/** Returns the spec of a component's pods, in which the main container has the bundle, if there is one. */
export function withCaBundle(bundle: CaBundlePlan | undefined, spec: k8s.PodSpec): k8s.PodSpec {
  if (bundle) addBundleToPod(spec, itemsOf(spec.containers).slice(0, 1), bundle);
  return spec;
}
