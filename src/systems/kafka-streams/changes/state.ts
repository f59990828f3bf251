import { hasStores, OfProcessor, properties, settingOf } from './processor';
import { Effect } from '../../../core/changes/known-kind';
import { DeclaredSystem, namespaceOption } from '../../../core/changes/system-change';
import { compareMinors } from '../../../core/props/version';
import { SOURCES_FILE, VERSION_FILE, WORKER } from '../identity';

/*
 * Kafka Streams finds its offsets, its internal topics and its folder on the volumes by the application id. Each task has one partition of each source
 * topic and of each changelog topic.
 */

/** Returns the changes after which a program loses its state, or does not start. */
export function stateChanges(was: DeclaredSystem, is: DeclaredSystem): OfProcessor[] {
  return [...otherId(was, is), ...otherSources(was, is), ...downgrade(was, is)];
}

const idOf = (system: DeclaredSystem) => settingOf(system, 'application.id');

const STARTS_OVER = 'starts without state and offsets, and processes its topics again from their beginning';

function otherId(was: DeclaredSystem, is: DeclaredSystem): OfProcessor[] {
  const [from, to] = [was, is].map(idOf);
  if (from === undefined || to === undefined || from === to) return [];
  const todo = `with another application id the program ${STARTS_OVER}. Write applicationId: '${from}'. To start over on purpose, declare a second processor`;
  return [{ effect: Effect.STATE_LOST, path: ['applicationId'], was: from, is: to, todo }];
}

/** A processor that is removed while another one with the same sources is added. */
export function renamed(was: DeclaredSystem, added: DeclaredSystem[]): OfProcessor[] {
  const sourcesOf = (system: DeclaredSystem) =>
    [settingOf(system, 'bootstrap.servers'), ...properties(system, SOURCES_FILE).keys()].join();
  const successor = added.find((one) => sourcesOf(one) === sourcesOf(was));
  if (!successor || added.some((one) => idOf(one) === idOf(was))) return [];
  const todo = `${successor.name} seems to be its new name. It has another application id, so it ${STARTS_OVER}: write processorName: '${was.name}'`;
  return [{ effect: Effect.STATE_LOST, path: [], todo }];
}

function otherSources(was: DeclaredSystem, is: DeclaredSystem): OfProcessor[] {
  const [from, to] = [was, is].map((system) => properties(system, SOURCES_FILE));
  const [formerCluster, cluster] = [from, to].map((sources) => [...sources.keys()][0]?.split('/')[0]);
  if (formerCluster !== undefined && cluster !== undefined && formerCluster !== cluster) {
    const todo = `its offsets and state are in the cluster ${formerCluster}, and its volumes don't match the topics of ${cluster}. Declare a second processor for that cluster`;
    return [{ effect: Effect.STATE_LOST, path: ['reads'], was: formerCluster, is: cluster, todo }];
  }
  const [formerHost, host] = [was, is].map((system) => settingOf(system, 'bootstrap.servers')?.replace(/:\d+/g, ''));
  if (formerHost !== host) {
    return [otherAddress(formerHost, host, formerCluster !== undefined && cluster !== undefined)];
  }
  if (!hasStores(was)) return [];
  return [...from]
    .filter(([topic, partitions]) => to.has(topic) && to.get(topic) !== partitions)
    .map(([topic, partitions]) => ({
      effect: Effect.UNPREPARED,
      path: ['reads', `[${topic}]`, 'partitions'],
      was: Number(partitions),
      is: Number(to.get(topic)),
      todo:
        'its internal topics keep their partitions, so the program stops with "Existing internal topic has invalid partitions", and keys would move ' +
        `away from their state. Keep partitions: ${partitions}, or declare a new topic and a second processor`,
    }));
}

/** A declared cluster keeps its host name. An external one may have several. */
function otherAddress(was: string | undefined, is: string | undefined, declared: boolean): OfProcessor {
  const fix = 'its offsets and state stay in the previous cluster. Declare a second processor for the new one';
  return declared
    ? { effect: Effect.STATE_LOST, path: ['reads'], was, is, todo: fix }
    : {
        effect: Effect.UNPREPARED,
        path: ['config', 'bootstrap.servers'],
        was,
        is,
        todo: `if this is another Kafka cluster, ${fix}. Otherwise let this rule through`,
      };
}

/** The minor versions that changed the format of stores, so that older versions can't open them. */
const NEW_FORMATS = [
  [4, 0],
  [4, 3],
];

function downgrade(was: DeclaredSystem, is: DeclaredSystem): OfProcessor[] {
  const [from, to] = [was, is].map(({ name, files }) => files[`${name}-${WORKER}`]?.[VERSION_FILE]?.trim());
  if (from === undefined || to === undefined || !hasStores(was)) return [];
  const reaches = (version: string, minor: number[]) => compareMinors(version, minor.join('.')) >= 0;
  const format = NEW_FORMATS.find((first) => reaches(from, first) && !reaches(to, first));
  if (!format) return [];
  const pod = `${was.name}-${WORKER}-N`;
  const todo =
    `versions before ${format.join('.')} can't open the stores on the volumes. Let this rule through, and when a pod has the older version, delete ` +
    `its PVC and then the pod, so that it restores its state: kubectl delete${namespaceOption(was)} --wait=false pvc/state-${pod} pod/${pod}`;
  return [{ effect: Effect.UNPREPARED, path: ['version'], was: from, is: to, todo }];
}
