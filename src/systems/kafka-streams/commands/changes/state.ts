import { hasStateStores, readSourceTopics, readStreamsSetting, readStreamsSources } from './processor';
import { Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem, namespaceOption } from '../../../../core/changes/system-change';
import { indexBy } from '../../../../core/manifests/lookups';
import { compareMinors } from '../../../../core/props/version';
import { judgeSources, ProcessorChange, SourceVerdicts } from '../../../../workloads/stream/changes/state-fit';
import { VERSION_FILE, WORKER } from '../../identity';

/*
 * Kafka Streams finds its offsets, its internal topics and its folder on the volumes by the application id. Each task
 * has one partition of each source topic and of each changelog topic.
 */

/** Returns the changes after which a program loses its state, or does not start. */
export function stateChanges(before: DeclaredSystem, after: DeclaredSystem): ProcessorChange[] {
  return [
    ...applicationIdChanges(before, after),
    ...sourceChanges(before, after),
    ...partitionChanges(before, after),
    ...downgradeChanges(before, after),
  ];
}

const readApplicationId = (system: DeclaredSystem) => readStreamsSetting(system, 'application.id');

const STARTS_OVER = 'starts without state and offsets, and processes its topics again from their beginning';

function applicationIdChanges(before: DeclaredSystem, after: DeclaredSystem): ProcessorChange[] {
  const [from, to] = [before, after].map(readApplicationId);
  if (from === undefined || to === undefined || from === to) return [];
  const remedy = `with another application id the program ${STARTS_OVER}. Write applicationId: '${from}'. To start over on purpose, declare a second processor`;
  return [{ effect: Effect.STATE_LOST, path: ['applicationId'], was: from, is: to, remedy }];
}

/** Reports a processor that is removed while another one with the same sources and another application ID is added. */
export function processorRenameChanges(before: DeclaredSystem, added: DeclaredSystem[]): ProcessorChange[] {
  const successor = bySources(added, sourcesKey(before)).at(0);
  if (!successor || byApplicationId(added, `${readApplicationId(before)}`).length > 0) return [];
  const remedy = `${successor.name} seems to be its new name. It has another application id, so it ${STARTS_OVER}: write processorName: '${before.name}'`;
  return [{ effect: Effect.STATE_LOST, path: [], remedy }];
}

function sourcesKey(system: DeclaredSystem): string {
  return [
    readStreamsSetting(system, 'bootstrap.servers'),
    ...readSourceTopics(system).map(({ topic }) => topic),
  ].join();
}

const bySources = indexBy((system: DeclaredSystem) => [sourcesKey(system)]);
const byApplicationId = indexBy((system: DeclaredSystem) => [`${readApplicationId(system)}`]);

function sourceChanges(before: DeclaredSystem, after: DeclaredSystem): ProcessorChange[] {
  const [from, to] = [before, after].map(readStreamsSources);
  const change = judgeSources(from, to, sourceVerdicts(hasStateStores(before)));
  if (!change) return [];
  const isExternal = [...from, ...to].some(({ topics }) => topics === undefined);
  // The address of an external cluster is a setting of the application.
  return [
    isExternal ? { ...change, effect: Effect.PREREQUISITE_MISSING, path: ['config', 'bootstrap.servers'] } : change,
  ];
}

function sourceVerdicts(hasStores: boolean): SourceVerdicts {
  return {
    otherCluster: (was, is) => ({
      effect: Effect.STATE_LOST,
      remedy: `its offsets and state stay in ${was}, and its volumes don't match the topics of ${is}. Declare a second processor for that cluster`,
    }),
    otherTopics: (removed, added) => {
      if (!hasStores || removed === undefined) return undefined;
      const mixed = added === undefined ? '' : `, and the records of ${added} are added to them`;
      return {
        effect: Effect.PREREQUISITE_MISSING,
        remedy: `its stores keep the results of ${removed}${mixed}. Declare a second processor. If the stores still fit the program, let this rule through`,
      };
    },
  };
}

function partitionChanges(before: DeclaredSystem, after: DeclaredSystem): ProcessorChange[] {
  if (!hasStateStores(before)) return [];
  const [from, to] = [before, after].map(readSourceTopics);
  return to.flatMap(({ name, topic, partitions: is }) => {
    const was = from.find((former) => former.topic === topic)?.partitions ?? is;
    if (was === is) return [];
    return {
      effect: Effect.PREREQUISITE_MISSING,
      impossible: true,
      path: ['reads', `[${name}]`, 'partitions'],
      was,
      is,
      remedy:
        'its internal topics keep their partitions, so the program stops with "Existing internal topic has invalid partitions", and keys would move ' +
        `away from their state. Keep partitions: ${was}, or declare a new topic and a second processor`,
    };
  });
}

/** The minor versions that changed the format of stores, so that older versions can't open them. */
const STORE_FORMAT_VERSIONS = [
  [4, 0],
  [4, 3],
];

function downgradeChanges(before: DeclaredSystem, after: DeclaredSystem): ProcessorChange[] {
  const [from, to] = [before, after].map(({ name, files }) => files[`${name}-${WORKER}`]?.[VERSION_FILE]?.trim());
  if (from === undefined || to === undefined || !hasStateStores(before)) return [];
  const isAtLeast = (version: string, minor: number[]) => compareMinors(version, minor.join('.')) >= 0;
  const formatVersion = STORE_FORMAT_VERSIONS.find((first) => isAtLeast(from, first) && !isAtLeast(to, first));
  if (!formatVersion) return [];
  const pod = `${before.name}-${WORKER}-N`;
  const remedy =
    `versions before ${formatVersion.join('.')} can't open the stores on the volumes. Let this rule through, and when a pod has the older version, delete ` +
    `its PVC and then the pod, so that it restores its state: kubectl delete${namespaceOption(before)} --wait=false pvc/state-${pod} pod/${pod}`;
  return [{ effect: Effect.PREREQUISITE_MISSING, path: ['version'], was: from, is: to, remedy }];
}
