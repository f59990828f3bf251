import { ApiObject, App, Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { isGrantableWorkload } from './grantees';
import { isPlusWorkload } from './plus-grantee';
import { changePodTemplates } from './pod-templates';
import { refuse } from '../../core/guarantees/message';
import type * as k8s from '../../core/manifests/k8s';
import { containersOfPod } from '../../core/manifests/pod-specs';
import { sortedKeys } from '../../core/manifests/value';
import { PlannedWorkload } from '../../render/planned-workload';

/**
 * The Pod Security Standards for your own workloads. The pods of this library's clusters and jobs need no call.
 * @see https://kubernetes.io/docs/concepts/security/pod-security-standards/
 */
export class PodSecurity {
  /**
   * Adds the settings that the level `restricted` demands to all containers, also to init containers and to those that
   * are added later: the seccomp profile `RuntimeDefault`, no capabilities, no privilege escalation and `runAsNonRoot`.
   * The user of each container must be a number other than 0, in its image or its security context. Other fields that
   * the level forbids, such as `hostPath` volumes, are left for the API server to reject.
   *
   * @param workloads workloads of any cdk8s-plus version, `ApiObject`s with a pod template, or a `Helm` or `Include`,
   * of which all workloads are changed
   * @throws if one has no pods; at synthesis, if a security context has the opposite of these settings
   */
  public static restrict(...workloads: IConstruct[]): void {
    if (workloads.length === 0) refuseWithoutPods('nothing');
    for (const object of workloads.flatMap(objectsWithPods)) {
      changePodTemplates(object, ({ spec }) => restrictPod(object, spec));
    }
  }

  private constructor() {}
}

function objectsWithPods(construct: IConstruct): ApiObject[] {
  // A chart would seem to cover the workloads that are added after the call.
  if (Chart.isChart(construct) || App.of(construct) === construct) refuseWithoutPods('a whole chart or app');
  // cdk8s-plus can't write a workload that has no container yet.
  if (isPlusWorkload(construct)) return [ApiObject.of(construct)];
  if (PlannedWorkload.findFor(construct)) {
    refuse({
      path: construct.node.path,
      what: 'PodSecurity.restrict',
      problem: 'the library writes the security contexts of these pods itself',
      change: 'remove it from the call',
    });
  }
  const objects = construct.node.findAll().filter(ApiObject.isApiObject).filter(isGrantableWorkload);
  if (objects.length === 0) refuseWithoutPods(`${construct.node.path}, which has no pods`);
  return objects;
}

function refuseWithoutPods(got: string): never {
  return refuse({
    path: 'PodSecurity.restrict',
    what: 'workloads',
    got,
    expected: 'a workload of cdk8s-plus, an ApiObject with a pod template, or a Helm or Include with one',
    change: 'pass each workload, as in PodSecurity.restrict(web, worker)',
  });
}

function restrictPod(object: ApiObject, pod: k8s.PodSpec): void {
  const podContext = pod.securityContext ?? {};
  checkSecurityContext(object, 'the pod', podContext);
  pod.securityContext = withSortedKeys({
    ...podContext,
    runAsNonRoot: true,
    seccompProfile: podContext.seccompProfile ?? { type: 'RuntimeDefault' },
  });
  for (const container of containersOfPod(pod)) {
    const context = container.securityContext ?? {};
    checkSecurityContext(object, `the container ${container.name}`, context);
    container.securityContext = withSortedKeys({
      ...context,
      allowPrivilegeEscalation: false,
      capabilities: { ...context.capabilities, drop: ['ALL'] },
    });
  }
}

/**
 * Returns a security context with sorted keys. cdk8s sorts the keys of patches too, so `PodSecurity.restrict()` writes
 * the same bytes as a patch that it replaces.
 */
function withSortedKeys<Context extends object>(context: Context): Context {
  return Object.fromEntries(sortedKeys(context).map((key) => [key, context[key as keyof Context]])) as Context;
}

/**
 * Refuses a forbidden setting instead of overwriting it, because the processes may not work without a setting that the
 * program has declared.
 */
function checkSecurityContext(object: ApiObject, owner: string, context: k8s.SecurityContext): void {
  const forbidden = forbiddenSettings(context);
  if (forbidden.length === 0) return;
  refuse({
    path: object.node.path,
    what: 'PodSecurity.restrict',
    problem: `${owner} has ${forbidden.join(' and ')}, which the level restricted forbids`,
    change: 'change its securityContext, or remove this workload from the call',
  });
}

function forbiddenSettings(context: k8s.SecurityContext): string[] {
  const found: string[] = [];
  if (context.runAsNonRoot === false) found.push('runAsNonRoot: false');
  if (context.runAsUser === 0) found.push('runAsUser: 0');
  if (context.privileged) found.push('privileged: true');
  if (context.allowPrivilegeEscalation) found.push('allowPrivilegeEscalation: true');
  if (context.seccompProfile?.type === 'Unconfined') found.push('the seccomp profile Unconfined');
  for (const added of context.capabilities?.add ?? []) {
    if (added !== 'NET_BIND_SERVICE') found.push(`the capability ${added}`);
  }
  return found;
}
