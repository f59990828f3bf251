import { HealthChecks } from './deep';
import { groupObjects } from './groups';
import { listLeftovers } from './leftovers';
import { withLogs } from './logs';
import { externalEntry, lacksServers, serverlessEntry, workEntry } from './others';
import { StatusEntry, isPassingState, StatusProblem, Status } from './report';
import { ServerLogs } from './server-logs';
import { Evidence, systemEntry } from './system';
import { ClusterView, ObjectGroup } from './view';
import { objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { hideSecrets } from '../../core/secrets/hide-secrets';
import { Kubectl } from '../cluster/kubectl';
import { NODES } from '../cluster/lists';
import { UnjudgedObject } from '../model/read/not-judged';
import { podsOfWorkload } from '../model/read/running';
import { prepareSurvey, PreparedSurvey } from '../model/survey';

const ENTRY_TYPE_ORDER: readonly StatusEntry['type'][] = ['system', 'external', 'work', 'workload'];

export interface StatusRequest {
  /** Undefined for all namespaces. */
  readonly namespace?: string;
  /** The entries to report. Without names, all are reported. */
  readonly names: readonly string[];
  /** With a node, only the data systems that may have a member there are reported. */
  readonly draining?: string;
}

/** Judges the objects, with the answers of the servers and the logs of the pods. */
export async function assessStatus(
  kubectl: Kubectl,
  checks: HealthChecks,
  view: ClusterView,
  request: StatusRequest,
): Promise<Status> {
  const prepared = prepareSurvey(view.inventory);
  const all = groupObjects(prepared.systems, view);
  const installed = all.filter(({ isUninstalled }) => !isUninstalled);
  const uninstalled = all.filter((group) => group.isUninstalled && isRequested(group, request));
  const groups = installed.filter((group) => isRequested(group, request));
  const logs = new ServerLogs(kubectl, view);
  const judged = groups.map((group) => judgeGroup(group, prepared, view));
  const entries = await Promise.all(
    judged.map(async (entry, i) => {
      if (!isAffectedByDrain(entry, request)) return [];
      const { system } = groups[i];
      if (!system || !entry.members?.some(({ isReady }) => isReady)) return [entry];
      const answer = await checks.run(system, view, logs);
      const found = 'value' in answer ? answer.value : await logs.search(system, answer.failure);
      const refusals = await logs.findRefusals(system, groups[i].objects, found);
      const evidence = { ...found, problems: [...found.problems, ...refusals] };
      return [await logs.explain(judgeGroup(groups[i], prepared, view, evidence), system, evidence.impaired)];
    }),
  );
  const sorted = entries
    .flat()
    .sort(compareEntries)
    .map(withoutRepeatedSecrets)
    // the pods of a system may have different causes, which only their logs show
    .map((entry) =>
      withMergedProblems(entry, ({ log }) => (entry.type === 'system' || log?.isSafeToPrint) && log?.pod),
    );
  return {
    context: kubectl.context,
    namespace: request.namespace,
    entries: (await withLogs(kubectl, sorted))
      .map((entry) => withMergedProblems(entry, ({ lastWords }) => lastWords))
      .map((entry) => (!view.isComplete && isPassingState(entry.state) ? { ...entry, state: 'unknown' } : entry)),
    // the workloads of a group may be among the objects that were not read
    leftovers: view.isComplete && request.draining === undefined ? listLeftovers(uninstalled, installed, view) : [],
    unread: view.unread,
    notJudged: prepared.unjudged.flatMap((doubt) => unjudgedWorkloads(doubt, view)),
    nodes: view.hasRead(NODES) ? view.inventory.ofKind('Node').map((node) => objectNameOf(node).name) : undefined,
  };
}

function isRequested(group: ObjectGroup, { names, draining }: StatusRequest): boolean {
  const isSystem = group.system !== undefined || lacksServers(group);
  return (names.length === 0 || names.includes(group.name)) && (draining === undefined || isSystem);
}

function isAffectedByDrain({ members }: StatusEntry, { draining }: StatusRequest): boolean {
  return draining === undefined || members === undefined || members.some(({ node }) => node === draining);
}

function judgeGroup(group: ObjectGroup, prepared: PreparedSurvey, view: ClusterView, evidence?: Evidence): StatusEntry {
  if (group.system) return systemEntry(group, group.system, prepared.surroundingsOf(group.system), view, evidence);
  if (lacksServers(group)) return serverlessEntry(group, view);
  return group.externalMarker ? externalEntry(group, group.externalMarker, view) : workEntry(group, view);
}

function compareEntries(a: StatusEntry, b: StatusEntry): number {
  const [one, other] = [a, b].map(
    ({ type, namespace, name }) => `${ENTRY_TYPE_ORDER.indexOf(type)} ${namespace} ${name}`,
  );
  return Number(one > other) - Number(one < other);
}

/** Omits the problem of a missing Secret if a pod already waits for it. */
function withoutRepeatedSecrets(entry: StatusEntry): StatusEntry {
  const isAwaited = (subject: string) => entry.problems.some(({ text }) => text.startsWith(`waits for ${subject},`));
  return { ...entry, problems: entry.problems.filter(({ subjects }) => !subjects.some(isAwaited)) };
}

/** Joins the problems that differ only in their subjects. `detailOf` returns what else must be equal. */
function withMergedProblems(entry: StatusEntry, detailOf: (problem: StatusProblem) => unknown): StatusEntry {
  const problemsByText = groupByKeys(entry.problems, (problem) => [
    JSON.stringify([problem.text, detailOf(problem), problem.isAbsence && problem.subjects]),
  ]);
  const problems = [...problemsByText.values()].map((same): StatusProblem => ({
    ...same[0],
    text: hideSecrets(same[0].text),
    subjects: [...new Set(same.flatMap(({ subjects }) => subjects))],
  }));
  return { ...entry, problems };
}

function unjudgedWorkloads({ object }: UnjudgedObject, { inventory }: ClusterView): Status['notJudged'] {
  if (object.apiVersion !== 'apps/v1') return [];
  const { namespace, name } = objectNameOf(object);
  const nodes = podsOfWorkload(object, inventory).flatMap(({ spec }) => spec?.nodeName ?? []);
  return nodes.length > 0 ? [{ name: `${namespace}/${name}`, nodes: [...new Set<string>(nodes)] }] : [];
}
