import { ApiObject } from 'cdk8s';
import { checkVariableName, setNamedVariable } from './client-variables';
import { CaBundleOptions } from './grant-options';
import type * as k8s from '../../../core/manifests/k8s';
import { once } from '../../../core/manifests/once';
import { itemsOf } from '../../../core/manifests/value';
import { CaBundlePlan, SitePlan } from '../../../core/plan';
import { Platform } from '../../../core/platform/platform';
import { checkedImage } from '../../../core/props/image';
import { addBundleToPod, CA_BUNDLE_FILE } from '../../../render/builtin/ca-bundle';
import { hasDiskLimit, limited, withCpuLimit } from '../../../render/builtin/limits';
import { withoutIds } from '../../../render/builtin/pod-security';
import { Grantee, GranteeContainer } from '../../grantees/grantee';
import { Call } from '../../grantees/grantees';
import { changePodTemplates } from '../../grantees/pod-templates';

/** The user `nobody`. The files of the authorities are readable for all users. */
const USER = 65534;

interface Bundle {
  /** The Secrets with `ca.crt`, of earlier and later grants. */
  readonly authorities: Set<string>;
  /** The containers that mount the bundle. */
  readonly containers: Set<GranteeContainer>;
  /** The image that joins the files. Undefined until a grant asks for a bundle. */
  image?: string;
}

const bundleOf = once<Bundle, Grantee>(() => ({ authorities: new Set(), containers: new Set() }));

/** Records the authority of a grant, in case the workload gets a bundle. */
export function addAuthority(grantee: Grantee, secretName: string): void {
  const bundle = bundleOf(grantee);
  bundle.authorities.add(secretName);
  updatePlans(bundle);
}

/** Gives containers one file with the authorities of all grants of their workload. */
export function addCaBundle(
  call: Call,
  grantee: Grantee,
  containers: GranteeContainer[],
  options: CaBundleOptions,
  defaultImage: string,
): void {
  checkVariableName(call, 'caBundle.variable', options?.variable, "caBundle: { variable: 'NODE_EXTRA_CA_CERTS' }");
  const image =
    options.scriptImage === undefined
      ? defaultImage
      : checkedImage(call.path, 'caBundle.scriptImage', options.scriptImage);
  const bundle = bundleOf(grantee);
  if (bundle.image === undefined && grantee.object) addWhenWritten(grantee.object, bundle);
  bundle.image ??= image;
  for (const container of containers) {
    bundle.containers.add(container);
    setNamedVariable(call, container, options.variable, CA_BUNDLE_FILE);
  }
  updatePlans(bundle);
}

function planOf({ authorities, image }: Bundle): CaBundlePlan {
  return { secretNames: [...authorities].sort(), image: image! };
}

function updatePlans(bundle: Bundle): void {
  for (const container of bundle.containers) container.planCaBundle?.(planOf(bundle));
}

/** Adds the bundle to the pods of an object that has no plan. */
function addWhenWritten(object: ApiObject, bundle: Bundle): void {
  const site = Platform.of(object).toSite();
  const pullSecrets = site.pods?.imagePullSecrets ?? [];
  const security = withoutIds(site, {
    runAsNonRoot: true,
    runAsUser: USER,
    seccompProfile: { type: 'RuntimeDefault' },
  });
  changePodTemplates(object, ({ spec }) => {
    const names = [...bundle.containers].map(({ name }) => name);
    const readers = [...itemsOf(spec.initContainers), ...itemsOf(spec.containers)].filter(({ name }) =>
      names.includes(name),
    );
    if (readers.length === 0) return;
    addBundleToPod(spec, readers, planOf(bundle), security);
    limitJoiningContainer(site, spec);
    const missing = pullSecrets.filter(
      (name) => !itemsOf(spec.imagePullSecrets).some((secret) => secret.name === name),
    );
    if (missing.length > 0) {
      spec.imagePullSecrets = [...itemsOf(spec.imagePullSecrets), ...missing.map((name) => ({ name }))];
    }
  });
}

/** In a pod without a limit of ephemeral storage, that of the init container would become the limit of the whole pod. */
function limitJoiningContainer(site: SitePlan, { initContainers: [joining] = [], containers }: k8s.PodSpec): void {
  joining.resources = itemsOf(containers).some(hasDiskLimit)
    ? limited(site, joining.resources)
    : withCpuLimit(site, joining.resources);
}
