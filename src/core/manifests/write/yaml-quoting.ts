import { App, LazyResolver, Yaml } from 'cdk8s';
import { IConstruct } from 'constructs';
import { runWithFileEndings } from './file-endings';
import { isForeignTemplate, runWithoutForeignTemplates } from './foreign-templates';
import { fasterWriter } from './plain-yaml';
import { synthWithSingleValidation } from './single-validation';
import { warn } from '../../guarantees/message';
import { withDeclaringLines } from '../../guarantees/validation';

/*
 * Controls how strings are written into YAML, for all objects of an app that has a construct of this library.
 *
 * cdk8s follows YAML 1.1 and quotes strings that YAML 1.1 parsers read as another type. kubectl uses
 * sigs.k8s.io/yaml, which accepts more forms of numbers (`0o022`, `0XFF`, `8e9_`) and rejects files with control
 * characters. This module quotes such strings. Everything else is written by cdk8s.
 * https://github.com/kubernetes-sigs/yaml/tree/master/goyaml.v2 (resolve.go, readerc.go)
 */

/**
 * Strings that may be numbers but are not quoted by cdk8s: numbers with the bases `0B`, `0X`, `0o` and so on, or with
 * underscores after the first character.
 */
const MAYBE_NUMBER = /^[-+.\d][-+.\da-f]*[_OBX][-+.\w]*$/i;
/** A number without its underscores. */
const NUMBER = /^[-+]?(0b[01]+|0o[0-7]+|0x[\da-f]+|(?=\.?\d)\d*(\.\d*)?(e[-+]?\d+)?)$/i;
/** The merge key, and the default value of YAML 1.1, which PyYAML rejects. cdk8s writes both without quotes. */
const INDICATORS = ['<<', '='];
/**
 * Characters that YAML only allows in escaped form, and characters that some parsers treat as line breaks (U+0085,
 * U+2028, U+2029).
 */
const NEEDS_ESCAPE = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

/** Longer strings are not numbers: 64 binary digits with underscores between them have 130 characters. */
const MAX_NUMBER_LENGTH = 200;

function needsQuoting(text: string): boolean {
  return (
    (text.length <= MAX_NUMBER_LENGTH && MAYBE_NUMBER.test(text) && NUMBER.test(text.replace(/_/g, ''))) ||
    INDICATORS.includes(text) ||
    text.search(NEEDS_ESCAPE) >= 0 ||
    isForeignTemplate(text)
  );
}

/** Deeper values may contain themselves. */
const MAX_SEARCH_DEPTH = 100;

/**
 * Whether a value may contain a string that this module writes. Few documents do, and this search is several times
 * faster than a copy.
 */
function mayNeedPlaceholders(value: any, depth = 0): boolean {
  if (typeof value === 'string') return needsQuoting(value);
  if (value === null || typeof value !== 'object') return false;
  if (depth > MAX_SEARCH_DEPTH) return true;
  if (Array.isArray(value)) return value.some((item) => mayNeedPlaceholders(item, depth + 1));
  for (const key in value) {
    if (needsQuoting(key) || mayNeedPlaceholders(value[key], depth + 1)) return true;
  }
  return false;
}

/**
 * Returns a copy with the placeholder `\ue000<number>\ue001` for each string that this module writes. Values without
 * such strings are not copied, because cdk8s writes repeated objects as aliases.
 */
function withPlaceholders(value: unknown, texts: string[], copies: Map<object, unknown>): unknown {
  if (typeof value === 'string') return needsQuoting(value) ? `\ue000${texts.push(value) - 1}\ue001` : value;
  if (value === null || typeof value !== 'object') return value;
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return value;
  if (copies.has(value)) return copies.get(value);
  copies.set(value, value); // cdk8s rejects objects that contain themselves
  const before = texts.length;
  const copy = Array.isArray(value)
    ? value.map((item) => withPlaceholders(item, texts, copies))
    : Object.fromEntries(
        Object.entries(value).map(([key, item]) => [
          withPlaceholders(key, texts, copies),
          withPlaceholders(item, texts, copies),
        ]),
      );
  const result = texts.length > before ? copy : value;
  copies.set(value, result);
  return result;
}

/**
 * Writes a string in double quotes. With `indent` its line breaks stay visible, so that diffs are readable. Keys must
 * be on one line.
 */
function doubleQuote(text: string, indent?: string): string {
  const lines = text.split('\n').map((line) =>
    JSON.stringify(line)
      .slice(1, -1)
      .replace(NEEDS_ESCAPE, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .replace(/\{(?=\{)/g, isForeignTemplate(text) ? '\\x7b' : '{'),
  );
  // a backslash at the end of a line removes the line break and the following spaces
  if (indent === undefined) return `"${lines.join('\\n')}"`;
  return `"${lines.reduce((all, line, index) => (index === lines.length - 1 && line === '' ? `${all}\\n` : `${all}\\n\\\n${indent}${line.replace(/^ /, '\\ ')}`))}"`;
}

/** The faster form of each writer of cdk8s. It remembers how texts are written, until a synthesis ends. */
const fasterWriters = new WeakMap<object, (document: unknown) => string>();

/** Returns a replacement for a `Yaml.stringify` that writes strings so that all parsers read the same value. */
function safelyQuotingStringify(stringify: typeof Yaml.stringify): typeof Yaml.stringify {
  const write = fasterWriters.get(stringify) ?? fasterWriter((doc) => stringify.call(Yaml, doc));
  fasterWriters.set(stringify, write);
  return (...docs: any[]) => {
    const texts: string[] = [];
    const copies = new Map<object, unknown>();
    const yaml = docs
      .map((doc) => write(mayNeedPlaceholders(doc) ? withPlaceholders(doc, texts, copies) : doc))
      .join('---\n');
    if (texts.length === 0) return yaml;
    return yaml.replace(
      /^( *(?:- )*)(.*\ue000.*)$/gm,
      (_, lead: string, rest: string) =>
        `${lead}${rest.replace(/\ue000(\d+)\ue001(:?)/g, (__, index: string, colon: string) => doubleQuote(texts[Number(index)], colon ? undefined : ' '.repeat(lead.length + 2)) + colon)}`,
    );
  };
}

/** The `Yaml` classes, of all copies of cdk8s, whose `stringify` is currently replaced. */
const patchedWriters = new WeakSet<typeof Yaml>();

/**
 * Runs a function, during which `Yaml.stringify` quotes the strings that kubectl or Helm would misread. cdk8s has no
 * other way to choose a writer.
 */
export function runWithSafeQuoting<T>(run: () => T, writer = Yaml): T {
  if (patchedWriters.has(writer)) return run();
  const { stringify } = writer;
  writer.stringify = safelyQuotingStringify(stringify);
  patchedWriters.add(writer);
  try {
    return run();
  } finally {
    writer.stringify = stringify;
    patchedWriters.delete(writer);
  }
}

/** The apps that have a construct of this library. */
const registeredApps = new WeakSet<IConstruct>();
const wrappedPrototypes = new WeakSet<App>();

/**
 * Makes the app of a construct quote the strings that kubectl or Helm would misread, while it is synthesized. Other
 * apps are written by cdk8s alone. The methods are wrapped in the prototype, because jsii skips methods of an instance
 * when Python, Java or Go call them.
 */
export function enableSafeYamlQuoting({ node: { root } }: IConstruct): void {
  if (registeredApps.has(root)) return;
  registeredApps.add(root);
  const {
    App: { prototype },
    Yaml: writer,
  } = adoptApp(root);
  if (wrappedPrototypes.has(prototype)) return;
  wrappedPrototypes.add(prototype);
  prototype.synth = wrapSynthMethod(prototype.synth, writer);
  prototype.synthYaml = wrapSynthMethod(prototype.synthYaml, writer);
}

function wrapSynthMethod<T>(method: (this: App) => T, writer: typeof Yaml): (this: App) => T {
  return function () {
    if (!registeredApps.has(this)) return method.call(this);
    try {
      // `addValidation()` does not reach the methods of a second copy of cdk8s
      const synthesize = () => synthWithSingleValidation(this, () => withDeclaringLines(this, () => method.call(this)));
      return runWithSafeQuoting(() => runWithFileEndings(this, writer, synthesize), writer);
    } finally {
      fasterWriters.delete(writer.stringify);
    }
  };
}

/**
 * Returns a document as a text for a field of a manifest. The text does not depend on the constructs that were created
 * before. Its templates are not escaped, because the text as a whole is.
 */
export function embeddedYaml(document: unknown): string {
  return runWithoutForeignTemplates(() => runWithSafeQuoting(() => Yaml.stringify(document)));
}

/** The classes of a copy of cdk8s that write an app. */
interface Cdk8sCopy {
  readonly App: typeof App;
  readonly Yaml: typeof Yaml;
}

/**
 * Returns the copy of cdk8s that an app was created with, and makes the app resolve the library's lazy values. A
 * program loads two copies if the library is linked, or if the package manager installed two versions. Each copy
 * recognizes only its own `Lazy`.
 */
function adoptApp(root: IConstruct): Cdk8sCopy {
  if (App.prototype.isPrototypeOf(root) || !('resolvers' in root)) return { App, Yaml };
  (root as App).resolvers.push(new LazyResolver());
  const copy = loadedCopies().find((one) => one.App.prototype.isPrototypeOf(root));
  if (copy) return copy;
  warn('app/second-cdk8s', {
    path: 'app',
    what: 'cdk8s',
    problem:
      "the app uses another copy of cdk8s than cdk8s-data, whose writer can't be reached, so texts such as 0o22 and {{ are not quoted for kubectl and Helm",
    change: 'install only one: npm ls cdk8s shows the copies, and npm dedupe removes them',
  });
  return { App, Yaml };
}

function loadedCopies(): Cdk8sCopy[] {
  return Object.entries(require.cache ?? {})
    .filter(([file]) => /cdk8s[^\\/]*[\\/]lib[\\/]index\.js$/.test(file))
    .map(([, loaded]) => loaded?.exports)
    .filter((exported) => exported?.App && exported.Yaml);
}
