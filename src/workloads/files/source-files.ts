import { readdirSync, readFileSync, realpathSync, statSync, existsSync } from 'fs';
import { join, posix, resolve, dirname, isAbsolute, relative, sep } from 'path';
import type { Ignore } from 'ignore';
import { refuse } from '../../core/guarantees/message';
import { globMatcher } from '../../core/props/glob';
import { stringLiteralCode } from '../../core/props/hint-code';

/** A file that has not been read yet, because it may be too large. */
export interface SourceFile {
  /** The path in the working directory. */
  readonly path: string;
  readonly bytes: number;
  read(): Uint8Array;
}

/** Hidden files, and the bytecode that Python writes whenever someone tries the code. */
const ALWAYS_EXCLUDED = ['.*', '__pycache__'];

/**
 * Lists the files of a folder and its subfolders, except those that git ignores.
 * @throws if it can't be read, has no files, has a link out of its repository, or contains `outdir`, the folder with
 * the app's manifests
 */
export function listDirectory(jobPath: string, directory: string, exclude: string[], outdir: string): SourceFile[] {
  const location = { path: jobPath, what: 'files' };
  const isExcluded = exclusionMatcher([...ALWAYS_EXCLUDED, ...exclude]);
  const reading = <T>(file: string, read: () => T): T => {
    try {
      return read();
    } catch (error) {
      return refuse({
        ...location,
        problem: `${resolve(file)} can't be read (${(error as NodeJS.ErrnoException).code})`,
        change: file === directory ? 'write the path of a folder' : 'remove it, or add it to exclude',
      });
    }
  };
  const root = reading(directory, () => realpathSync(directory));
  const repository = findRepository(root);
  const isIgnored = gitIgnoreTest(repository ?? root, root);
  const includedOutdir = findIncludedPath(
    directory,
    outdir,
    (path) => isExcluded(path) || isIgnored(join(root, path), true),
  );
  if (includedOutdir !== undefined) {
    refuse({
      ...location,
      problem: `${resolve(directory)} contains the manifests of this app, so each synthesis would change the files`,
      change: `move the code into a subfolder, or add ${stringLiteralCode(includedOutdir)} to exclude`,
    });
  }
  const listFolder = (folder: string, prefix: string): SourceFile[] =>
    reading(folder === root ? directory : folder, () => readdirSync(folder, { withFileTypes: true })).flatMap(
      (entry) => {
        const [file, path] = [join(folder, entry.name), prefix + entry.name];
        if (isExcluded(path) || isIgnored(file, entry.isDirectory())) return [];
        const target = reading(file, () => realpathSync(file));
        const stats = reading(file, () => statSync(target));
        if (isIgnored(target, stats.isDirectory()) || isIgnored(file, stats.isDirectory())) return [];
        if (repository !== undefined && namesBelow(repository, target) === undefined) {
          refuse({
            ...location,
            problem: `the link ${file} leads out of the git repository, so the manifests would publish ${target}`,
            change: 'remove it or add it to exclude, and pass a wanted folder to another fromDirectory()',
          });
        }
        if (stats.isDirectory()) return listFolder(file, `${path}/`);
        return stats.isFile() ? [{ path, bytes: stats.size, read: () => reading(file, () => readFileSync(file)) }] : [];
      },
    );
  const files = listFolder(root, '');
  if (files.length === 0) {
    refuse({
      ...location,
      problem: `${resolve(directory)} has no files, apart from hidden and excluded ones, and those in .gitignore`,
      change: 'write the folder with the code, or exclude less',
    });
  }
  return files;
}

/** Returns the test whether a path matches a pattern. As in .gitignore, one without a slash matches at any depth. */
function exclusionMatcher(patterns: string[]): (path: string) => boolean {
  const matchers = patterns.map((declared) => {
    const pattern = declared.replace(/\/$/, '');
    return globMatcher(pattern.includes('/') ? pattern.replace(/^\.?\//, '') : `**/${pattern}`, false);
  });
  return (path) => matchers.some((matches) => matches(path));
}

/** Returns the path of `folder` below `directory`, unless it is elsewhere or excluded. It need not exist. */
function findIncludedPath(
  directory: string,
  folder: string,
  isExcluded: (path: string) => boolean,
): string | undefined {
  const parts = namesBelow(directory, folder);
  if (parts === undefined) return undefined;
  const isOmitted = parts.some((_, at) => isExcluded(posix.join(...parts.slice(0, at + 1))));
  return isOmitted ? undefined : parts.join('/');
}

/*
 * Applies the files .gitignore without the program git, and without the user's global list, so that all machines get
 * the same result: https://git-scm.com/docs/gitignore
 */

/** Returns the root of the git repository that contains a folder. */
function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder;
  return dirname(folder) === folder ? undefined : findRepository(dirname(folder));
}

/** Returns the names on the way from a folder to a path, or undefined if the path is not below it. */
function namesBelow(folder: string, path: string): string[] | undefined {
  const below = relative(folder, path);
  const names = below.split(sep);
  return isAbsolute(below) || names[0] === '..' ? undefined : names.filter(Boolean);
}

/**
 * Returns the test whether the files .gitignore in `root` and below it match an absolute path. `declared` is a folder
 * that counts as wanted even if they match it, such as the output of a build.
 */
function gitIgnoreTest(root: string, declared: string): (path: string, isFolder: boolean) => boolean {
  const rulesByParent = new Map<string, Ignore[]>();
  const isIgnored = (path: string, isFolder: boolean): boolean => {
    const names = namesBelow(root, path);
    if (names === undefined || namesBelow(path, declared) !== undefined) return false;
    const parent = dirname(path);
    if (isIgnored(parent, true)) return true;
    if (!rulesByParent.has(parent)) {
      const rules = names.map((_, depth) => readRules(join(root, ...names.slice(0, depth)), names.slice(depth, -1)));
      rulesByParent.set(parent, rules);
    }
    const results = rulesByParent
      .get(parent)!
      .map((rules, depth) => rules.test(names.slice(depth).join('/') + (isFolder ? '/' : '')));
    // The nearest file decides.
    return results.reverse().find(({ ignored, unignored }) => ignored || unignored)?.ignored ?? false;
  };
  return isIgnored;
}

/** Reads the rules of a folder for the entries of a subfolder that is not ignored. `way`: the names that lead to it. */
function readRules(folder: string, way: string[]): Ignore {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- most programs copy no folder
  const ignore: typeof import('ignore') = require('ignore');
  const rules = ignore({ ignorecase: false, allowRelativePaths: true });
  const file = join(folder, '.gitignore');
  if (!existsSync(file)) return rules;
  const escaped = way.map((name) => name.replace(/[\\*?[]/g, '\\$&'));
  return rules.add(readFileSync(file, 'utf8')).add(escaped.map((_, at) => `!/${escaped.slice(0, at + 1).join('/')}/`));
}
