/*
 * Checks the pod templates against the level that their namespace enforces. The API server only warns of a template,
 * and refuses its pods later.
 * Source: https://kubernetes.io/docs/concepts/security/pod-security-standards/
 *
 * Sysctls, SELinux, procMount and a cluster-wide default level are not judged. Neither are the security contexts of
 * pods that operators create.
 */

import {
  objectReferences,
  PreflightCheck,
  PreflightFinding,
  formatDistinctNames,
  findingsOrPassed,
  unreadableFinding,
} from './finding';
import { initAndMainContainers } from './requirements';
import { labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps } from '../../core/manifests/value';

const ENFORCE_LABEL = 'pod-security.kubernetes.io/enforce';

const BASELINE_CAPABILITIES =
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  );
const RESTRICTED_VOLUMES =
  'configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret'.split(' ');

/**
 * A violation in words, and a test for it. `contexts` has the security context of each container, with the pod's values
 * as defaults.
 */
type Control = readonly [violation: string, isViolated: (pod: Fields, contexts: readonly Fields[]) => boolean];

function capabilities(context: Fields, change: 'add' | 'drop'): string[] {
  return [at(context, 'capabilities', change) ?? []].flat();
}

function addsCapabilitiesBeyond(allowed: readonly string[]): Control[1] {
  return (_, contexts) =>
    contexts.some((context) => capabilities(context, 'add').some((name) => !allowed.includes(name)));
}

const BASELINE_CONTROLS: readonly Control[] = [
  ['host namespaces', (pod) => Boolean(pod.hostNetwork || pod.hostPID || pod.hostIPC)],
  ['a privileged container', (_, contexts) => contexts.some(({ privileged }) => privileged)],
  ['added capabilities', addsCapabilitiesBeyond(BASELINE_CAPABILITIES)],
  ['a hostPath volume', (pod) => asMaps(pod.volumes).some(({ hostPath }) => hostPath)],
  [
    'a hostPort',
    (pod) => initAndMainContainers(pod).some(({ ports }) => asMaps(ports).some(({ hostPort }) => hostPort)),
  ],
  [
    'an Unconfined profile',
    (_, contexts) =>
      contexts.some((one) => [one.seccompProfile?.type, one.appArmorProfile?.type].includes('Unconfined')),
  ],
];

const RESTRICTED_CONTROLS: readonly Control[] = [
  ...BASELINE_CONTROLS,
  ['added capabilities', addsCapabilitiesBeyond(['NET_BIND_SERVICE'])],
  [
    'other volume types',
    (pod) =>
      asMaps(pod.volumes).some((one) =>
        Object.keys(one).some((key) => key !== 'name' && !RESTRICTED_VOLUMES.includes(key)),
      ),
  ],
  ['privilege escalation', (_, contexts) => contexts.some((one) => one.allowPrivilegeEscalation !== false)],
  [
    'a user that may be root',
    (_, contexts) => contexts.some((one) => one.runAsNonRoot !== true || one.runAsUser === 0),
  ],
  ['no seccomp profile', (_, contexts) => contexts.some(({ seccompProfile }) => seccompProfile?.type === undefined)],
  [
    'capabilities that are not dropped',
    (_, contexts) => contexts.some((one) => !capabilities(one, 'drop').includes('ALL')),
  ],
];

const CONTROLS_BY_LEVEL = new Map([
  ['baseline', BASELINE_CONTROLS],
  ['restricted', RESTRICTED_CONTROLS],
]);

function violationsOf(pod: Fields, controls: readonly Control[]): string[] {
  const contexts = initAndMainContainers(pod).map((container) => ({
    ...asMap(pod.securityContext),
    ...asMap(container.securityContext),
  }));
  return controls.filter(([, isViolated]) => isViolated(pod, contexts)).map(([violation]) => violation);
}

export const checkPodSecurity: PreflightCheck = ({ podSets, inventory }, facts) => {
  const enforced: string[] = [];
  const findings = [...new Set(podSets.map(({ namespace }) => namespace))].flatMap((namespace): PreflightFinding[] => {
    const { object } = facts.namespaces.get(namespace)!;
    if ('failure' in object) return [unreadableFinding(`the labels of the namespace ${namespace}`, object)];
    const declared = inventory.ofKind('Namespace').find((one) => objectNameOf(one).name === namespace);
    const level = labelOf(declared, ENFORCE_LABEL) ?? labelOf(object.value, ENFORCE_LABEL) ?? '';
    const controls = CONTROLS_BY_LEVEL.get(level);
    if (!controls) return [];
    enforced.push(`${level} in ${namespace}`);
    return podSets
      .filter((pods) => pods.namespace === namespace && pods.hasCompleteSpec)
      .flatMap(({ source, spec }): PreflightFinding[] => {
        const violations = violationsOf(spec, controls);
        if (violations.length === 0) return [];
        const text = `${namespace} enforces the level ${level}, which refuses pods with ${formatDistinctNames(violations)}`;
        const fix = 'call PodSecurity.restrict() for your own workloads, or lower the level of the namespace';
        return [{ outcome: 'failed', text, objects: objectReferences(source), fix }];
      });
  });
  return podSets.length === 0
    ? []
    : findingsOrPassed(findings, enforced.length > 0 ? formatDistinctNames(enforced) : 'no namespace has a level');
};
