import type { Shapes } from '../prop-check/shapes';

/*
 * Messages are written with TypeScript. This file rewrites their code for Python: names in snake case, keyword
 * arguments, and dicts for structs. The table of props tells a struct from a map, and our names from those of other
 * systems. Quoted texts never change.
 */

let loadShapes: (() => Shapes) | undefined;

/** Gives this file the table of props, which only the package's entry can load. */
export function translateWith(shapes: () => Shapes): void {
  loadShapes = shapes;
}

/** Whether a Python program uses the library. jsii's runtime sets the variable. */
export function isPython(): boolean {
  return process.env.JSII_AGENT?.startsWith('Python') ?? false;
}

/** Returns a message with its code in the language of the program. Java and Go get TypeScript. */
export function inProgramLanguage(message: string): string {
  return isPython() && loadShapes ? toPython(loadShapes(), message) : message;
}

const TOKEN = new RegExp(
  [
    /(?<!\w)'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|\/\*.*?\*\//,
    /\b(?:new (?=[A-Z][\w.]*\()|const (?=\w+ = )|true or false)/,
    /(?:(?<=[)\]])\.|(?<![\w/.$<-]))[A-Za-z]\w*(?:\.[A-Za-z]\w*)*(?![\w/=-])(?:\(|: )?/,
    /\{(?: |$|(?=\}))| ?\}|\);$|[[\])]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gm',
);
/** The path and the props before the problem, whose colons are no code. */
const LABELS = /^\S.*?: (?:[^ :]+: )*/;
const VALUE = /^(?:['"[{]|-?\d|\.\.\.|true\b|false\b|new |\w+[.(][\w'{)])/;
const WORDS: Record<string, string> = {
  'new ': '',
  'const ': '',
  'true or false': 'True or False',
  'true': 'True',
  'false': 'False',
};
const KEYWORDS =
  /^(?:and|as|assert|async|class|continue|def|del|except|for|from|global|if|import|in|is|lambda|not|or|pass|raise|return|with|yield)$/;

/** An open bracket. An object is the `keywords` of a call, a nested `struct`, or a `map`, whose keys stay. */
interface Bracket {
  readonly kind: 'text' | 'call' | 'list' | 'keywords' | 'struct' | 'map';
  /** The props that an object can have. */
  readonly structs?: Record<string, string>[];
  /** The types that the next value can have. Undefined if they are unknown. */
  expected?: string[];
}

function snakeCase(name: string): string {
  return /^[a-z]/.test(name) ? name.replace(/(?<=[a-z0-9])[A-Z]/g, '_$&').toLowerCase() : name;
}

function identifier(name: string): string {
  return KEYWORDS.test(name) ? `${name}_` : snakeCase(name);
}

function toPython(shapes: Shapes, message: string): string {
  let open: Bracket[] = [];
  const translateLine = (line: string) => {
    const [, names, from] = /^import \{ (.*) \} from '(.*)';$/.exec(line) ?? [];
    if (from) return `from ${from.replace(/-/g, '_')} import ${names}`;
    const isDeclared = open.length > 1 && !/^ {2}(fix|or): |^\w/.test(line);
    if (!isDeclared) open = [{ kind: 'text', structs: Object.values(shapes.structs) }];
    const labelsEnd = /^(?:\}|new |const |[A-Z]\w+\.\w+\()/.test(line) ? 0 : (LABELS.exec(line)?.[0].length ?? 0);
    const comments: string[] = [];
    const code = line.replace(TOKEN, (token, offset: number) => {
      if (token.startsWith('/*')) {
        comments.push(`  # ${token.slice(3, -3)}`);
        return '';
      }
      const [before, after] = [line.slice(0, offset), line.slice(offset + token.length)];
      if (offset >= labelsEnd) return translateToken(shapes, open, token, before, after);
      // A construct's ID and a field of Kubernetes keep their spelling.
      const stays = /^['"]|^spec\./.test(token) || (offset === 0 && !token.includes('.'));
      return stays ? token : token.replace(/\w+/g, snakeCase);
    });
    return `${isDeclared && line.startsWith(' ') ? '  ' : ''}${code.trimEnd()}${comments.join('')}`;
  };
  return message.split('\n').map(translateLine).join('\n');
}

/** Returns a token in Python, and updates the open brackets. */
function translateToken(shapes: Shapes, open: Bracket[], token: string, before: string, after: string): string {
  const inner = open.at(-1)!;
  const isInCode = inner.kind !== 'text';
  if (/^['"]/.test(token)) return token;
  if (token.startsWith('{')) {
    open.push(objectBracket(shapes, inner, after));
    return open.at(-1)!.kind === 'keywords' ? '' : '{';
  }
  if (token.endsWith('}')) {
    if (inner.structs === undefined || !isInCode) return token;
    return open.pop()!.kind === 'keywords' ? '' : '}';
  }
  if (token === '[') open.push({ kind: 'list', expected: inner.expected });
  if (/^[)\]]/.test(token) && inner.kind === (token === ']' ? 'list' : 'call')) open.pop();
  if (/^[[\])]/.test(token)) return token === ');' && !before.includes(': ') ? ')' : token;
  if (Object.hasOwn(WORDS, token)) {
    return token.includes(' ') || isInCode || inner.expected || before.endsWith('got ') ? WORDS[token] : token;
  }
  const name = token.replace(/\($|: $/, '');
  if (token.endsWith('(')) {
    open.push({ kind: 'call', expected: lastParameterTypes(shapes, name) });
    return `${name.replace(/\w+/g, identifier)}(`;
  }
  const isShorthand = /[{,] $/.test(before) && /^,|^ \}/.test(after) && isInCode && inner.structs !== undefined;
  if (isShorthand || (token.endsWith(': ') && (isInCode || /^ {2}(fix:|or: ) $/.test(before) || VALUE.test(after)))) {
    const types = inner.structs?.flatMap((props) => (Object.hasOwn(props, name) ? [props[name]] : [])) ?? [];
    const value = isShorthand ? snakeCase(name) : '';
    if (!isInCode && types.length === 0) {
      inner.expected = undefined;
      return /^'/.test(after) && !/^(fix|or)$/.test(name) ? `'${name}': ` : translateName(shapes, token);
    }
    inner.expected = types;
    if (inner.kind === 'map') return `'${name}': ${value}`;
    return inner.kind === 'struct' ? `'${identifier(name)}': ${value}` : `${identifier(name)}=${value}`;
  }
  if (!isInCode) inner.expected = undefined;
  return translateName(shapes, token);
}

/** Returns a member of a class, a prop or a path of props in snake case. Other words stay. */
function translateName({ structs }: Shapes, token: string): string {
  const [first, ...others] = token.match(/\w+/g)!;
  const isProp = (name: string) => Object.values(structs).some((props) => Object.hasOwn(props, name));
  const isOurs = /^[A-Z]/.test(first) || (first !== 'spec' && isProp(others.at(-1) ?? first));
  return isOurs ? token.replace(/\w+/g, snakeCase) : token;
}

/** Returns the bracket for an object. `content` is the text after its brace. */
function objectBracket(shapes: Shapes, { kind, expected }: Bracket, content: string): Bracket {
  const [key] = /^\w+/.exec(content) ?? [];
  const structs = (expected ?? Object.keys(shapes.structs))
    .map((type) => shapes.structs[type.replace(/\[\]$/, '')])
    .filter((props) => props && (key === undefined ? !content.startsWith("'") : Object.hasOwn(props, key)));
  const isUnknown = expected === undefined;
  if (kind === 'call' && (isUnknown || structs.length > 0)) return { kind: 'keywords', structs };
  if (kind === 'map' || structs.length === 0 || (isUnknown && key === undefined)) {
    return { kind: 'map', structs: [], expected: [] };
  }
  return { kind: kind === 'text' && isUnknown ? 'keywords' : 'struct', structs };
}

/** Returns the types of the last parameter of the library's calls with a name, or undefined if it has none. */
function lastParameterTypes({ types }: Shapes, callee: string): string[] | undefined {
  const [name, receiver] = callee.split('.').reverse();
  const calls = Object.hasOwn(types, receiver)
    ? [types[receiver].statics[name]]
    : [types[name]?.constructs, ...Object.values(types).map(({ methods }) => methods[name])];
  const found = calls.flatMap((call) => Object.values(call?.takes ?? {}).slice(-1));
  return found.length > 0 ? found : undefined;
}
