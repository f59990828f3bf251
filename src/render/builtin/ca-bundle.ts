import { containerSecurity } from './pod-security';
import { Fields, mapsOf } from '../../core/manifests/value';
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
  spec: Fields,
  readers: Fields[],
  { secretNames, image }: CaBundlePlan,
  security: Fields = {},
): void {
  const name = freeName(NAME, [...mapsOf(spec.initContainers), ...mapsOf(spec.containers)]);
  const bundleVolume = freeName(NAME, mapsOf(spec.volumes));
  const sourcesVolume = freeName(SOURCES, mapsOf(spec.volumes));
  for (const container of readers) {
    container.volumeMounts = [
      ...mapsOf(container.volumeMounts),
      { mountPath: FOLDER, name: bundleVolume, readOnly: true },
    ];
  }
  const joining = {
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
  const sources = secretNames.map((secret) => ({
    secret: { items: [{ key: 'ca.crt', path: `${secret}.crt` }], name: secret },
  }));
  spec.initContainers = [joining, ...mapsOf(spec.initContainers)];
  spec.volumes = [
    ...mapsOf(spec.volumes),
    { emptyDir: { medium: 'Memory', sizeLimit: '1Mi' }, name: bundleVolume },
    { name: sourcesVolume, projected: { sources } },
  ];
}

/** Returns the name, with a number if a container or volume of the pod already has it. */
function freeName(wanted: string, others: Fields[]): string {
  let name = wanted;
  for (let number = 2; others.some((other) => other.name === name); number++) name = `${wanted}-${number}`;
  return name;
}

/** Returns the spec of a component's pods, in which the main container has the bundle, if there is one. */
export function withCaBundle(bundle: CaBundlePlan | undefined, spec: Fields): Fields {
  if (bundle) addBundleToPod(spec, mapsOf(spec.containers).slice(0, 1), bundle);
  return spec;
}
