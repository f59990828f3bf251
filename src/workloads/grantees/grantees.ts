import { ApiObject } from 'cdk8s';
import { INetworkPolicyPeer } from 'cdk8s-plus-27';
import { IConstruct } from 'constructs';
import { unblockHookAtSynthesis } from './granted-hook';
import { Grantee } from './grantee';
import { JobGrantee } from './job-grantee';
import { ManifestGrantee } from './manifest-grantee';
import { isPlusWorkload, PlusGrantee } from './plus-grantee';
import { isPodSelection, SelectedGrantee } from './selected-grantee';
import { InvalidValue, refuse } from '../../core/guarantees/message';
import { podTemplatesIn } from '../../core/manifests/pod-specs';
import { at } from '../../core/manifests/value';
import { globMatcher } from '../../core/props/glob';
import { formatValue } from '../../core/props/values';
import { PlannedWorkload } from '../../render/planned-workload';

/** The call that a message is about. */
export type CallSite = Pick<InvalidValue, 'path' | 'what'>;

/** A construct has one grantee for the grants of all clusters. */
const granteeByConstruct = new WeakMap<IConstruct, Grantee>();

/** Lets a job of this library take grants. `workName`: its name without its run. */
export function registerJobGrantee(job: INetworkPolicyPeer, namespaceName: string, workName: string): JobGrantee {
  const grantee = new JobGrantee(job, namespaceName, workName);
  granteeByConstruct.set(job, grantee);
  return grantee;
}

/** Lets a part of a job, such as a connector, take grants for the pods of that job. */
export function forwardGrantsToJob(part: IConstruct, job: IConstruct): void {
  granteeByConstruct.set(part, granteeByConstruct.get(job)!);
}

/**
 * Returns the pods that a grant is for. Only a construct that contains workloads, such as `Helm`, can have more than
 * one grantee.
 * @param names the workloads to choose from such a construct
 * @throws if the construct has no pods, or several workloads of which none is chosen
 */
export function resolveGrantees(call: CallSite, construct: IConstruct, names?: string[]): Grantee[] {
  const direct = findDirectGrantee(call, construct);
  if (!direct) {
    return chooseWorkloads(call, construct, workloadsIn(call, construct), names).map((object) =>
      manifestGrantee(object, construct),
    );
  }
  if (names !== undefined) {
    refuse({
      ...call,
      problem: `${construct.node.path} is a single workload, so there are no workloads to choose from`,
      change: 'remove workloads',
    });
  }
  return [direct];
}

/** Returns the grantee of a construct that is a workload or a selection of pods itself. */
function findDirectGrantee(call: CallSite, construct: IConstruct): Grantee | undefined {
  if (granteeByConstruct.has(construct)) return granteeByConstruct.get(construct);
  if (isPlusWorkload(construct)) return registerGrantee(new PlusGrantee(construct));
  if (isPodSelection(construct)) return registerGrantee(new SelectedGrantee(call, construct));
  if (!ApiObject.isApiObject(construct) || !isGrantableWorkload(construct)) return undefined;
  // The ID of an included object contains its kind and namespace.
  const isIncluded = 'apiObjects' in construct.node.scope!;
  return registerGrantee(new ManifestGrantee(construct, isIncluded ? construct.name : construct.node.id.toLowerCase()));
}

function manifestGrantee(object: ApiObject, { node }: IConstruct): Grantee {
  return (
    granteeByConstruct.get(object) ?? registerGrantee(new ManifestGrantee(object, node.id.toLowerCase(), node.path))
  );
}

/** Lets the construct of a grantee take grants. */
export function registerGrantee(grantee: Grantee): Grantee {
  granteeByConstruct.set(grantee.construct, grantee);
  if (grantee.object) unblockHookAtSynthesis(grantee.object);
  return grantee;
}

/**
 * Whether an object is part of a cluster or a job of this library. Such objects follow from a plan, which the rules
 * check, so changing them would bypass the rules.
 */
export function belongsToLibrary(object: ApiObject): boolean {
  return object.node.scopes.some(PlannedWorkload.findFor);
}

/** Whether an object has pods that a grant may change. */
export function isGrantableWorkload(object: ApiObject): boolean {
  return !belongsToLibrary(object) && podTemplatesIn(object.toJson()).length > 0;
}

/** Whether the program's own pods end after their work: those of a Job, a CronJob, or a Pod that is not restarted. */
export function runsToCompletion({ object }: Grantee): boolean {
  if (object?.kind === 'Pod') return (at(object.toJson(), 'spec', 'restartPolicy') ?? 'Always') !== 'Always';
  return object?.kind === 'Job' || object?.kind === 'CronJob';
}

export function isHelmTest(manifest: object): boolean {
  return /\btest\b/.test(at(manifest, 'metadata', 'annotations', 'helm.sh/hook') ?? '');
}

function workloadsIn(call: CallSite, construct: IConstruct): ApiObject[] {
  const workloads = construct.node.findAll().filter(ApiObject.isApiObject).filter(isGrantableWorkload);
  if (workloads.length === 0) refuseWithoutPods(call, `the ${construct.constructor.name} ${construct.node.path}`);
  return workloads;
}

function chooseWorkloads(call: CallSite, { node }: IConstruct, workloads: ApiObject[], names?: string[]): ApiObject[] {
  const withoutTests = workloads.filter((object) => !isHelmTest(object.toJson()));
  if (names === undefined && withoutTests.length === 1) return withoutTests;
  const candidates = withoutTests.length > 0 ? withoutTests : workloads;
  const listed = candidates.map(({ kind, name }) => `${kind} ${name}`).join(', ');
  const change = "write { workloads: ['*'] } for all of them, or list the names of those that need the grant";
  if (names === undefined) refuse({ ...call, problem: `${node.path} has several workloads: ${listed}`, change });
  // Only its name chooses one of Helm's tests.
  const matches = names.map((name) => {
    const named = workloads.filter((object) => object.name === name);
    if (named.length > 0) return named;
    const isMatch = globMatcher(name, true);
    return candidates.filter((object) => isMatch(object.name));
  });
  if (names.length === 0 || matches.some(({ length }) => length === 0)) {
    refuse({
      ...call,
      got: `the workloads ${formatValue(names)}`,
      expected: `some of those of ${node.path}: ${listed}`,
      change,
    });
  }
  const chosen = new Set(matches.flat());
  return workloads.filter((object) => chosen.has(object));
}

function refuseWithoutPods(call: CallSite, got: string): never {
  return refuse({
    ...call,
    got,
    expected:
      'a workload of cdk8s-plus, an ApiObject with a pod template, a Helm or Include with one, a StreamProcessor, BatchJob or TrainingJob, or Pods.select()',
    change:
      "write new Deployment(chart, 'shop', { containers: [...] }). For pods that another tool deploys, write Pods.select(chart, 'shop', { labels: { app: 'shop' } })",
  });
}
