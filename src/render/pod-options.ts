import { refuse, warn } from '../core/guarantees/message';
import { refuseUnlessAccepted } from '../core/guarantees/named-violations';
import { Rule } from '../core/guarantees/rule';
import type * as k8s from '../core/manifests/k8s';
import { ComponentPlan, CloudIdentity, PodOptions, SitePlan, WorkloadPlan } from '../core/plan';
import { affinityPermits, findSelectedValues } from '../core/plan/node-labels';
import { AZURE_CLIENT_ID, AZURE_POD_LABELS } from '../core/platform/azure-identity';
import { describeVersionGap, hasKubernetes, MINOR_WITH_NATIVE_SIDECARS } from '../core/platform/kubernetes-version';
import { isBelowFolder } from '../core/props/mount-path';
import { isNativeSidecar } from '../core/props/pod-spec';

/*
 * The options of `pods` that depend on the platform or on the rest of a component. They apply to built-in objects and
 * to operators.
 */

/** Returns the plan with the user's cloud identity. @throws if the pods would be invalid */
export function withPodOptions(path: string, plan: WorkloadPlan): WorkloadPlan {
  const components = plan.components.map((component) => {
    const { pod } = component;
    if (pod === undefined) return component;
    checkPodOnSite(path, plan.site, pod);
    checkDataIsNotHidden(path, component);
    warnOfStoreIdentity(path, component);
    if (pod.cloudIdentity === undefined) return component;
    warnOfOtherCloud(path, plan.site, pod.cloudIdentity);
    return { ...component, identity: mergeIdentities(path, pod.cloudIdentity, component.identity) };
  });
  return { ...plan, components };
}

/**
 * Checks the additions to one kind of pods, after those of all sources were merged. @throws if the pods would be
 * invalid
 */
export function checkPodOnSite(path: string, site: SitePlan, pod: PodOptions): void {
  checkSidecarsAreRegular(path, pod);
  checkSomeNodeMatches(path, site, pod);
  const native = pod.addedInitContainers?.find(isNativeSidecar);
  if (native && !hasKubernetes(site, MINOR_WITH_NATIVE_SIDECARS)) {
    refuse({
      path,
      what: `native sidecar ${native.name}`,
      expected: `1.${MINOR_WITH_NATIVE_SIDECARS} or later`,
      ...describeVersionGap(site.kubernetesMinor),
    });
  }
  const volumes = (pod.addedVolumes ?? []).map(({ name }) => name);
  const mount = pod.addedVolumeMounts?.find(({ name }) => !volumes.includes(name));
  if (mount) {
    refuse({
      path,
      what: 'pods.addedVolumeMounts',
      got: `the volume ${mount.name}`,
      expected: `one of addedVolumes: ${volumes.join(', ') || 'there are none'}`,
      change: `correct the name, or write addedVolumes: [{ name: '${mount.name}', emptyDir: {} }] with the source that you need`,
    });
  }
}

function checkSidecarsAreRegular(path: string, pod: PodOptions): void {
  const sidecar = pod.sidecars?.find(isNativeSidecar);
  if (!sidecar) return;
  const problem = `${sidecar.name} has restartPolicy: 'Always', but here it is a regular container, which keeps a Job from ending`;
  refuse({ path, what: 'pods.sidecars', problem, change: 'move it to pods.addedInitContainers' });
}

function checkDataIsNotHidden(path: string, { volumes = [], pod }: ComponentPlan): void {
  const mounts: k8s.VolumeMount[] = pod?.addedVolumeMounts ?? [];
  for (const volume of volumes.filter(({ persistent }) => persistent)) {
    for (const { name, mountPath } of mounts.filter((mount) => isBelowFolder(mount.mountPath, volume.path))) {
      refuseUnlessAccepted(Rule.DATA_INTEGRITY, `mount ${mountPath}`, {
        path,
        what: 'pods.addedVolumeMounts',
        problem: `${mountPath} hides that folder of the persistent volume, so data in it may be lost`,
        change: `mount ${name} outside of ${volume.path}`,
      });
    }
  }
}

function warnOfStoreIdentity(path: string, { identity, pod }: ComponentPlan): void {
  if (pod?.existingServiceAccount === undefined || identity?.annotations === undefined) return;
  const annotations = Object.entries(identity.annotations).map((annotation) => annotation.join('='));
  warn('identity/account-not-annotated', {
    path,
    what: 'pods.existingServiceAccount',
    problem: `the library can't give the identity of the stores to the ServiceAccount ${pod.existingServiceAccount}`,
    change: `annotate it with ${annotations.join(' ')}, or remove existingServiceAccount`,
  });
}

function warnOfOtherCloud(path: string, site: SitePlan, { annotations = {} }: CloudIdentity): void {
  const platformKeys = site.identityAnnotations ?? [];
  if (platformKeys.length === 0 || platformKeys.some((key) => key in annotations)) return;
  warn('identity/other-cloud', {
    path,
    what: 'pods.cloudIdentity',
    problem: `${site.platform} gives no identity for ${Object.keys(annotations).join(', ')}`,
    change: `write the annotation ${platformKeys.join(' or ')}`,
  });
}

function mergeIdentities(path: string, declared: CloudIdentity, storeIdentity: CloudIdentity = {}): CloudIdentity {
  const annotations = { ...storeIdentity.annotations, ...declared.annotations };
  for (const [key, value] of Object.entries(storeIdentity.annotations ?? {})) {
    if (annotations[key] === value) continue;
    refuse({
      path,
      what: 'pods.cloudIdentity',
      problem: `it is ${annotations[key]}, but the same pods access a store as ${value}`,
      change: 'write the same identity in both, and give it access to the stores',
    });
  }
  return {
    annotations,
    podLabels: {
      ...(AZURE_CLIENT_ID in annotations && AZURE_POD_LABELS),
      ...storeIdentity.podLabels,
      ...declared.podLabels,
    },
  };
}

/** Refuses a node affinity that contradicts itself, the node selector, or all zones of the platform. */
function checkSomeNodeMatches(path: string, { zones, zoneLabel }: SitePlan, pod: PodOptions): void {
  for (const { key } of pod.nodeAffinity ?? []) {
    const reject = (reason: string) =>
      refuse({
        path,
        what: 'pods.nodeAffinity',
        problem: `${reason}, so the pods would stay Pending`,
        change: `remove ${key} from pods.nodeAffinity`,
      });
    if (findSelectedValues(pod, key)?.length === 0) reject(`it excludes each value of ${key} that the pods select`);
    if (key === zoneLabel && zones.length > 0 && !zones.some((zone) => affinityPermits(pod, key, zone))) {
      reject(`it permits none of the platform's zones (${zones.join(', ')})`);
    }
  }
}
