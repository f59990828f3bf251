/*
 * Finds the folders in which a server keeps its data, and the volume under each.
 * A volume of the image hides a mount above it: https://github.com/docker-library/postgres/issues/1163
 *
 * A container runtime can be configured to ignore the volumes of images; this assumes that it is not. The folders come
 * from the Dockerfiles, charts and manuals of the images, and no server was started to test them.
 */

import { posix } from 'path';
import { KubeObject } from '../../../core/manifests/kube-object';
import { Fields } from '../../../core/manifests/value';
import { DataDefinition, FolderSettings, ServerIdentity, ImageLayout } from '../../../support/model/data-definition';
import { PodNames } from '../../../support/model/read/identity';
import { findImageFamily, FoundFamily, Image, parseImage, serverVersionOf } from '../../../support/model/read/image';
import { Inventory } from '../../../support/model/read/inventory';
import { containerCommandLine } from '../../../support/model/read/setting-sources';
import { Settings } from '../../../support/model/read/settings';
import {
  isDurable,
  likelyDataMount,
  Mount,
  writableMounts,
  DataVolume,
  unboundVolume,
} from '../../../support/model/read/storage';
import { DecidingField } from '../../../support/model/verdict';
import { decidingField } from '../../../support/model/words';

/** A folder with data, as the container sees it. */
export interface DataFolder {
  readonly path: string;
  /** The setting, or the image if the folder is its default. */
  readonly field: DecidingField;
  /** The mount that holds the folder. */
  readonly mount?: Mount;
  /** The `VOLUME` of the image that lies between the mount and the folder. */
  readonly hiddenBy?: string;
}

export interface ServerData {
  readonly image: Image;
  readonly family?: FoundFamily;
  /** The version of the server, if the tag names it. */
  readonly version?: string;
  /** The folders that are known. If there are none, the data is assumed to be in `mount`. */
  readonly folders: readonly DataFolder[];
  /** The folder that the server probably uses, also if that is not known. */
  readonly presumedFolder?: string;
  /** The mount that holds the first folder, or probably does. */
  readonly mount?: Mount;
  readonly mounts: readonly Mount[];
  /** The least durable volume under a folder. */
  readonly volume: DataVolume;
  readonly identity?: ServerIdentity;
  /** The reason why a new pod can't start on the volume of the old one, and the change. */
  readonly refusal?: DataVolume['misplaced'];
}

/** A value that may be the folder. One that is not certain counts only if a durable volume holds it. */
interface FolderCandidate {
  readonly paths: readonly string[];
  readonly field: DecidingField;
  readonly certain: boolean;
}

const SHELL_COMMAND = /(^|[\s/])(ba|a|da)?sh\s|(?<!docker-entrypoint)\.sh\b/;

export function readServerData(
  definition: DataDefinition,
  source: KubeObject,
  container: Fields,
  settings: Settings,
  inventory: Inventory,
): ServerData {
  const [image, mounts] = [parseImage(container.image), writableMounts(source, container, inventory)];
  const family = findImageFamily(
    image,
    definition.families,
    mounts.map(({ path }) => path),
  );
  const version = family ? serverVersionOf(image) : undefined;
  const layout = imageLayout(family, version);
  const usesDefaults =
    family?.certain === true &&
    !SHELL_COMMAND.test(containerCommandLine(container)) &&
    container.workingDir === undefined &&
    settings.missingSources.length === 0;
  const candidates = definition.folders.map((folder, i): FolderCandidate[] => {
    const configured = folderCandidates(folder, settings, definition.ignoredFiles);
    const path = layout.folders[i];
    const field = decidingField(source, 'image', `${container.image}, which keeps the data in ${path}`);
    return path === undefined
      ? configured
      : [...configured, { paths: [path], field, certain: usesDefaults && configured.length === 0 }];
  });
  const folders = candidates.flatMap((some) => chooseDataFolders(some, mounts, layout));
  const mount = folders.length > 0 ? folders[0].mount : likelyDataMount(mounts);
  const ephemeralFolder = folders.find((folder) => !isFolderDurable(folder));
  const volume = ephemeralFolder
    ? ephemeralFolderVolume(source, ephemeralFolder, mounts)
    : (mount?.volume ?? unboundVolume(source, 'spec.volumeClaimTemplates', 'pod'));
  const names = new PodNames(source, container, settings);
  const identity = definition.identity?.read(names, settings, family?.family);
  const data = {
    image,
    family,
    version,
    folders,
    presumedFolder: candidates[0][0]?.paths[0],
    mount,
    mounts,
    volume,
    identity,
  };
  return volume.storage.value === 'pod' ? data : { ...data, ...effectOfNewPod(data, names, settings) };
}

/**
 * Returns corrections for a server whose folder or name changes with each pod: its durable volume counts as ephemeral,
 * or a new pod refuses to start.
 */
function effectOfNewPod(
  { folders, mount, volume, identity }: ServerData,
  names: PodNames,
  settings: Settings,
): Partial<Pick<ServerData, 'volume' | 'refusal'>> {
  const changingPart = (text: string) => names.findChangingPart(text, volume.storage.value === 'node');
  const asEphemeral = (field: DecidingField, misplaced: DataVolume['misplaced']) => ({
    volume: { storage: { value: 'pod' as const, field }, isBoundToNode: false, misplaced },
  });
  const places = folders.length > 0 ? folders : [{ path: '', field: volume.storage.field, mount }];
  for (const place of places) {
    const part = changingPart(names.resolve(`${place.mount?.subPath}/${place.path}`));
    if (part === undefined) continue;
    return asEphemeral(place.field, {
      reason: `the folder of the data contains the ${part}, which changes with each pod`,
      change: 'use a folder with a fixed name, or a StatefulSet with volumeClaimTemplates, after saving the data',
    });
  }
  const part = identity && changingPart(identity.value);
  if (!identity || !part) return {};
  const unless = settings.missingSources.length > 0 ? ` (unless ${settings.missingSources.join(' or ')} sets it)` : '';
  const reason = `the data belongs to the ${identity.title} ${identity.value}${unless}, and the ${part} changes with each pod`;
  const problem = { reason, change: identity.change };
  return identity.effectOfRename === 'starts empty' ? asEphemeral(identity.field, problem) : { refusal: problem };
}

/** Whether the folder outlives its pod. */
export function isFolderDurable({ mount, hiddenBy }: DataFolder): boolean {
  return mount !== undefined && isDurable(mount) && hiddenBy === undefined;
}

function imageLayout(found: FoundFamily | undefined, version: string | undefined): ImageLayout {
  const layout = found?.family.layout ?? { folders: [] };
  return typeof layout === 'function' ? layout(version === undefined ? undefined : Number.parseInt(version)) : layout;
}

/**
 * Returns the configured values of a folder: first from the command line, then from variables, then from files. Values
 * in scripts are uncertain because the line may not run, and so are conflicting values because the files may be for
 * different roles.
 */
function folderCandidates(
  { variables = [], pattern, ambiguous }: FolderSettings,
  settings: Settings,
  otherFiles?: RegExp,
): FolderCandidate[] {
  const found = (pattern ? settings.lastMatches(pattern) : []).filter(({ field }) => !otherFiles?.test(field.path));
  const candidate = ({ value, field }: { value: string; field: DecidingField }, certain: boolean): FolderCandidate => {
    const paths = value.split(',').map((path) => posix.normalize(path.trim()).replace(/(?<=.)\/$/, ''));
    return { paths, field, certain: certain && paths.every((path) => /^\/[^$%{]*$/.test(path)) };
  };
  const valuesAgree = !ambiguous && new Set(found.map(({ value }) => value)).size === 1;
  return [
    ...found.filter(({ origin }) => origin === 'command').map((one) => candidate(one, !ambiguous)),
    ...variables
      .flatMap((name) => settings.findExactVariable(name) ?? [])
      .slice(0, 1)
      .map((one) => candidate(one, true)),
    ...found
      .filter(({ origin }) => origin !== 'command')
      .map((one) => candidate(one, valuesAgree && one.origin === 'file')),
  ];
}

/** Returns the folders of the first candidate that is on durable volumes or is certain, each with its mount. */
function chooseDataFolders(
  candidates: readonly FolderCandidate[],
  mounts: readonly Mount[],
  { volumes = [] }: ImageLayout,
): DataFolder[] {
  for (const { paths, field, certain } of candidates) {
    const folders = paths.map((path): DataFolder => {
      const [mount] = mounts
        .filter((one) => containsPath(one.path, path))
        .sort((a, b) => b.path.length - a.path.length);
      return {
        path,
        field,
        mount,
        hiddenBy: volumes.find((volume) => mount && containsPath(volume, path) && volume.length > mount.path.length),
      };
    });
    if (folders.every(({ mount }) => mount && isDurable(mount))) return folders;
    // a volume inside of the folder may hold all that matters
    if (certain) {
      return folders.filter(
        (folder) =>
          isFolderDurable(folder) || !mounts.some((one) => isDurable(one) && containsPath(folder.path, one.path)),
      );
    }
  }
  return [];
}

function containsPath(folder: string, path: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}

/**
 * Returns the volume of a folder that is deleted with its pod. A durable volume beside it shows that this is a mistake.
 */
function ephemeralFolderVolume(
  source: KubeObject,
  { path, field, mount, hiddenBy }: DataFolder,
  mounts: readonly Mount[],
): DataVolume {
  const storage = { value: 'pod' as const, field };
  if (mount && hiddenBy !== undefined && isDurable(mount)) {
    const reason = `the image has a temporary volume at ${hiddenBy}, which hides the volume at ${mount.path}`;
    return {
      storage,
      isBoundToNode: false,
      misplaced: { reason, change: `mount the volume at ${hiddenBy}, after saving the data` },
    };
  }
  const unused = likelyDataMount(mounts.filter(isDurable));
  if (!unused) return mount?.volume ?? unboundVolume(source, 'volumeMounts', 'pod', `none for ${path}`);
  const reason = `the data is in ${path}, outside of the volume at ${unused.path}`;
  return {
    storage,
    isBoundToNode: false,
    misplaced: { reason, change: `mount a volume at ${path}, after saving the data` },
  };
}
