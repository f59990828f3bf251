// The files of the repository, with their hashes and their references to each other. Paths are relative to its root.
import { readdirSync, readFileSync, statSync } from 'fs';
import { join, posix } from 'path';
import { ParsedModule, parseModule } from './parse-module';
import { keyOf } from '../harness/artifacts/cache';
import { withoutComments } from '../harness/artifacts/comments';

const ROOT = join(__dirname, '../..');
const FOLDERS = ['conformance', 'docs', 'examples', 'src', 'test'];
/** Tools and editors create these files and folders, so they differ between clones. */
const UNTRACKED = /^(\..*|.*~|node_modules|__pycache__|dist)$/;
const SHELL_BLOCK = /^ *```sh\n[^]*?^ *```/gm;

function listFiles(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => !UNTRACKED.test(name))
    .flatMap((entry) => (entry.isDirectory() ? listFiles(`${folder}/${entry.name}`) : `${folder}/${entry.name}`));
}

/** The modules by their text. Most suites share most of their files. */
const parsedModules = new Map<string, ParsedModule>();

/** Remembers what it has read, so create a new one after files have changed. */
export class SourceTree {
  /** Names are looked up here and not on the disk, because some file systems ignore their case. */
  private readonly files = new Set(FOLDERS.flatMap(listFiles));
  private readonly hashes = new Map<string, string>();
  private readonly modules = new Map<string, ParsedModule>();

  /** @param edits functions that change the text of a file when it is read, for tests */
  public constructor(private readonly edits: Readonly<Record<string, (text: string) => string>> = {}) {}

  /** Returns a file, or all files of a folder. Throws if there is none. */
  public expand(path: string): string[] {
    const files = this.find(path);
    if (files.length === 0) {
      throw new Error(`A proof depends on ${path}, which does not exist. Correct the path in its suite or image.`);
    }
    return files;
  }

  /** Returns the files that a module imports by relative paths. */
  public imports(module: string): string[] {
    const specifiers = this.parse(module).imports.filter((specifier) => specifier.startsWith('.'));
    return specifiers.flatMap((specifier) => {
      const path = posix.join(posix.dirname(module), specifier);
      return [`${path}.ts`, `${path}/index.ts`, path].find((file) => this.files.has(file)) ?? [];
    });
  }

  /** Returns the scripts, data files and pages of the manual that a module names. */
  public dataFiles(module: string): string[] {
    const { strings, dirnamePaths } = this.parse(module);
    const resolve = (path: string) => posix.join(posix.dirname(module), path);
    const pages = strings.filter((text) => text.endsWith('.md')).flatMap((page) => [page, `docs/${page}`]);
    const named = [...strings.filter((text) => /\.\w+$/.test(text)).map(resolve), ...pages];
    // A folder above the module, or one at the top of the repository, is only the start of other paths.
    const paths = dirnamePaths.map(resolve).filter((path) => !module.startsWith(`${path}/`) && path.includes('/'));
    const files = [...named.filter((file) => this.files.has(file)), ...paths.flatMap((path) => this.find(path))];
    return files.filter((file) => !file.endsWith('.ts'));
  }

  /** Returns a hash that ignores comments. Of a page, only the shell commands count. */
  public hash(file: string): string {
    const hash = this.hashes.get(file) ?? keyOf(this.hashInputs(file));
    this.hashes.set(file, hash);
    return hash;
  }

  private hashInputs(file: string): string[] {
    if (file.endsWith('.ts')) {
      return [JSON.stringify(this.parse(file).tokens)];
    }
    if (file.endsWith('.md')) {
      const blocks = this.read(file).toString().match(SHELL_BLOCK) ?? [];
      return blocks.map((block) => withoutComments('block.sh', Buffer.from(block)).toString());
    }
    const isExecutable = statSync(join(ROOT, file)).mode % 0o200 >= 0o100;
    return [String(isExecutable), Buffer.from(withoutComments(file, this.read(file))).toString('base64')];
  }

  private find(path: string): string[] {
    const folder = posix.join(path, '/');
    return this.files.has(path) ? [path] : [...this.files].filter((file) => file.startsWith(folder));
  }

  private parse(module: string): ParsedModule {
    if (!this.modules.has(module)) {
      const text = this.read(module).toString();
      if (!parsedModules.has(text)) parsedModules.set(text, parseModule(text));
      this.modules.set(module, parsedModules.get(text)!);
    }
    return this.modules.get(module)!;
  }

  private read(file: string): Buffer {
    const content = readFileSync(join(ROOT, file));
    return file in this.edits ? Buffer.from(this.edits[file](content.toString())) : content;
  }
}
