// Removes comments from sources, so that artifacts and proofs stay valid if only a comment changes.
import { extname } from 'path';

const SLASHES = new Set(['.c', '.go', '.java', '.js', '.mjs', '.ts']);
const HASHES = new Set(['.properties', '.py', '.sh', '.yaml', '.yml']);

/** Comments with a meaning for tools: `//go:build`, `// +kubebuilder:...`. */
const DIRECTIVE = /^\s*\/\/(go:| ?\+)/;

/**
 * Removes lines that contain only a comment. Comments after code remain, because finding them needs a parser for each
 * language. Files in other formats are returned unchanged.
 */
export function withoutComments(file: string, content: Buffer): string | Buffer {
  if (SLASHES.has(extname(file))) return withoutSlashes(content.toString());
  if (HASHES.has(extname(file)) || content.subarray(0, 2).toString() === '#!') {
    return content.toString().replace(/^[ \t]*#(?!!).*\n/gm, '');
  }
  return content;
}

function withoutSlashes(text: string): string {
  let inside = false;
  return text
    .split('\n')
    .filter((line) => {
      const opens = !inside && /^\s*\/\*/.test(line);
      if (!inside && !opens) return DIRECTIVE.test(line) || !/^\s*\/\//.test(line);
      const end = line.indexOf('*/', opens ? line.indexOf('/*') + 2 : 0);
      inside = end < 0;
      return end >= 0 && line.slice(end + 2).trim() !== '';
    })
    .join('\n');
}
