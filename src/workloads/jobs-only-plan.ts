import { Construct } from 'constructs';
import { replaceImage } from '../core/manifests/image-fields';
import { Failure, PodOptions, WorkloadPlan } from '../core/plan';
import { resolveSite } from '../core/platform/construct-site';
import { InheritedProps, withPlatformDefaults } from '../core/platform/defaults';
import { Platform } from '../core/platform/platform';
import { requireChartNamespace } from '../core/props/construct';
import { checkImage, checkImageRegistry } from '../core/props/image';
import { imageName, IMAGES } from '../core/props/known-images';
import { checkPodsProp, IDENTITY_FIELDS, MAIN_POD_FIELDS, refusePodFields } from '../core/props/pod';
import { withResolvedTokens } from '../core/props/resolve-tokens';

export type JobsOnlyPlan = WorkloadPlan & { readonly scriptImage: string };

/** Checks the props of a construct that has tasks but no members, and returns its plan without those tasks. */
export function resolveJobsOnlyPlan(
  construct: Construct,
  { name, system }: Pick<WorkloadPlan, 'name' | 'system'>,
  props: InheritedProps & { readonly platform?: Platform; readonly scriptImage?: string },
): { readonly plan: JobsOnlyPlan; readonly pods?: PodOptions; readonly imageRegistry?: string } {
  const { path } = construct.node;
  const namespaceName = requireChartNamespace(construct);
  const site = resolveSite(construct, props.platform);
  props.platform?.applyTo(construct);
  const inherited = withPlatformDefaults(path, site, props);
  refusePodFields(path, inherited.pods, IDENTITY_FIELDS, {
    problem: 'each Job has a ServiceAccount with its own permissions',
    change: 'remove it',
  });
  refusePodFields(path, props.pods, MAIN_POD_FIELDS, {
    problem: 'it applies to the pods of servers, and this construct has only Jobs',
    change: 'remove it',
  });
  const imageRegistry = checkImageRegistry(path, inherited.imageRegistry);
  const plan = {
    name,
    namespaceName,
    system,
    version: 'unknown',
    // no guarantees, because the rules have no members to check
    guarantees: { survives: Failure.NONE, keepsAcknowledgedWrites: false, servesDuringMaintenance: false },
    site: withResolvedTokens(construct, site),
    scriptImage:
      props.scriptImage === undefined
        ? replaceImage(site.images ?? {}, imageName(IMAGES.bash, imageRegistry))
        : checkImage(path, 'scriptImage', props.scriptImage),
    components: [],
    groups: [],
    pdbs: [],
    endpoints: [],
    certificates: [],
    tasks: [],
    acceptedRisks: [],
    conflicts: [],
  };
  return { plan, pods: checkPodsProp(path, inherited.pods), imageRegistry };
}
