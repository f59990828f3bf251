import { ApiObject } from 'cdk8s';
import { checkVariableName, setNamedVariable } from './client-variables';
import { ClientSecrets } from './credentials';
import { CaBundleOptions } from './grant-options';
import type * as k8s from '../../../core/manifests/k8s';
import { memoize } from '../../../core/manifests/lookups';
import { asItems } from '../../../core/manifests/value';
import { BorrowedFilePlan, CaBundlePlan, SecretKeyPlan, SitePlan } from '../../../core/plan';
import { Platform } from '../../../core/platform/platform';
import { checkImage } from '../../../core/props/image';
import {
  addCaBundleToPod,
  addPublicRootsToPod,
  CA_BUNDLE_FILE,
  CA_KEY,
} from '../../../render/builtin/init-containers/ca-bundle';
import { hasDiskLimit, withContainerLimits, withCpuLimit } from '../../../render/builtin/pods/limits';
import { withoutAssignedIds, NOBODY_UID } from '../../../render/builtin/pods/pod-security';
import { Grantee, GranteeContainer } from '../../grantees/grantee';
import { CallSite } from '../../grantees/grantees';
import { changePodTemplates } from '../../grantees/pod-templates';

interface Bundle {
  /** The CA certificates of all grants of the workload, by `<Secret>/<key>`. */
  readonly authorities: Map<string, SecretKeyPlan>;
  publicRoots?: boolean;
  /** The containers that mount the bundle. */
  readonly containers: Set<GranteeContainer>;
  /** The image that joins the files. Undefined until a grant asks for a bundle. */
  image?: string;
}

const bundleOf = memoize<Bundle, Grantee>(() => ({ authorities: new Map(), containers: new Set() }));

/** For each workload, the names of the init containers that copy the public roots. */
const rootsContainersOf = memoize<Set<string>, Grantee>(() => new Set());

/** Records the CA of a grant, in case the workload gets a bundle. */
export function recordGrantCa(grantee: Grantee, secrets: ClientSecrets): void {
  const bundle = bundleOf(grantee);
  const { trustSecretName: secretName, trustKey: key = CA_KEY, rootsImage } = secrets;
  if (rootsImage !== undefined) bundle.publicRoots = true;
  if (secretName !== undefined) bundle.authorities.set(`${secretName}/${key}`, { secretName, key });
  updatePlans(bundle);
}

/** Adds the init container that fills a volume with the public roots. A job of this library has it in its plan. */
export function addPublicRootsContainer(grantee: Grantee, roots: BorrowedFilePlan): void {
  const added = rootsContainersOf(grantee);
  if (grantee.object === undefined || added.has(roots.name)) return;
  added.add(roots.name);
  addInitContainer(grantee.object, (spec, security) => {
    const mountsRoots = asItems(spec.volumes).some(({ name }) => name === roots.name);
    if (mountsRoots) addPublicRootsToPod(spec, roots, security);
    return mountsRoots;
  });
}

/** Gives containers one file with the CA certificates of all grants of their workload. */
export function addCaBundle(
  call: CallSite,
  grantee: Grantee,
  containers: GranteeContainer[],
  options: CaBundleOptions,
  defaultImage: string,
): void {
  checkVariableName(call, 'caBundle.variable', options?.variable, "caBundle: { variable: 'NODE_EXTRA_CA_CERTS' }");
  const image =
    options.scriptImage === undefined
      ? defaultImage
      : checkImage(call.path, 'caBundle.scriptImage', options.scriptImage);
  const bundle = bundleOf(grantee);
  if (bundle.image === undefined && grantee.object) addBundleAtSynthesis(grantee.object, bundle);
  bundle.image ??= image;
  bundle.publicRoots ||= options.publicRoots;
  for (const container of containers) {
    bundle.containers.add(container);
    setNamedVariable(call, container, options.variable, CA_BUNDLE_FILE);
  }
  updatePlans(bundle);
}

/**
 * Returns the plan of a workload's CA bundle. A workload whose servers have no TLS gets the public roots, because
 * runtimes refuse an empty file.
 */
function caBundlePlan({ authorities, publicRoots, image }: Bundle): CaBundlePlan {
  const caKeys = [...authorities.keys()].sort().map((id) => authorities.get(id)!);
  const secretNames = caKeys.filter(({ key }) => key === CA_KEY).map(({ secretName }) => secretName);
  const otherKeys = caKeys.filter(({ key }) => key !== CA_KEY);
  return {
    secretNames: secretNames.sort(),
    ...(otherKeys.length > 0 && { otherKeys }),
    ...((publicRoots || caKeys.length === 0) && { publicRoots: true }),
    image: image!,
  };
}

function updatePlans(bundle: Bundle): void {
  for (const container of bundle.containers) container.planCaBundle?.(caBundlePlan(bundle));
}

/** Adds the bundle to the pods of an object that has no plan. */
function addBundleAtSynthesis(object: ApiObject, bundle: Bundle): void {
  addInitContainer(object, (spec, security) => {
    const names = [...bundle.containers].map(({ name }) => name);
    const readers = [...asItems(spec.initContainers), ...asItems(spec.containers)].filter(({ name }) =>
      names.includes(name),
    );
    if (readers.length > 0) addCaBundleToPod(spec, readers, caBundlePlan(bundle), security);
    return readers.length > 0;
  });
}

/**
 * Gives an added init container the limits and pull secrets of the platform. `add` puts it first, and returns whether
 * this pod needs it.
 */
function addInitContainer(object: ApiObject, add: (spec: k8s.PodSpec, security: k8s.SecurityContext) => boolean): void {
  const site = Platform.of(object)._toSite();
  const pullSecrets = site.pods?.imagePullSecrets ?? [];
  const security = withoutAssignedIds(site, {
    runAsNonRoot: true,
    runAsUser: NOBODY_UID,
    seccompProfile: { type: 'RuntimeDefault' },
  });
  changePodTemplates(object, ({ spec }) => {
    if (!add(spec, security)) return;
    limitAddedInitContainer(site, spec);
    const missing = pullSecrets.filter(
      (name) => !asItems(spec.imagePullSecrets).some((secret) => secret.name === name),
    );
    if (missing.length > 0) {
      spec.imagePullSecrets = [...asItems(spec.imagePullSecrets), ...missing.map((name) => ({ name }))];
    }
  });
}

/**
 * Gives the first init container the limits of the platform. It gets a limit of ephemeral storage only if a main
 * container has one, because its limit would otherwise become that of the whole pod.
 */
function limitAddedInitContainer(site: SitePlan, { initContainers: [added] = [], containers }: k8s.PodSpec): void {
  added.resources = asItems(containers).some(hasDiskLimit)
    ? withContainerLimits(site, added.resources)
    : withCpuLimit(site, added.resources);
}
