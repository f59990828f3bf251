import type { Alias, Node, Scalar, YAMLMap } from 'yaml';
import { TOO_DEEP_MESSAGE } from './nesting';
import { parsePlainKey, parsePlainScalar } from './plain-value';
import { QUOTED } from './yaml-indentation';
import { yaml } from './yaml-package';
import { Fields } from '../value';

/** A position in the text of a document, with a remark. */
interface TextRemark {
  readonly offset: number;
  readonly text: string;
}

/** Thrown if kubectl refuses a document. */
class InvalidYamlError extends Error {
  public constructor(
    message: string,
    public readonly offset: number,
  ) {
    super(message);
  }
}

/** All values are read as texts. `parsePlainScalar` determines their types. */
const OPTIONS = { schema: 'failsafe', resolveKnownTags: false, uniqueKeys: false, logLevel: 'silent' } as const;

const TAG_PREFIX = 'tag:yaml.org,2002:';
const MERGE_KEY = '<<';

/*
 * The share of a document's values that aliases may yield: 99 % of up to 400,000 values, 10 % of 4,000,000 and more.
 * These are the limits of kubectl.
 * https://github.com/yaml/go-yaml/blob/v2/decode.go (allowedAliasRatio)
 */
const SMALL_DOCUMENT_VALUES = 400_000;
const LARGE_DOCUMENT_VALUES = 4_000_000;

/** Reads the first document of a text. kubectl ignores others, which can only follow on a line with `...`. */
export function parseWithFullParser(source: string): {
  readonly value?: unknown;
  readonly remarks: TextRemark[];
  readonly error?: TextRemark;
} {
  try {
    const [document, secondDocument] = yaml().parseAllDocuments(source, OPTIONS);
    if (document === undefined) return { value: null, remarks: [] };
    const [error] = document.errors;
    if (error) {
      return {
        remarks: [],
        error: {
          offset: error.pos[0],
          text: error.code === 'RESOURCE_EXHAUSTION' ? TOO_DEEP_MESSAGE : messageWithoutSource(error.message),
        },
      };
    }
    const reader = new NodeReader(source);
    const value = reader.readDocument(document.contents);
    const ignored = secondDocument?.contents
      ? [{ offset: offsetOf(secondDocument.contents), text: 'kubectl ignores content between ... and the next ---' }]
      : [];
    return { value, remarks: [...reader.remarks, ...ignored] };
  } catch (thrown) {
    if (thrown instanceof InvalidYamlError) {
      return { remarks: [], error: { offset: thrown.offset, text: thrown.message } };
    }
    if (thrown instanceof RangeError) return { remarks: [], error: { offset: 0, text: TOO_DEEP_MESSAGE } };
    throw thrown;
  }
}

/** Omits the position, and the text that the parser quotes, which may be a password without quotes. */
function messageWithoutSource(message: string): string {
  return message
    .split('\n')[0]
    .replace(/ at line \d+, column \d+:?$|(?<=characters|token|stream|document|tag): .*/, '');
}

/** The value of a document as kubectl reads it: aliases are copied, merges are resolved, and all keys are texts. */
class NodeReader {
  public readonly remarks: TextRemark[] = [];
  private readonly aliasTargets = new Map<Alias, Node>();
  /** The aliases that contain the current node. */
  private readonly enclosingAliases = new Set<Alias>();
  private valueCount = 0;
  private aliasedValueCount = 0;

  public constructor(private readonly source: string) {}

  public readDocument(contents: Node | null): unknown {
    this.linkAliases(contents, new Map(), false);
    return this.read(contents);
  }

  /**
   * Finds the node of each alias: the last one before it that has the anchor. Refuses texts that the package `yaml`
   * accepts and kubectl does not.
   */
  private linkAliases(node: unknown, anchors: Map<string, Node>, inBrackets: boolean): void {
    if (yaml().isAlias(node)) {
      const target = anchors.get(node.source);
      if (target === undefined) {
        throw new InvalidYamlError('an alias (*) without an anchor (&) of its name before it', offsetOf(node));
      }
      this.aliasTargets.set(node, target);
    } else if (yaml().isScalar(node) || yaml().isMap(node) || yaml().isSeq(node)) {
      if (node.anchor !== undefined) anchors.set(node.anchor, node);
      if (yaml().isScalar(node)) return this.checkText(node, inBrackets);
      const parts = yaml().isMap(node) ? node.items.flatMap(({ key, value }) => [key, value]) : node.items;
      for (const part of parts) this.linkAliases(part, anchors, inBrackets || node.flow === true);
    }
  }

  private checkText(node: Scalar, inBrackets: boolean): void {
    const [from, to] = node.range!;
    if (inBrackets && isPlain(node) && node.source?.startsWith(':')) {
      refuseNode('a value between brackets, which needs quotes because it begins with a colon', node);
    }
    // The package only looks at the last character of the document.
    if (to === this.source.length && /^["']/.test(this.source[from]) && !QUOTED.test(this.source.slice(from, to))) {
      refuseNode('a text without its closing quote', node);
    }
  }

  private read(node: unknown): unknown {
    this.countValue();
    if (yaml().isAlias(node)) return this.followAlias(node, (target) => this.read(target));
    if (yaml().isSeq(node)) return node.items.map((item) => this.read(item));
    if (yaml().isMap(node)) return this.fillMap({}, node);
    return yaml().isScalar(node) ? scalarValue(node) : null;
  }

  /** Counts a value, and throws if aliases yield a larger share of the document than kubectl allows. */
  private countValue(): void {
    this.valueCount++;
    if (this.enclosingAliases.size === 0) return;
    this.aliasedValueCount++;
    const allowed =
      0.99 -
      0.89 *
        Math.min(
          1,
          Math.max(0, (this.valueCount - SMALL_DOCUMENT_VALUES) / (LARGE_DOCUMENT_VALUES - SMALL_DOCUMENT_VALUES)),
        );
    if (this.aliasedValueCount > 100 && this.valueCount > 1000 && this.aliasedValueCount / this.valueCount > allowed) {
      throw new InvalidYamlError(
        'aliases that multiply: nearly all of the document would be copies',
        offsetOf([...this.enclosingAliases][0]),
      );
    }
  }

  private followAlias<T>(alias: Alias, read: (target: Node) => T): T {
    if (this.enclosingAliases.has(alias)) {
      throw new InvalidYamlError(`anchor &${alias.source} that contains an alias of itself`, offsetOf(alias));
    }
    this.enclosingAliases.add(alias);
    const value = read(this.aliasTargets.get(alias)!);
    this.enclosingAliases.delete(alias);
    return value;
  }

  /**
   * Adds the entries of a node to a map, and returns that map. Later keys replace earlier ones, also those that `<<`
   * adds.
   */
  private fillMap(map: Fields, node: YAMLMap): Fields {
    const seenKeys = new Set<string>();
    for (const { key, value } of node.items) {
      if (yaml().isScalar(key) && key.source === MERGE_KEY && (isPlain(key) || key.tag === `${TAG_PREFIX}merge`)) {
        for (const merged of yaml().isSeq(value) ? [...value.items].reverse() : [value]) this.merge(map, merged);
        continue;
      }
      const name = this.readKey(key);
      if (seenKeys.has(name) && this.enclosingAliases.size === 0) {
        this.remarks.push({ offset: offsetOf(key), text: 'the map already has this key: kubectl uses the last value' });
      }
      seenKeys.add(name);
      // An assignment to __proto__ would set the prototype.
      Object.defineProperty(map, name, {
        value: this.read(value),
        configurable: true,
        enumerable: true,
        writable: true,
      });
    }
    return map;
  }

  private merge(map: Fields, node: unknown): void {
    this.countValue();
    if (yaml().isAlias(node) && yaml().isMap(this.aliasTargets.get(node))) {
      this.followAlias(node, (target) => this.fillMap(map, target as YAMLMap));
    } else if (yaml().isMap(node)) {
      this.fillMap(map, node);
    } else {
      throw new InvalidYamlError(`${MERGE_KEY} with a value that is no map`, offsetOf(node));
    }
  }

  private readKey(node: unknown): string {
    this.countValue();
    if (yaml().isAlias(node)) return this.followAlias(node, (target) => this.readKey(target));
    if (yaml().isMap(node) || yaml().isSeq(node)) {
      throw new InvalidYamlError('a map or a list as a key', offsetOf(node));
    }
    const name =
      yaml().isScalar(node) && !isPlain(node)
        ? String(scalarValue(node))
        : parsePlainKey(yaml().isScalar(node) ? (node.source ?? '') : '');
    return name ?? refuseNode('null as a key', node);
  }
}

/** Whether the text has neither quotes nor a type, so that it may be a number. */
function isPlain({ tag, type }: Scalar): boolean {
  return tag === undefined && (type === undefined || type === 'PLAIN');
}

const TYPE_CHECKS_BY_TAG: Record<string, (value: unknown) => boolean> = {
  [`${TAG_PREFIX}bool`]: (value) => typeof value === 'boolean',
  [`${TAG_PREFIX}float`]: (value) => typeof value === 'number' || typeof value === 'bigint',
  [`${TAG_PREFIX}int`]: (value) => Number.isInteger(value) || typeof value === 'bigint',
  [`${TAG_PREFIX}null`]: (value) => value === null,
};

function scalarValue(node: Scalar): unknown {
  const { source = '', tag = '' } = node;
  if (tag === `${TAG_PREFIX}binary`) return Buffer.from(source, 'base64').toString();
  const isOfType = Object.hasOwn(TYPE_CHECKS_BY_TAG, tag) ? TYPE_CHECKS_BY_TAG[tag] : undefined;
  if (!isPlain(node) && !isOfType) return source;
  const value = parsePlainScalar(source);
  if (typeof value === 'number' && !Number.isFinite(value)) {
    return refuseNode(`${source}, which no JSON number can express`, node);
  }
  return isOfType?.(value) === false
    ? refuseNode(`a value that is not of the type !!${tag.slice(TAG_PREFIX.length)}`, node)
    : value;
}

function refuseNode(message: string, node: unknown): never {
  throw new InvalidYamlError(message, offsetOf(node));
}

function offsetOf(node: unknown): number {
  return (node as Node | undefined)?.range?.[0] ?? 0;
}
