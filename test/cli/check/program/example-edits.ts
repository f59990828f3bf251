// Finds the props in the examples that a test can edit without knowing them.
import { existsSync, readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import * as ts from 'typescript';
import shapes from '../../../../src/core/prop-check/shapes.json';
import { Program } from '../../../released/programs';

const EXAMPLES = join(__dirname, '../../../../examples');

/** These render a chart with helm, or define their own classes. */
const OTHER_EXAMPLES = ['company', 'shop'];

export interface ExampleEdit {
  /** The constructor or method that gets the prop. */
  readonly callee: string;
  readonly prop: string;
  readonly edited: Program;
}

export const EXAMPLE_PROGRAMS: readonly Program[] = readdirSync(EXAMPLES)
  .filter((name) => existsSync(join(EXAMPLES, name, 'main.ts')) && !OTHER_EXAMPLES.includes(name))
  .map((name) => {
    const files = readdirSync(join(EXAMPLES, name)).filter((file) => file.endsWith('.ts'));
    const paths = files.map((file) => join(EXAMPLES, name, file));
    const sources = Object.fromEntries(paths.map((path) => [path, readFileSync(path, 'utf8')]));
    return { name, main: join(EXAMPLES, name, 'main.ts'), sources };
  });

const METHODS = new Set(Object.values(shapes.types).flatMap(({ methods }) => Object.keys(methods)));

function findLibraryCallee(node: ts.Node): string | undefined {
  if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return undefined;
  const callee = node.expression;
  const isClass = (name: ts.Node) => Object.hasOwn(shapes.types, name.getText());
  if (isClass(callee)) return callee.getText();
  if (!ts.isPropertyAccessExpression(callee)) return undefined;
  if (isClass(callee.expression)) return callee.getText();
  return METHODS.has(callee.name.text) ? callee.name.text : undefined;
}

/** Returns other values for a literal, of which synthesis refuses many. */
function otherValues(node: ts.Node): string[] {
  const text = node.getText();
  if (ts.isNumericLiteral(node)) return [Number(node.text) * 2, Math.ceil(Number(node.text) / 2)].map(String);
  if (ts.isStringLiteral(node)) return [`${text.slice(0, -1)}2${text.at(-1)}`];
  return { true: ['false'], false: ['true'] }[text] ?? [];
}

/** Returns the edits of single props. Of a prop in a list, a report names the list. */
export function listEdits(program: Program): ExampleEdit[] {
  return Object.entries(program.sources).flatMap(([path, text]) => listEditsOfFile(program, path, text));
}

function listEditsOfFile(program: Program, path: string, text: string): ExampleEdit[] {
  const edits: ExampleEdit[] = [];
  const visit = (node: ts.Node, callee?: string, prop?: string, isInList = false) => {
    if (callee && prop) {
      for (const value of otherValues(node).filter((other) => other !== node.getText())) {
        const source = text.slice(0, node.getStart()) + value + text.slice(node.getEnd());
        edits.push({ callee, prop, edited: { ...program, sources: { ...program.sources, [path]: source } } });
      }
    }
    if (ts.isPropertyAssignment(node)) {
      visit(node.initializer, callee, isInList || !callee ? prop : node.name.getText(), isInList);
    } else if (ts.isNewExpression(node)) {
      node.forEachChild((child) => visit(child, findLibraryCallee(node)));
    } else {
      const [inner, isList] = [callee ?? findLibraryCallee(node), ts.isArrayLiteralExpression(node)];
      node.forEachChild((child) => visit(child, inner, prop, isInList || (isList && prop !== undefined)));
    }
  };
  visit(ts.createSourceFile(path, text, ts.ScriptTarget.ES2022, true));
  return edits;
}
