import { runHealthChecks, DeepResult } from './deep';
import { ObjectGroup, groupObjects } from './groups';
import { withLogs, withoutCredentials } from './logs';
import { externalEntry, workEntry } from './others';
import { StatusEntry, isPassingState, StatusProblem, Status } from './report';
import { systemEntry } from './system';
import { ClusterView } from './view';
import { objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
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
  readonly deep: boolean;
  /** With a node, only the data systems that may have a member there are reported. */
  readonly draining?: string;
}

/** Judges the objects. It calls kubectl only for `--deep`, and for the logs of pods that fail. */
export async function assessStatus(kubectl: Kubectl, view: ClusterView, request: StatusRequest): Promise<Status> {
  const prepared = prepareSurvey(view.inventory);
  const groups = groupObjects(prepared.systems, view).filter((group) => isRequested(group, request));
  const judged = groups.map((group) => judgeGroup(group, prepared, view));
  const entries = await Promise.all(
    judged.map(async (entry, i) => {
      if (!isAffectedByDrain(entry, request)) return [];
      const { system } = groups[i];
      const deepResult = request.deep && system ? await runHealthChecks(kubectl, system, view) : undefined;
      return [deepResult ? judgeGroup(groups[i], prepared, view, deepResult) : entry];
    }),
  );
  const sorted = entries
    .flat()
    .sort(compareEntries)
    .map((entry) => withMergedProblems(entry, ({ log }) => log?.isSafeToPrint && log.pod));
  const isPartial = view.unread.some(({ isNeeded }) => isNeeded);
  return {
    context: kubectl.context,
    namespace: request.namespace,
    entries: (await withLogs(kubectl, sorted))
      .map((entry) => withMergedProblems(entry, ({ lastWords }) => lastWords))
      .map((entry) => (isPartial && isPassingState(entry.state) ? { ...entry, state: 'unknown' } : entry)),
    unread: view.unread,
    notJudged: prepared.unjudged.flatMap((doubt) => unjudgedWorkloads(doubt, view)),
    nodes: view.hasRead(NODES) ? view.inventory.ofKind('Node').map((node) => objectNameOf(node).name) : undefined,
  };
}

function isRequested({ name, system }: ObjectGroup, { names, draining }: StatusRequest): boolean {
  return (names.length === 0 || names.includes(name)) && (draining === undefined || system !== undefined);
}

function isAffectedByDrain({ members }: StatusEntry, { draining }: StatusRequest): boolean {
  return draining === undefined || members === undefined || members.some(({ node }) => node === draining);
}

function judgeGroup(
  group: ObjectGroup,
  prepared: PreparedSurvey,
  view: ClusterView,
  deepResult?: DeepResult,
): StatusEntry {
  if (group.system) return systemEntry(group, group.system, prepared.surroundingsOf(group.system), view, deepResult);
  return group.externalMarker ? externalEntry(group, group.externalMarker, view) : workEntry(group, view);
}

function compareEntries(a: StatusEntry, b: StatusEntry): number {
  const [one, other] = [a, b].map(
    ({ type, namespace, name }) => `${ENTRY_TYPE_ORDER.indexOf(type)} ${namespace} ${name}`,
  );
  return Number(one > other) - Number(one < other);
}

/** Joins the problems that differ only in their subjects. `detailOf` returns what else must be equal. */
function withMergedProblems(entry: StatusEntry, detailOf: (problem: StatusProblem) => unknown): StatusEntry {
  const problemsByText = groupByKeys(entry.problems, (problem) => [JSON.stringify([problem.text, detailOf(problem)])]);
  const problems = [...problemsByText.values()].map((same): StatusProblem => ({
    ...same[0],
    text: withoutCredentials(same[0].text),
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
