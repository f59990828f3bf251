// The places of the manual: on disk, in the repository, and on the site.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
export const DOCS = join(ROOT, 'docs');

interface Package {
  readonly name: string;
  readonly description: string;
  readonly repository: { readonly url: string };
}

export const PACKAGE: Package = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
export const REPOSITORY = PACKAGE.repository.url.replace(/\.git$/, '');

/** Returns the Markdown of a page, which is a path below docs/. */
export function readPage(page: string): string {
  return readFileSync(join(DOCS, page), 'utf8');
}

/** GitHub shows a folder's README.md, and a web server its index. */
export function renameReadme(path: string): string {
  return path.replace(/(^|\/)README\.md(?=#|$)/, '$1index.md');
}
