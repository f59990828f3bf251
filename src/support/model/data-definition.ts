/*
 * Where the servers of a system keep their data. `survives` and `check` both read it, through read/data.ts.
 */

import type { PodNames } from './read/identity';
import type { Settings } from './read/settings';
import type { SourcedValue } from './system';

/** The folders of an image. */
export interface ImageLayout {
  /** The default of each folder in `DataDefinition.folders`, as far as it is known. */
  readonly folders: readonly string[];
  /**
   * The folders of `VOLUME`. The container runtime mounts a temporary volume on each that is not itself a mount path of
   * the pod.
   */
  readonly volumes?: readonly string[];
}

/** Images that can use each other's data, because they have the same user, folders and variables. */
export interface ImageFamily {
  /** A noun for texts: `Bitnami's image`. */
  readonly name: string;
  /** The repositories without their registry: `library/postgres`. A mirror is recognized by the last part. */
  readonly repositories: readonly string[];
  /** The key of its `software` in the system's `SystemSupport`, if it is not the engine. */
  readonly software?: string;
  /** The ID of the user that runs the server if the pod names none, as far as it is known. */
  readonly user?: number;
  /** That ID in the images that are based on Alpine, if it differs. */
  readonly alpineUser?: number;
  readonly layout: ImageLayout | ((major?: number) => ImageLayout);
}

/** The variables and settings that can configure the path of a data folder. */
export interface FolderSettings {
  /** The exact names of variables. The first that is set decides. */
  readonly variables?: readonly string[];
  /**
   * Matches an option or a line of a configuration file. The first group is the folder, or several with commas between
   * them.
   */
  readonly pattern?: RegExp;
  /** Whether `pattern` also matches other settings, so that a match proves nothing. */
  readonly ambiguous?: boolean;
}

/** The name under which a server stores its data. Its value may have the placeholders of `PodNames`. */
export interface ServerIdentity extends SourcedValue<string> {
  /** A noun for texts: `node name`. */
  readonly title: string;
  /** The effect of another name on a server with data. */
  readonly effectOfRename: 'starts empty' | 'refuses to start';
  /** The change that keeps the name the same. */
  readonly change: string;
}

export interface IdentityDefinition {
  /** The variables that can set the name. */
  readonly variables: readonly string[];
  /** Returns undefined if the name is not known, or if the role of the server has none. */
  read(names: PodNames, settings: Settings, family?: ImageFamily): ServerIdentity | undefined;
}

export interface DataDefinition {
  /** The folders that a server needs to keep acknowledged writes. */
  readonly folders: readonly FolderSettings[];
  readonly families: readonly ImageFamily[];
  /** Undefined if a server uses its folder under any name. */
  readonly identity?: IdentityDefinition;
  /** The variables that a server reads only while its folder is empty, or that must keep the value of that start. */
  readonly firstStartVariables?: RegExp;
  /** Whether a server in a second pod starts on a folder that is in use. Other systems lock their folder. */
  readonly lacksFolderLock?: boolean;
  /** Whether a server refuses a folder that belongs to another user, even if it may write to it. */
  readonly mustOwnFolder?: boolean;
  /** Whether a server without a volume is usually a cache. */
  readonly mayBeCache?: boolean;
  /** Whether the order of its indexes depends on the C library. */
  readonly sortsByLibc?: boolean;
  /** The names of files that have the same settings for another program. */
  readonly ignoredFiles?: RegExp;
}

export const OFFICIAL_IMAGE = 'the official image';
export const BITNAMI_IMAGE = "Bitnami's image";

/** Returns the family of a system's official image, with one data folder that is also its `VOLUME`. */
export function officialFamily(repositories: readonly string[], folder: string, software?: string): ImageFamily {
  return { name: OFFICIAL_IMAGE, repositories, software, layout: { folders: [folder], volumes: [folder] } };
}

/** Returns the family of an image with one data folder, and without a `VOLUME` that could hide a mount. */
export function singleFolderFamily(
  name: string,
  repositories: readonly string[],
  folder?: string,
  software?: string,
): ImageFamily {
  return { name, repositories, software, layout: { folders: folder === undefined ? [] : [folder] } };
}

/**
 * Returns the family of Bitnami's images for a system.
 * Source: the README of each image in https://github.com/bitnami/containers
 */
export function bitnamiFamily(images: readonly string[], folder: string, software?: string): ImageFamily {
  const repositories = images.map((image) => `bitnami/${image}`);
  return { ...singleFolderFamily(BITNAMI_IMAGE, repositories, folder, software), user: 1001 };
}

/**
 * Matches `--name=value`, `-Ename=value`, `name = value`, `"name": "value"` and `name value`. The names are a regular
 * expression.
 */
export function settingPattern(names: string): RegExp {
  return new RegExp(
    `(?:^[ \\t]*["']?|(?<![^\\s"'])(?:--?|-E|-c |--override ))(?:${names})["']?(?:[ \\t]*[=:][ \\t]*|[ \\t]+)["']?([^\\s"';]+)`,
    'm',
  );
}
