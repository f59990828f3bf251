/*
 * The pods that can reach the data of holders: through a volume, as a client, or through the API server.
 */

import { Holder, holdersOf } from './holders';
import { holdersNaming } from './needed-objects';
import { isTuning, raisesPatchVersion } from './own-fields';
import { TieFinder } from './tie';
import { claimNamedBy, claimOf, containersOf, dataVolumesOf, podOf, referencesOf, writesTo } from './volumes';
import {
  BACKUP_TASK,
  DESTRUCTIVE_COMMANDS,
  DESTRUCTIVE_TASKS,
  DISRUPTIVE_TOOL,
  READING_COMMAND,
} from '../../../catalogue/data-risks';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { asMaps, at, Fields, scalarText } from '../../../core/manifests/value';
import { parseImage } from '../../../support/model/read/image';
import { containerCommandLine, readDataEntries } from '../../../support/model/read/setting-sources';
import { NON_DATA_PATH } from '../../../support/model/read/storage';
import { isImageWithData } from '../../model/signs/values';
import { asOwner } from '../../repository/delivery/owner';
import { ManifestDiff } from '../diff/manifest-diff';
import { inventoryOf } from '../servers/servers';
import { findPodTemplate, workloadsReading } from '../workloads/workload';

function isTask({ kind }: KubeObject): boolean {
  return ['Job', 'CronJob', 'Pod'].includes(kind);
}

/** Returns the holders in an object's namespace, or else all, because a client may connect to any namespace. */
function holdersNear(object: KubeObject, diff: ManifestDiff): readonly Holder[] {
  const near = holdersOf(diff).inNamespaceOf(object);
  return near.length > 0 ? near : holdersOf(diff).all;
}

/** Returns the PVCs through which a workload can harm their other users. */
function claimsAtRisk(workload: KubeObject | undefined, diff: ManifestDiff): string[] {
  if (!workload) return [];
  const changesOwner = at(podOf(workload), 'securityContext', 'fsGroup') !== undefined;
  return dataVolumesOf(workload).flatMap((volume) => {
    const claim = inventoryOf(diff.next).findByName('PersistentVolumeClaim', claimOf(volume), workload);
    // a reader that keeps running holds the disk on its node
    const holdsDisk = !isTask(workload) && !/Many/.test(String(at(claim, 'spec', 'accessModes')));
    const isWritten =
      containersOf(workload).some((container) => writesTo(container, volume)) ||
      (changesOwner && at(volume, 'persistentVolumeClaim', 'readOnly') !== true);
    return isWritten || holdsDisk ? (claimOf(volume) ?? []) : [];
  });
}

/** A PVC that the change does not add may hold data, also if the input lacks it. */
const claimUser: TieFinder = (object, { before, after }, diff) => {
  if (object !== after) return undefined;
  const known = claimsAtRisk(before, diff);
  const [previous, next] = [diff.previous, diff.next].map(inventoryOf);
  const name = claimsAtRisk(after, diff).find(
    (one) =>
      !known.includes(one) &&
      (previous.findByName('PersistentVolumeClaim', one, object) ||
        !next.findByName('PersistentVolumeClaim', one, object)),
  );
  if (name === undefined) return undefined;
  const claim = claimNamedBy(object, name);
  const users = holdersNaming(claim, diff);
  const title = `PVC ${name}`;
  return {
    holders: [{ object: claim, title, place: claim, pods: [], isOpaque: true, fields: {} }, ...users],
    describe: (names) =>
      `its pods get access to the files of ${names}, which this change does not create: check that the PVC exists, and what they write or delete there`,
  };
};

function writtenHostPaths(workload: KubeObject | undefined): string[] {
  return asMaps(workload && podOf(workload).volumes)
    .filter((volume) => containersOf(workload!).some((container) => writesTo(container, volume)))
    .flatMap((volume) => scalarText(at(volume, 'hostPath', 'path')) ?? [])
    .filter((path) => !NON_DATA_PATH.test(path));
}

const nodeAgent: TieFinder = (object, { before, after }, diff) => {
  if (object !== after || !(isTask(object) || object.kind === 'DaemonSet')) return undefined;
  const known = writtenHostPaths(before);
  const path = writtenHostPaths(after).find((one) => !known.includes(one));
  if (path === undefined) return undefined;
  return {
    holders: holdersOf(diff).all,
    describe: (names) => `it can write to ${path} on the nodes: check that no volume of ${names} is below that path`,
  };
};

function commandsOf(workload: KubeObject): string {
  const hooks = (container: Fields) =>
    ['postStart', 'preStop'].map((hook) => at(container, 'lifecycle', hook, 'exec') ?? {});
  return containersOf(workload)
    .flatMap((container) => [container, ...hooks(container)].map(containerCommandLine))
    .join('\n');
}

function scriptsOf(config: KubeObject | undefined): string[] {
  return config ? readDataEntries(config).map(({ text }) => text) : [];
}

/** Returns the destructive commands of a workload and of the scripts of a task, or those in a ConfigMap. */
export function findDestructiveCommands(object: KubeObject | undefined, objects: readonly KubeObject[]): string[] {
  if (!object) return [];
  const find = (texts: string[], pattern: RegExp) => texts.flatMap((text) => text.match(pattern) ?? []);
  if (object.kind === 'ConfigMap') return find(scriptsOf(object), DESTRUCTIVE_COMMANDS);
  const containers = containersOf(object);
  const variables = containers.flatMap(({ env }) => asMaps(env)).map(({ name, value }) => `${name}=${value}`);
  const scripts = containers
    .flatMap((container) => (isTask(object) ? referencesOf(container, object) : []))
    .flatMap(({ kind, name }) =>
      kind === 'ConfigMap' ? scriptsOf(inventoryOf(objects).findByName(kind, name, object)) : [],
    );
  // the entrypoint of an image such as kubectl is missing in its arguments
  const commands = containers.map((one) => `${parseImage(one.image).name} ${containerCommandLine(one)}`);
  return [
    ...find([commandsOf(object), ...commands, ...variables, ...scripts], DESTRUCTIVE_COMMANDS),
    ...(isTask(object) ? find([commandsOf(object)], DESTRUCTIVE_TASKS) : []),
  ];
}

const destructiveCommand: TieFinder = (object, { kind, before, after }, diff) => {
  const isRun = kind === 'ConfigMap' ? workloadsReading(diff, object).some(isTask) : findPodTemplate(object);
  if (object !== after || !isRun) return undefined;
  const commands = findDestructiveCommands(after, diff.next);
  if (commands.length === 0) return undefined;
  const isNew = commands.length > findDestructiveCommands(before, diff.previous).length;
  return {
    holders: holdersNear(object, diff),
    describe: (names) => `it has a command that deletes, overwrites or stops something: check that it spares ${names}`,
    // another argument or variable may give an old command a new target
    isHarmless: (field) =>
      !isNew &&
      (!isTask(object) || isTuning(field) || !field.path.some((step) => ['command', 'args', 'env'].includes(step))),
  };
};

/** A task with the image of a database is its client. */
const databaseClient: TieFinder = (object, { before, after }, diff) => {
  if (object !== after || !isTask(object) || (before && commandsOf(before) === commandsOf(object))) return undefined;
  const isClient = containersOf(object).some(({ image }) => isImageWithData(scalarText(image) ?? ''));
  if (!isClient || READING_COMMAND.test(commandsOf(object))) return undefined;
  return {
    holders: holdersNear(object, diff),
    describe: (names) => `it runs the tools of a data system, and may reach ${names}: check what it writes`,
  };
};

const backupTask: TieFinder = (object, { kind, before }, diff) => {
  if (object !== before || kind !== 'batch/CronJob') return undefined;
  if (!BACKUP_TASK.test(`${objectNameOf(object).name} ${commandsOf(object)}`)) return undefined;
  return {
    holders: holdersNear(object, diff),
    describe: (names) => `it may make the backups of ${names}: check that they are still made, and kept as long`,
    isHarmless: (field) =>
      field.path.includes('template')
        ? isTuning(field) || raisesPatchVersion(field)
        : field.path.length > 0 && !(field.path[1] === 'suspend' && field.is === true),
  };
};

export function isDisruptiveTool(object: KubeObject): boolean {
  const charts = (asOwner(object)?.unrenderedReleases ?? []).map(({ chart }) => chart);
  const images = containersOf(object).map(({ image }) => parseImage(image).name);
  return [...charts, ...images].some((name) => DISRUPTIVE_TOOL.test(name));
}

const disruptiveTool: TieFinder = (object, { before }, diff) =>
  before || !isDisruptiveTool(object)
    ? undefined
    : {
        holders: holdersOf(diff).all,
        describe: (names) =>
          `it evicts, scales or deletes the objects of others: check that its settings spare ${names}`,
      };

export const OTHER_PODS: readonly TieFinder[] = [
  claimUser,
  nodeAgent,
  destructiveCommand,
  databaseClient,
  backupTask,
  disruptiveTool,
];
