// Reads a TypeScript file for the key of a proof.
import { posix } from 'path';
import ts from 'typescript';

export interface ParsedModule {
  /** The code without comments, white space and trailing commas. */
  readonly tokens: string[];
  /** The specifiers of imports and re-exports, except those of `import type`. */
  readonly imports: string[];
  /** All string literals, because any of them may name a file. */
  readonly strings: string[];
  /** For each call such as `join(__dirname, 'recorded', name)`, the path up to the first variable. */
  readonly dirnamePaths: string[];
}

export function parseModule(text: string): ParsedModule {
  const options = { languageVersion: ts.ScriptTarget.Latest, jsDocParsingMode: ts.JSDocParsingMode.ParseNone };
  const source = ts.createSourceFile('module.ts', text, options);
  const parsed: ParsedModule = { tokens: [], imports: [], strings: [], dirnamePaths: [] };
  const visit = (node: ts.Node) => {
    const specifier = findSpecifier(node);
    if (specifier && ts.isStringLiteralLike(specifier)) parsed.imports.push(specifier.text);
    if (ts.isStringLiteralLike(node)) parsed.strings.push(node.text);
    if (ts.isCallExpression(node) && node.arguments[0]?.getText(source) === '__dirname') {
      parsed.dirnamePaths.push(joinLeadingLiterals(node.arguments.slice(1)));
    }
    if (ts.isToken(node)) parsed.tokens.push(node.getText(source));
    const children = node.getChildren(source);
    const hasTrailingComma = children.at(-1)?.kind === ts.SyntaxKind.CommaToken;
    (hasTrailingComma ? children.slice(0, -1) : children).forEach(visit);
  };
  visit(source);
  return parsed;
}

/** Returns the name of the module that a node loads. */
function findSpecifier(node: ts.Node): ts.Expression | undefined {
  if (ts.isImportDeclaration(node)) {
    return node.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword ? undefined : node.moduleSpecifier;
  }
  if (ts.isExportDeclaration(node)) {
    return node.moduleSpecifier;
  }
  if (ts.isCallExpression(node)) {
    const isRequire = ts.isIdentifier(node.expression) && node.expression.text === 'require';
    return isRequire || node.expression.kind === ts.SyntaxKind.ImportKeyword ? node.arguments[0] : undefined;
  }
  return undefined;
}

function joinLeadingLiterals([first, ...rest]: readonly ts.Expression[]): string {
  return first && ts.isStringLiteralLike(first) ? posix.join(first.text, joinLeadingLiterals(rest)) : '.';
}
