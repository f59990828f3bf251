import { sortedJson } from './content-hash';
import { jobOf } from './cron-job';
import { Manifest } from './manifest';
import { COMPONENT_LABEL } from './names';
import type * as k8s from '../../core/manifests/k8s';
import { PlannedObject } from '../../core/manifests/write/planned-object';
import { ConflictPlan } from '../../core/plan';

/*
 * Fields that guarantees depend on but that no rule reads: files, the engine's environment and commands, network policies and selectors.
 * The effect of a patch on them can't be checked, so it counts as a contradiction of the guarantees.
 */

/** The parts of an object, by their names in messages. */
type Parts = Record<string, unknown>;

/** `scheduled`: the components with a schedule. Their CronJobs are compared like Jobs; those of tasks are not compared. */
export function unreadPatches(objects: PlannedObject[], scheduled: string[] = []): ConflictPlan[] {
  return objects
    .filter((object) => object.patchCount > 0 && carriesPromise(object))
    .flatMap((object) => {
      const read = scheduled.includes(object.metadata.getLabel(COMPONENT_LABEL) ?? '')
        ? jobOf
        : (same: Manifest) => same;
      const rendered = read({ ...object.rendered(), kind: object.kind });
      const ours = (rendered.spec?.template?.spec?.initContainers ?? []).map(({ name }: k8s.Container) => name);
      const before = parts(rendered.kind, rendered, ours);
      const after = parts(rendered.kind, read(object.toJson()), ours);
      return Object.keys({ ...before, ...after })
        .filter((part) => !isNewVariable(part, before))
        .filter((part) => text(before[part]) !== text(after[part]))
        .map((part) => ({
          setting: `${object.kind} ${object.plainName}: ${part}`,
          got: 'a patch',
          expected: "the rendered value, because the rules can't check others",
          guarantee: 'the guarantees',
        }));
    });
}

/** The engine's scripts don't depend on variables that it does not set, which `pods.environment` can add too. */
function isNewVariable(part: string, before: Parts): boolean {
  return part.startsWith('env ') && !(part in before);
}

/** Alerts and dashboards belong to no component, and guarantees don't depend on them. */
function carriesPromise(object: PlannedObject): boolean {
  return object.kind !== 'ConfigMap' || object.metadata.getLabel(COMPONENT_LABEL) !== undefined;
}

function text(value: unknown): string {
  return value === undefined ? '' : sortedJson(value);
}

function parts(kind: string, object: Manifest, ours: string[]): Parts {
  switch (kind) {
    case 'ConfigMap':
      return named('file', Object.entries(object.data ?? {}));
    case 'NetworkPolicy':
    case 'ValidatingAdmissionPolicy':
    case 'ValidatingAdmissionPolicyBinding':
      return { spec: object.spec };
    case 'Service':
      return {
        'spec.selector': object.spec?.selector,
        'spec.ports': object.spec?.ports,
        'spec.loadBalancerSourceRanges': object.spec?.loadBalancerSourceRanges,
      };
    case 'StatefulSet':
    case 'Deployment':
      return podParts(object.spec?.template?.spec ?? {}, ours);
    case 'Job':
      return jobParts(object.spec ?? {}, ours);
    default:
      return {};
  }
}

/** The fields by which pods find each other, and those that define when the work is done. */
function jobParts(spec: Partial<k8s.JobSpec>, ours: string[]): Parts {
  const pod: Partial<k8s.PodSpec> = spec.template?.spec ?? {};
  return {
    ...podParts(pod, ours),
    'completionMode': spec.completionMode,
    'successPolicy': spec.successPolicy,
    'host names': [pod.hostname, pod.subdomain],
  };
}

/** The fields of the library's own containers. Containers that a patch adds are the user's. */
function podParts(pod: Partial<k8s.PodSpec>, ours: string[]): Parts {
  const main: Partial<k8s.Container> = pod.containers?.[0] ?? {};
  const before = (name: string) => pod.initContainers?.find((container) => container.name === name);
  return {
    ...named(
      'env',
      (main.env ?? []).map((e) => [e.name, e]),
    ),
    ...named(
      'init container',
      ours.map((name) => [name, before(name)]),
    ),
    'command': main.command,
    'args': main.args,
    'security context': [{ ...pod.securityContext, supplementalGroups: undefined }, main.securityContext],
  };
}

function named(what: string, entries: [string, unknown][]): Parts {
  return Object.fromEntries(entries.map(([name, value]) => [`${what} ${name}`, value]));
}
