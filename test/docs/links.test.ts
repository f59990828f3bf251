import { existsSync, readdirSync, readFileSync } from 'fs';
import { dirname, join, relative } from 'path';
import { fragments, withoutCode } from './fragments';
import { pagesIn, root } from './pages';

const pages = [
  ...['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'ARCHITECTURE.md', 'DESIGN.md', 'SECURITY.md'].map((file) =>
    join(root, file),
  ),
  ...['docs', 'bench', 'conformance', 'examples'].flatMap(pagesIn),
];

function brokenLinks(page: string): string[] {
  return [...withoutCode(readFileSync(page, 'utf8')).matchAll(/\]\((?!\w+:)([^)\s]*)\)/g)]
    .map(([, link]) => link)
    .filter((link) => {
      const [file, fragment] = link.split('#');
      const target = file === '' ? page : join(dirname(page), file);
      return (
        !existsSync(target) || (fragment !== undefined && target.endsWith('.md') && !fragments(target).has(fragment))
      );
    });
}

test.each(pages.map((page) => [relative(root, page), page]))(
  'every link in %s leads to an existing page and heading',
  (_name, page) => {
    expect(brokenLinks(page)).toEqual([]);
  },
);

/**
 * Returns the places in the manual that a text names, such as `docs/runbooks/kafka.md#kafkavolumefull`. docs/src and
 * docs/content belong to other projects.
 */
function placesIn(text: string): string[] {
  return [
    ...text.matchAll(
      /(?:(?<![\w./}-])|(?<=cdk8s-data\/blob\/main\/))docs\/(?!src\/|content\/)[\w/-]+\.md(?:#[\w-]+)?/g,
    ),
  ].map(([place]) => place);
}

function isMissing(place: string): boolean {
  const [file, fragment] = place.split('#');
  return !existsSync(join(root, file)) || (fragment !== undefined && !fragments(join(root, file)).has(fragment));
}

const sources = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' }).filter((file) =>
  /\.(ts|sh|py)$/.test(file),
);
const namedBySources = [...new Set(sources.flatMap((file) => placesIn(readFileSync(join(root, 'src', file), 'utf8'))))];

test('each page and heading that a docstring, an error or a script names exists', () => {
  expect(namedBySources.length).toBeGreaterThan(40);
  expect(namedBySources.filter(isMissing)).toEqual([]);
});

test('the index of the manual links to each page', () => {
  const index = readFileSync(join(root, 'docs/README.md'), 'utf8');
  const listed = pagesIn('docs').map((page) => relative(join(root, 'docs'), page));
  expect(listed.filter((page) => page !== 'README.md' && !index.includes(`](${page})`))).toEqual([]);
});
