// Copies the programs of examples/ into the pages that show them.
import { readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';

const ROOT = join(__dirname, '..');
const EXAMPLE = /^<!-- example: (\S+) -->\n[^]*?^<!-- end of example -->$/gm;

/** Returns the page with the current text of each file that it names in a comment `<!-- example: path -->`. */
export function withExamples(page: string): string {
  return page.replace(EXAMPLE, (_block, path: string) => {
    const program = readFileSync(join(ROOT, path), 'utf8');
    return `<!-- example: ${path} -->\n\n\`\`\`ts nofixture\n${program}\`\`\`\n\n<!-- end of example -->`;
  });
}

/** Returns the pages that show an example, with their current programs, by their paths from the root. */
export function pagesWithExamples(): Record<string, string> {
  const files = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' });
  const paths = ['README.md', ...files.filter((file) => file.endsWith('.md')).map((file) => `docs/${file}`)];
  const pages = paths.map((path) => [path, readFileSync(join(ROOT, path), 'utf8')]);
  return Object.fromEntries(
    pages.filter(([, page]) => page.match(EXAMPLE)).map(([path, page]) => [path, withExamples(page)]),
  );
}

if (require.main === module) {
  for (const [path, page] of Object.entries(pagesWithExamples())) {
    if (page !== readFileSync(join(ROOT, path), 'utf8')) writeFileSync(join(ROOT, path), page);
  }
}
