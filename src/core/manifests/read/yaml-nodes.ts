import { Alias, isAlias, isMap, isScalar, isSeq, Node, parseAllDocuments, Scalar, YAMLMap } from 'yaml';
import { plainKey, plainValue } from './plain-value';
import { Fields } from '../value';
import { TOO_DEEP } from './nesting';
import { QUOTED } from './yaml-indentation';

/** A position in the text of a document, with a remark. */
interface TextRemark {
  readonly offset: number;
  readonly text: string;
}

/** Thrown if kubectl refuses a document. */
class Refused extends Error {
  public constructor(
    message: string,
    public readonly offset: number,
  ) {
    super(message);
  }
}

/** All values are read as texts. `plainValue` determines their types. */
const OPTIONS = { schema: 'failsafe', resolveKnownTags: false, uniqueKeys: false, logLevel: 'silent' } as const;

const TAG = 'tag:yaml.org,2002:';
const MERGE = '<<';

/*
 * The share of a document's values that aliases may yield: 99 % of up to 400,000 values, 10 % of 4,000,000 and more. These are the
 * limits of kubectl.
 * https://github.com/yaml/go-yaml/blob/v2/decode.go (allowedAliasRatio)
 */
const SMALL = 400_000;
const LARGE = 4_000_000;

/** Reads the first document of a text. kubectl ignores others, which can only follow on a line with `...`. */
export function readNodes(source: string): {
  readonly value?: unknown;
  readonly remarks: TextRemark[];
  readonly error?: TextRemark;
} {
  try {
    const [document, other] = parseAllDocuments(source, OPTIONS);
    if (document === undefined) return { value: null, remarks: [] };
    const [error] = document.errors;
    if (error) {
      return {
        remarks: [],
        error: {
          offset: error.pos[0],
          text: error.code === 'RESOURCE_EXHAUSTION' ? TOO_DEEP : firstLine(error.message),
        },
      };
    }
    const reader = new NodeReader(source);
    const value = reader.document(document.contents);
    const ignored = other?.contents
      ? [{ offset: offsetOf(other.contents), text: 'kubectl ignores content between ... and the next ---' }]
      : [];
    return { value, remarks: [...reader.remarks, ...ignored] };
  } catch (thrown) {
    if (thrown instanceof Refused) return { remarks: [], error: { offset: thrown.offset, text: thrown.message } };
    if (thrown instanceof RangeError) return { remarks: [], error: { offset: 0, text: TOO_DEEP } };
    throw thrown;
  }
}

function firstLine(message: string): string {
  return message.split('\n')[0].replace(/ at line \d+, column \d+:?$/, '');
}

/** The value of a document as kubectl reads it: aliases are copied, merges are resolved, and all keys are texts. */
class NodeReader {
  public readonly remarks: TextRemark[] = [];
  private readonly targets = new Map<Alias, Node>();
  /** The aliases that contain the current node. */
  private readonly open = new Set<Alias>();
  private values = 0;
  private copies = 0;

  public constructor(private readonly source: string) {}

  public document(contents: Node | null): unknown {
    this.link(contents, new Map(), false);
    return this.read(contents);
  }

  /** Finds the node of each alias: the last one before it that has the anchor. Refuses texts that the package `yaml` accepts and kubectl does not. */
  private link(node: unknown, anchors: Map<string, Node>, inBrackets: boolean): void {
    if (isAlias(node)) {
      const target = anchors.get(node.source);
      if (target === undefined) {
        throw new Refused(`alias *${node.source} without an anchor &${node.source} before it`, offsetOf(node));
      }
      this.targets.set(node, target);
    } else if (isScalar(node) || isMap(node) || isSeq(node)) {
      if (node.anchor !== undefined) anchors.set(node.anchor, node);
      if (isScalar(node)) return this.checkText(node, inBrackets);
      const parts = isMap(node) ? node.items.flatMap(({ key, value }) => [key, value]) : node.items;
      for (const part of parts) this.link(part, anchors, inBrackets || node.flow === true);
    }
  }

  private checkText(node: Scalar, inBrackets: boolean): void {
    const [from, to] = node.range!;
    if (inBrackets && isPlain(node) && node.source?.startsWith(':')) {
      refuse(`${node.source} between brackets, which needs quotes because it begins with a colon`, node);
    }
    // The package only looks at the last character of the document.
    if (to === this.source.length && /^["']/.test(this.source[from]) && !QUOTED.test(this.source.slice(from, to))) {
      refuse('a text without its closing quote', node);
    }
  }

  private read(node: unknown): unknown {
    this.count();
    if (isAlias(node)) return this.follow(node, (target) => this.read(target));
    if (isSeq(node)) return node.items.map((item) => this.read(item));
    if (isMap(node)) return this.fill({}, node);
    return isScalar(node) ? scalarValue(node) : null;
  }

  private count(): void {
    this.values++;
    if (this.open.size === 0) return;
    this.copies++;
    const allowed = 0.99 - 0.89 * Math.min(1, Math.max(0, (this.values - SMALL) / (LARGE - SMALL)));
    if (this.copies > 100 && this.values > 1000 && this.copies / this.values > allowed) {
      throw new Refused(
        'aliases that multiply: nearly all of the document would be copies',
        offsetOf([...this.open][0]),
      );
    }
  }

  private follow<T>(alias: Alias, read: (target: Node) => T): T {
    if (this.open.has(alias)) {
      throw new Refused(`anchor &${alias.source} that contains an alias of itself`, offsetOf(alias));
    }
    this.open.add(alias);
    const value = read(this.targets.get(alias)!);
    this.open.delete(alias);
    return value;
  }

  /** Later keys replace earlier ones, also those that `<<` adds. */
  private fill(map: Fields, node: YAMLMap): Fields {
    const own = new Set<string>();
    for (const { key, value } of node.items) {
      if (isScalar(key) && key.source === MERGE && (isPlain(key) || key.tag === `${TAG}merge`)) {
        for (const merged of isSeq(value) ? [...value.items].reverse() : [value]) this.merge(map, merged);
        continue;
      }
      const name = this.key(key);
      if (own.has(name) && this.open.size === 0) {
        this.remarks.push({ offset: offsetOf(key), text: 'the map already has this key: kubectl uses the last value' });
      }
      own.add(name);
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
    this.count();
    if (isAlias(node) && isMap(this.targets.get(node))) {
      this.follow(node, (target) => this.fill(map, target as YAMLMap));
    } else if (isMap(node)) {
      this.fill(map, node);
    } else {
      throw new Refused(`${MERGE} with a value that is no map`, offsetOf(node));
    }
  }

  private key(node: unknown): string {
    this.count();
    if (isAlias(node)) return this.follow(node, (target) => this.key(target));
    if (isMap(node) || isSeq(node)) throw new Refused('a map or a list as a key', offsetOf(node));
    const name =
      isScalar(node) && !isPlain(node)
        ? String(scalarValue(node))
        : plainKey(isScalar(node) ? (node.source ?? '') : '');
    return name ?? refuse('null as a key', node);
  }
}

/** Whether the text has neither quotes nor a type, so that it may be a number. */
function isPlain({ tag, type }: Scalar): boolean {
  return tag === undefined && (type === undefined || type === 'PLAIN');
}

const TYPES: Record<string, (value: unknown) => boolean> = {
  [`${TAG}bool`]: (value) => typeof value === 'boolean',
  [`${TAG}float`]: (value) => typeof value === 'number' || typeof value === 'bigint',
  [`${TAG}int`]: (value) => Number.isInteger(value) || typeof value === 'bigint',
  [`${TAG}null`]: (value) => value === null,
};

function scalarValue(node: Scalar): unknown {
  const { source = '', tag = '' } = node;
  if (tag === `${TAG}binary`) return Buffer.from(source, 'base64').toString();
  const isOfType = Object.hasOwn(TYPES, tag) ? TYPES[tag] : undefined;
  if (!isPlain(node) && !isOfType) return source;
  const value = plainValue(source);
  if (typeof value === 'number' && !Number.isFinite(value)) {
    return refuse(`${source}, which no JSON number can express`, node);
  }
  return isOfType?.(value) === false
    ? refuse(`${source}, which is not of the type !!${tag.slice(TAG.length)}`, node)
    : value;
}

function refuse(message: string, node: unknown): never {
  throw new Refused(message, offsetOf(node));
}

function offsetOf(node: unknown): number {
  return (node as Node | undefined)?.range?.[0] ?? 0;
}
