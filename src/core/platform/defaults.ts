import { PlatformOptions } from './options';
import { refuse } from '../guarantees/message';
import { PodPlan, SitePlan } from '../plan';
import { checkedReplacements, registryOf } from '../props/image';
import {
  checkedPods,
  checkReferences,
  IDENTITY_FIELDS,
  mergedPods,
  refusePodFields,
  variableNames,
} from '../props/pod';

/* The values that a platform gives to all constructs below it. */

/** The props of a construct for which its platform has defaults. */
export interface Inherited {
  readonly pods?: PodPlan;
  readonly imageRegistry?: string;
}

/** Validates the defaults in the options of a platform. */
export function checkedDefaults(
  path: string,
  { pods, imageRegistry, images }: PlatformOptions,
): Pick<SitePlan, 'pods' | 'imageRegistry' | 'images'> {
  if (pods?.sidecars?.length) {
    refuse({
      path,
      what: 'pods.sidecars',
      problem: 'a sidecar in all pods would keep Jobs from ending',
      change: 'move it to the pods of each construct that needs it',
    });
  }
  refusePodFields(path, pods, ['addedInitContainers', 'addedVolumes', 'addedVolumeMounts', ...IDENTITY_FIELDS], {
    problem: 'it would also apply to pods that do not support it, such as those of operators',
    change: 'move it to the pods of each construct that needs it',
  });
  return {
    ...(pods !== undefined && { pods: checkedPods(path, pods) }),
    ...(imageRegistry !== undefined && { imageRegistry: registryOf(path, imageRegistry) }),
    ...(images !== undefined && { images: checkedReplacements(path, images) }),
  };
}

/** Returns the props of a construct with the defaults of its platform. @throws if its variables from Secrets or its mounts are not valid */
export function withDefaults<Props extends Inherited>(path: string, site: SitePlan, props: Props): Props {
  checkReferences(path, props.pods);
  if (site.pods === undefined && site.imageRegistry === undefined) return props;
  return {
    ...props,
    pods: site.pods === undefined ? props.pods : mergedPods(site.pods, props.pods),
    imageRegistry: props.imageRegistry ?? site.imageRegistry,
  };
}

/** Returns the additions without those variables of the platform that the library or another prop sets too. `taken`: the names of the latter. */
export function withoutShadowed(
  { pods: defaults }: SitePlan,
  pod: PodPlan | undefined,
  taken: string[],
): PodPlan | undefined {
  if (defaults === undefined || pod === undefined) return pod;
  const plain = Object.entries(pod.environment ?? {}).filter(
    ([name, value]) => !(taken.includes(name) && defaults.environment?.[name] === value),
  );
  const names = [...taken, ...plain.map(([name]) => name)];
  const secretVariables = pod.secretVariables?.filter(
    (variable) => !(names.includes(variable.name) && includes(defaults.secretVariables, variable)),
  );
  return { ...pod, environment: Object.fromEntries(plain), secretVariables };
}

/**
 * Returns the variables and files for pods that only support a workload, such as a pooler: those that the platform declares, with the values of the
 * construct. The construct's other variables are meant for its servers.
 */
export function forHelpers({ pods: defaults }: SitePlan, pod: PodPlan | undefined): PodPlan {
  const names = variableNames(defaults);
  return {
    environment: Object.fromEntries(Object.entries(pod?.environment ?? {}).filter(([name]) => names.includes(name))),
    secretVariables: pod?.secretVariables?.filter(({ name }) => names.includes(name)),
    mounts: pod?.mounts?.filter(({ path }) => defaults?.mounts?.some((mount) => mount.path === path)),
  };
}

/** Whether a list of the platform contains an equal entry. */
export function includes<Entry>(defaults: Entry[] | undefined, entry: Entry): boolean {
  return (defaults ?? []).some((one) => JSON.stringify(one) === JSON.stringify(entry));
}
