import { existsSync, readdirSync, readFileSync } from 'fs';
import { dirname, join, relative } from 'path';
import { fragments, withoutCode } from './fragments';
import { pagesIn, root } from './pages';
import { Metrics } from '../../src';
import { allAlerts } from '../workloads/properties/all-alerts';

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

/** Returns source code with its constants for pages written out, so that `${PAGE}#backups` is a whole address. */
function withPagesWrittenOut(source: string): string {
  const expanded = source.replace(/manualPageUrl\('([^']+)'\)/g, "'docs/$1'");
  const pageOf = new Map(
    [...expanded.matchAll(/const (\w+) = '(docs\/[^']+)'/g)].map(([, name, page]) => [name, page]),
  );
  return expanded.replace(/\$\{(\w+)\}(?=#)/g, (variable, name) => pageOf.get(name) ?? variable);
}

function placesInFolder(folder: string): string[] {
  const places = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(ts|sh|py|java|go|yaml)$/.test(file) && !file.includes('node_modules'))
    .flatMap((file) => placesIn(withPagesWrittenOut(readFileSync(join(root, folder, file), 'utf8'))));
  return [...new Set(places)];
}

test('each page and heading that a docstring, an error or a script names exists', () => {
  const places = placesInFolder('src');
  expect(places.length).toBeGreaterThan(100);
  expect(places.filter(isMissing)).toEqual([]);
});

test.each(['conformance', 'examples'])('each page and heading that the code in %s names exists', (folder) => {
  expect(placesInFolder(folder).filter(isMissing)).toEqual([]);
});

test('each alert links to an existing heading with its name', () => {
  const alerts = allAlerts(Metrics.ofSystem());
  expect(alerts.length).toBeGreaterThan(100);
  const misdirected = alerts.filter(({ alert, annotations }) => {
    const [place = ''] = placesIn(annotations.runbook_url);
    return !place.endsWith(`#${alert.toLowerCase()}`) || isMissing(place);
  });
  expect(misdirected.map(({ alert, annotations }) => `${alert}: ${annotations.runbook_url}`)).toEqual([]);
});

test('the index of the manual links to each page', () => {
  const index = readFileSync(join(root, 'docs/README.md'), 'utf8');
  const listed = pagesIn('docs').map((page) => relative(join(root, 'docs'), page));
  expect(listed.filter((page) => page !== 'README.md' && !index.includes(`](${page})`))).toEqual([]);
});
