/*
 * Adds comments to the end of the files that an app writes, and to the result of `synthYaml()`.
 */

import { appendFileSync } from 'fs';
import type { Yaml } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { runAsAuthor } from './authors';

/** Returns the comments for the file with some documents. */
export type FileEnding = (documents: readonly unknown[]) => string;

const endings = new WeakMap<IConstruct, () => FileEnding>();

/** `start` is called once in each synthesis, when the app is validated and has all its objects. */
export function endFilesWith(app: IConstruct, start: () => FileEnding): void {
  endings.set(app, start);
}

/** Runs the synthesis of an app. The calls that the library makes meanwhile are not the program's. */
export function runWithFileEndings<T>(app: IConstruct, writer: typeof Yaml, synthesize: () => T): T {
  const start = endings.get(app);
  if (!start) return synthesize();
  const { save, stringify } = writer;
  let ending: FileEnding | undefined;
  let lastDocuments: unknown[] = [];
  writer.save = (file, documents) => {
    save.call(writer, file, documents);
    appendFileSync(file, (ending ??= start())(documents));
  };
  writer.stringify = (...documents) => stringify.apply(writer, (lastDocuments = documents));
  try {
    const result = runAsAuthor(app, synthesize);
    return typeof result === 'string' ? (`${result}${start()(lastDocuments)}` as T) : result;
  } finally {
    Object.assign(writer, { save, stringify });
  }
}
