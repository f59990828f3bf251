// A user's program as plain data, which can be edited, compared and printed, and its synthesis.
import * as cdk8s from 'cdk8s';
import * as plus from 'cdk8s-plus-27';
import { OwnEngine } from './own-engine';
import * as library from '../../../../src';
import { fixesOf } from '../../../messages';

/**
 * In all values, a text that begins with `=` is code, and an object with the key `$` is a call of that function with
 * the other keys as its argument. Code can use `chart`, and the constructs that were declared before.
 */
export interface Program {
  readonly platform?: object;
  /** Constructs that the last one uses, by their variable and id. */
  readonly others?: Record<string, object>;
  /** The construct under test, which has the id `work`. */
  readonly work: Record<string, any>;
  /** Calls of its methods, by the name of the method. */
  readonly calls?: Record<string, object>;
  readonly patch?: Patch;
}

/** A patch of the last object of these kinds. Without a value it removes the field. */
export interface Patch {
  readonly kinds: string[];
  readonly path: string;
  readonly value?: unknown;
}

/** New values by their path in a program, such as `work.guarantees.survives`. Undefined removes a value. */
export type Changes = Record<string, unknown>;

export interface PrintedError {
  /** The id of the construct. */
  readonly id: string;
  readonly rule: string;
  readonly problem: string;
  readonly alternatives: string[];
  /** Whether the error says that a patch causes it. */
  readonly isOfPatch: boolean;
}

/** The errors of rules, and any other error. */
export interface Outcome {
  readonly errors: PrintedError[];
  readonly refusal?: string;
}

/** Returns a changed copy. A key with dots is written in brackets: `config['a.b']`. */
export function withChanges(program: Program, changes: Changes): Program {
  const copy = JSON.parse(JSON.stringify(program));
  for (const [path, value] of Object.entries(changes)) {
    const keys = [...path.matchAll(/\['(.+?)'\]|([^.[]+)/g)].map(([, quoted, plain]) => quoted ?? plain);
    const last = keys.pop()!;
    const parent = keys.reduce((object, key) => (value === undefined ? object?.[key] : (object[key] ??= {})), copy);
    if (parent) parent[last] = value && JSON.parse(JSON.stringify(value));
  }
  return JSON.parse(JSON.stringify(copy));
}

const NAMES = Object.fromEntries(
  Object.entries({ ...cdk8s, ...plus, ...library, OwnEngine }).filter(([name]) => /^[A-Z]/.test(name)),
);

function run(code: string, variables: Record<string, unknown>): any {
  const scope: Record<string, unknown> = variables;
  const used = [...new Set(code.match(/\w+/g))].filter((name) => name in NAMES || Object.hasOwn(scope, name));
  return new Function(...used, `return ${code};`)(...used.map((name) => scope[name] ?? NAMES[name]));
}

/** `leading`: the arguments of a call before the object, as code. */
function evaluate(value: any, variables: Record<string, unknown>, leading = ''): any {
  if (typeof value === 'string' && value.startsWith('=')) return run(value.slice(1), variables);
  if (Array.isArray(value)) return value.map((item) => evaluate(item, variables));
  if (typeof value !== 'object' || value === null) return value;
  const { $: callee, $first: first, ...fields } = value;
  const argument = Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, evaluate(field, variables)]));
  if (callee === undefined) return argument;
  const before = first === undefined ? leading : 'first, ';
  const last = first === undefined || Object.keys(fields).length > 0 ? 'argument' : '';
  return run(`${callee}(${before}${last})`, { ...variables, argument, first: evaluate(first, variables) });
}

function declare({ platform, others, work, calls = {}, patch }: Program): cdk8s.Chart {
  const chart = new cdk8s.Chart(new cdk8s.App(), 'shop', { namespace: 'shop' });
  evaluate(platform, {})?.applyTo(chart);
  const variables: Record<string, any> = { chart };
  for (const [id, construct] of Object.entries({ ...others, work })) {
    variables[id] = evaluate(construct, variables, `chart, '${id}', `);
  }
  for (const [method, options] of Object.entries(calls)) {
    evaluate({ $: `work.${method}`, ...options }, variables, "'orders', ");
  }
  if (patch) applyPatch(variables.work, patch);
  return chart;
}

function applyPatch(work: library.DataCluster, { kinds, path, value }: Patch): void {
  const objects = work.node.findAll().filter((each) => cdk8s.ApiObject.isApiObject(each));
  const target = objects.filter(({ kind }) => kinds.includes(kind)).pop();
  target?.addJsonPatch(value === undefined ? cdk8s.JsonPatch.remove(path) : cdk8s.JsonPatch.add(path, value));
}

const RULE_ERROR = /^shop\/(\w+): (.*?)(?: \(after the patch of .*\))? \[([a-z]+\/[a-z-]+)\]\n/;

function readErrors(lines: string[]): Outcome {
  const errors = lines.flatMap((line) => {
    const [, id, problem, rule] = RULE_ERROR.exec(line) ?? [];
    if (!rule) return [];
    const alternatives = fixesOf(line);
    return [{ id, rule, problem, alternatives, isOfPatch: alternatives.includes('remove the patch') }];
  });
  return { errors, refusal: lines.find((line) => !RULE_ERROR.test(line)) };
}

const outcomes = new Map<string, Outcome>();

/** Validates a program as cdk8s does before it writes the manifests. */
export function synthesize(program: Program): Outcome {
  const key = JSON.stringify(program);
  if (!outcomes.has(key)) outcomes.set(key, synthesizeOnce(program));
  return outcomes.get(key)!;
}

function synthesizeOnce(program: Program): Outcome {
  try {
    const constructs = declare(program).node.findAll();
    const lines = constructs.flatMap(({ node }) => node.validate());
    return readErrors(lines);
  } catch (error: any) {
    return { errors: [], refusal: error.message };
  }
}
