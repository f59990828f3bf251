import { strimziScrapeAnnotations } from './metrics';
import { poolSelector, replicationAddress } from './names';
import { refuse } from '../../../../core/guarantees/message';
import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, PodOptions, SitePlan, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { refusePodFields } from '../../../../core/props/pod';
import { volumeTypes } from '../../../../core/props/pod-spec';
import { RESERVED_LABELS } from '../../../../render/builtin/names';
import { addedVariables } from '../../../../render/builtin/pods/environment';
import { withNodeSelector } from '../../../../render/builtin/pods/node-affinity';
import { affinity, topologySpread } from '../../../../render/builtin/pods/placement';
import { checkNoPullPolicy, podSpecAdditions } from '../../../../render/builtin/pods/pod-additions';
import { withoutAssignedIds } from '../../../../render/builtin/pods/pod-security';
import {
  addedMounts,
  addedVolumes,
  checkMountLimit,
  MountLimit,
  withSupportedMounts,
} from '../../../../render/builtin/volumes/pod-mounts';
import { withStartChecks } from '../../server/start-checks';
import { MEMBER_FUNCTIONS } from '../identity';

/** Strimzi's templates have some of the fields of a pod and of a container. */
type PodTemplate = { metadata?: k8s.ObjectMeta } & Pick<
  k8s.PodSpec,
  | 'affinity'
  | 'imagePullSecrets'
  | 'priorityClassName'
  | 'securityContext'
  | 'terminationGracePeriodSeconds'
  | 'tolerations'
  | 'topologySpreadConstraints'
  | 'volumes'
>;
type ContainerTemplate = Pick<k8s.Container, 'env' | 'securityContext' | 'volumeMounts'>;

/**
 * The security context for the pod security level `restricted`. Strimzi only sets it if its operator is configured to.
 */
const RESTRICTED_SECURITY_CONTEXT: k8s.SecurityContext = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  runAsNonRoot: true,
  seccompProfile: { type: 'RuntimeDefault' },
};

/** The operator rejects other paths: ALLOWED_MOUNT_PATH in its TemplateUtils.java. */
const MOUNT_LIMIT: MountLimit = {
  allows: ({ path }) => path.startsWith('/mnt/'),
  problem: 'Strimzi mounts files only below /mnt',
  allowedProps: ({ path }) => `path: '/mnt${path}'`,
};

/** The sources in AdditionalVolume.java. The API server would drop others. */
const VOLUME_TYPES = ['configMap', 'csi', 'emptyDir', 'image', 'persistentVolumeClaim', 'secret'];

/**
 * Checks the user's volumes, init containers, pull policy and ServiceAccount. It may warn, so it is called once for a
 * construct.
 */
export function checkPodOptions(path: string, site: SitePlan, pod: PodOptions | undefined): void {
  checkMountLimit(path, site, pod, MOUNT_LIMIT);
  refusePodFields(path, pod, ['addedInitContainers'], {
    problem: 'Strimzi does not support additional containers',
    change: 'remove them, or use built-in objects',
  });
  refusePodFields(path, pod, ['existingServiceAccount'], {
    problem: 'Strimzi creates the ServiceAccount of its pods',
    change: 'write cloudIdentity instead, or use built-in objects',
  });
  checkNoPullPolicy(path, site, pod, {
    problem: 'Strimzi has one pull policy for the pods of all its clusters',
    change: "remove it, and set the operator's variable STRIMZI_IMAGE_PULL_POLICY",
  });
  const unsupportedType = pod?.addedVolumes?.flatMap(volumeTypes).find((one) => !VOLUME_TYPES.includes(one));
  if (unsupportedType !== undefined) {
    refuse({
      path,
      what: 'pods.addedVolumes',
      got: unsupportedType,
      expected: `a source that Strimzi supports: ${VOLUME_TYPES.join(', ')}`,
      change: 'use one of these, or built-in objects',
    });
  }
  const refusedMount = pod?.addedVolumeMounts?.find(({ mountPath }) => !MOUNT_LIMIT.allows({ path: mountPath }));
  if (refusedMount) {
    const change = `write mountPath: '/mnt${refusedMount.mountPath}'`;
    refuse({ path, what: 'pods.addedVolumeMounts', problem: MOUNT_LIMIT.problem, change });
  }
}

/** Returns the template of a container with the user's variables and files. */
export function containerTemplate(pod: PodOptions | undefined): ContainerTemplate {
  return {
    env: orNone(addedVariables(pod)),
    securityContext: RESTRICTED_SECURITY_CONTEXT,
    volumeMounts: orNone(addedMounts(withSupportedMounts(pod, MOUNT_LIMIT))),
  };
}

/**
 * Returns the pod template of a pool. It contains the placement, which Strimzi does not define itself. `scales`:
 * whether the number of nodes may change.
 */
export function nodePoolTemplate(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  scales: boolean,
): { pod: PodTemplate; kafkaContainer: ContainerTemplate; initContainer: ContainerTemplate } {
  const { termination } = component;
  const pod = withStartChecks(path, plan, component, replicationAddress(plan), MEMBER_FUNCTIONS);
  checkPodAdditions(path, component);
  const labels = poolSelector(plan, component.name);
  return {
    pod: {
      ...podTemplateAdditions(pod, affinity(plan, component, labels), strimziScrapeAnnotations(plan)),
      securityContext: volumeOwnership(plan.site, component),
      terminationGracePeriodSeconds: termination?.gracePeriodSeconds,
      topologySpreadConstraints: topologySpread(plan, component, labels)?.map((constraint) =>
        scales ? withFixedMaxSkew(plan, constraint) : constraint,
      ),
    },
    kafkaContainer: containerTemplate(pod),
    initContainer: { securityContext: RESTRICTED_SECURITY_CONTEXT },
  };
}

/**
 * Returns the security context with which the kubelet doesn't visit all files at each start. It replaces Strimzi's own,
 * so it repeats that `fsGroup`: BaselinePodSecurityProvider.java.
 */
function volumeOwnership(site: SitePlan, { volumes = [] }: ComponentPlan): k8s.PodSecurityContext | undefined {
  if (!volumes.some(({ persistent }) => persistent)) return undefined;
  return withoutAssignedIds(site, { fsGroup: 0, fsGroupChangePolicy: 'OnRootMismatch' });
}

/** Refuses the user's sidecars, which Strimzi does not support, and labels that Strimzi sets itself. */
export function checkPodAdditions(path: string, component: ComponentPlan): void {
  const { pod } = component;
  if (pod?.sidecars?.length) {
    refuse({
      path,
      what: 'pods.sidecars',
      got: `${pod.sidecars.length} for ${component.name}`,
      expected: 'none, because Strimzi does not support additional containers',
      change: 'remove them, or use built-in objects',
    });
  }
  const reservedLabel = Object.keys(pod?.labels ?? {}).find(
    (key) => key.startsWith('strimzi.io/') || RESERVED_LABELS.includes(key),
  );
  if (reservedLabel !== undefined) {
    refuse({
      path,
      what: 'pods.labels',
      got: reservedLabel,
      expected: 'no labels that Strimzi sets itself, because it rejects clusters with labels of strimzi.io',
      change: 'use another key',
    });
  }
}

/**
 * A topology constraint over zones that does not depend on the number of brokers. Built-in objects limit the pods in a
 * zone by `maxSkew`, so the limit changes with the number. Strimzi restarts brokers for a changed template before it
 * drains removed brokers. With the new, lower limit, a restarted broker would find no place in its zone, and the drain
 * would never start.
 */
function withFixedMaxSkew(
  { site }: WorkloadPlan,
  constraint: k8s.TopologySpreadConstraint,
): k8s.TopologySpreadConstraint {
  if (constraint.topologyKey !== site.zoneLabel || site.zones.length === 0) return constraint;
  return { ...constraint, maxSkew: 1, minDomains: constraint.minDomains && site.zones.length };
}

/**
 * Returns the user's additions in the form of Strimzi's templates, merged with the library's annotations.
 * `fullAffinity`: the affinity of a component, which includes the user's.
 */
export function podTemplateAdditions(
  pod: PodOptions | undefined,
  fullAffinity?: k8s.Affinity,
  annotations: Record<string, string> = {},
): PodTemplate {
  const { nodeSelector, ...additions } = podSpecAdditions(pod);
  const metadata = { annotations: orNone({ ...pod?.annotations, ...annotations }), labels: orNone(pod?.labels) };
  return {
    ...additions,
    affinity: withNodeSelector(fullAffinity ?? additions.affinity, nodeSelector),
    metadata: metadata.annotations || metadata.labels ? metadata : undefined,
    volumes: orNone(addedVolumes(withSupportedMounts(pod, MOUNT_LIMIT))),
  };
}
