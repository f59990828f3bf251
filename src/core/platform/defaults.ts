import { PlatformOptions } from './options';
import { refuse } from '../guarantees/message';
import { PodOptions, SitePlan } from '../plan';
import { checkImageReplacements, checkImageRegistry } from '../props/image';
import {
  checkPodsProp,
  checkPodReferences,
  IDENTITY_FIELDS,
  mergePodOptions,
  refusePodFields,
  variableNames,
} from '../props/pod';

/* The values that a platform gives to all constructs below it. */

/** The props of a construct for which its platform has defaults. */
export interface InheritedProps {
  readonly pods?: PodOptions;
  readonly imageRegistry?: string;
}

/** Validates the defaults in the options of a platform. */
export function resolvePlatformDefaults(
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
    ...(pods !== undefined && { pods: checkPodsProp(path, pods) }),
    ...(imageRegistry !== undefined && { imageRegistry: checkImageRegistry(path, imageRegistry) }),
    ...(images !== undefined && { images: checkImageReplacements(path, images) }),
  };
}

/**
 * Returns the props of a construct with the defaults of its platform.
 * @throws if the construct's variables from Secrets or its mounts are not valid
 */
export function withPlatformDefaults<Props extends InheritedProps>(path: string, site: SitePlan, props: Props): Props {
  checkPodReferences(path, props.pods);
  if (site.pods === undefined && site.imageRegistry === undefined) return props;
  return {
    ...props,
    pods: site.pods === undefined ? props.pods : mergePodOptions(site.pods, props.pods),
    imageRegistry: props.imageRegistry ?? site.imageRegistry,
  };
}

/**
 * Returns the pod options without the platform's default variables that are overridden. `takenNames` are the variables
 * that the library or another prop sets.
 */
export function withoutShadowedVariables(
  { pods: defaults }: SitePlan,
  pod: PodOptions | undefined,
  takenNames: string[],
): PodOptions | undefined {
  if (defaults === undefined || pod === undefined) return pod;
  const plain = Object.entries(pod.environment ?? {}).filter(
    ([name, value]) => !(takenNames.includes(name) && defaults.environment?.[name] === value),
  );
  const names = [...takenNames, ...plain.map(([name]) => name)];
  const secretVariables = pod.secretVariables?.filter(
    (variable) => !(names.includes(variable.name) && isPlatformDefault(defaults.secretVariables, variable)),
  );
  return { ...pod, environment: Object.fromEntries(plain), secretVariables };
}

/**
 * Returns the variables and files for pods that only support a workload, such as a pooler: those that the platform
 * declares, with the values of the construct. The construct's other variables are meant for its servers.
 */
export function helperPodOptions({ pods: defaults }: SitePlan, pod: PodOptions | undefined): PodOptions {
  const names = variableNames(defaults);
  return {
    environment: Object.fromEntries(Object.entries(pod?.environment ?? {}).filter(([name]) => names.includes(name))),
    secretVariables: pod?.secretVariables?.filter(({ name }) => names.includes(name)),
    mounts: pod?.mounts?.filter(({ path }) => defaults?.mounts?.some((mount) => mount.path === path)),
  };
}

/** Whether a list of the platform contains an equal entry. */
export function isPlatformDefault<Entry>(defaults: Entry[] | undefined, entry: Entry): boolean {
  return (defaults ?? []).some((one) => JSON.stringify(one) === JSON.stringify(entry));
}
