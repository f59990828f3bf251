// `npm run test:site`: opens the built site in Chromium.
import { readdirSync, readFileSync } from 'fs';
import { Server } from 'http';
import { join } from 'path';
import { Browser, Page } from 'playwright-core';
import { search, serveSite } from './site';
import { startChromium } from '../../build/chromium';
import { fragments } from '../docs/fragments';

const DOCS = join(__dirname, '../../docs');
const REPOSITORY = 'https://github.com/cdk8s-data/cdk8s-data';

const PAGES = readdirSync(DOCS, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'));

const addressOf = (file: string) => file.replace(/README\.md$/, '').replace(/\.md$/, '.html');
const fileOf = (address: string) => address.replace(/(^|\/)$/, '$1README.md').replace(/\.html$/, '.md');

let browser: Browser;
let server: Server;
let site: string;
let page: Page;
/** Errors of scripts, failed requests, and requests for other sites. */
let problems: string[] = [];

beforeAll(async () => {
  ({ server, url: site } = await serveSite());
  browser = await startChromium();
  page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('request', (request) => !request.url().startsWith(site) && problems.push(request.url()));
});
afterEach(() => {
  const found = problems;
  problems = [];
  expect(found).toEqual([]);
});
afterAll(async () => {
  await browser.close();
  server.close();
});

/** Opens a page, and waits until Vue has taken it over and has drawn its diagrams. */
async function open(file: string): Promise<void> {
  await page.goto(site + addressOf(file));
  await page.waitForFunction(`document.querySelector('#app').__vue_app__ !== undefined`);
  await page.waitForFunction(`document.querySelector('.diagram[aria-busy=true]') === null`);
}

function linksIn(selector: string): Promise<string[]> {
  return page.locator(`${selector} a[href]`).evaluateAll((links) => links.map((link) => link.href));
}

/** The test of each page shows that the site has the fragments that GitHub has. */
function isDead(link: string): boolean {
  const [address, fragment] = decodeURI(link.slice(site.length)).split('#');
  const file = fileOf(address);
  return !PAGES.includes(file) || (fragment !== undefined && !fragments(join(DOCS, file)).has(fragment));
}

test.each(PAGES)(
  '%s has the anchors that it has on GitHub, its diagrams and images, and no dead link',
  async (file) => {
    await open(file);

    const ids = await page.locator('main [id]').evaluateAll((elements) => elements.map(({ id }) => id));
    expect([...fragments(join(DOCS, file))].filter((fragment) => !ids.includes(fragment))).toEqual([]);

    const diagrams = readFileSync(join(DOCS, file), 'utf8').match(/^ *```mermaid$/gm) ?? [];
    expect(await page.locator('.diagram > div > svg').count()).toBe(diagrams.length);

    const widths = await page.locator('main img').evaluateAll((images) => images.map((image) => image.naturalWidth));
    expect(widths).not.toContain(0);

    const links = await linksIn('main');
    expect(links.filter((link) => link.startsWith(site) && isDead(link))).toEqual([]);
  },
);

test('the sidebar has the sections of the index, and each page once', async () => {
  await open('README.md');
  const listed = (await linksIn('.VPSidebar')).map((link) => fileOf(link.slice(site.length)));
  const expected = PAGES.filter((file) => file !== 'README.md');
  expect(listed.sort()).toEqual(expected.sort());

  const sections = await page.locator('.VPSidebar h2').allTextContents();
  const index = readFileSync(join(DOCS, 'README.md'), 'utf8');
  expect(sections.length).toBeGreaterThan(3);
  expect(sections.filter((section) => !index.includes(`\n## ${section}\n`))).toEqual([]);
});

test('links to files and folders outside of the manual lead to the repository', async () => {
  await open('README.md');
  expect(await linksIn('main')).toContain(`${REPOSITORY}/blob/main/API.md`);
  await open('guide.md');
  expect(await linksIn('main')).toContain(`${REPOSITORY}/tree/main/examples/shop`);
});

test('double braces in a line of text are shown as they are written', async () => {
  await open('design-decisions.md');
  expect(await page.locator('main code').allTextContents()).toContain('{{');
});

test('a diagram is drawn again for the dark theme', async () => {
  await open('architecture.md');
  const light = await page.locator('.diagram svg').first().getAttribute('id');
  await page.locator('.VPNavBarAppearance').getByRole('switch').click();
  await page.locator(`#${light}`).waitFor({ state: 'detached' });
  expect(await page.locator('.diagram svg').first().isVisible()).toBe(true);
});

test('a diagram is not shrunk to the width of a phone', async () => {
  const desktop = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 800 });
  await open('commands/README.md');
  const diagram = await page.locator('.diagram svg').boundingBox();
  await page.setViewportSize(desktop);
  expect(diagram!.width).toBeGreaterThan(390);
});

describe('the search', () => {
  beforeAll(() => open('README.md'));

  const addresses = async (query: string) => (await search(page, query)).map(({ address }) => address);
  const firstThree = async (query: string) => (await addresses(query)).slice(0, 3);

  test.each([
    ['how do I restore postgres to a point in time', /^tasks\/restore\.html#.*pitr/],
    ['Which Kafka versions are supported?', /^reference\/versions\.html/],
    ['can I train on spot nodes', /^training\/.*spot/],
    ['argocd sync order', /^gitops\.html#sync-order/],
    ['will I lose data if I rename or delete a construct', /^tasks\/rename\.html/],
  ])('answers the question "%s" within three hits', async (query, answer) => {
    expect(await firstThree(query)).toContainEqual(expect.stringMatching(answer));
  });

  test('ignores stop words, the forms of a word, and the spelling of a name', async () => {
    expect(await addresses('how do I restore the backups of my postgres')).toEqual(
      await addresses('restoring backup PostgreSQL'),
    );
  });

  test('takes a phrasal verb for its noun', async () => {
    expect(await addresses('back up valkey')).toEqual(await addresses('backup valkey'));
  });

  test.each(['argocd', 'ArgoCD', 'argo'])('takes "%s" for Argo CD', async (name) => {
    expect(await addresses(`${name} sync order`)).toEqual(await addresses('Argo CD sync order'));
  });

  test('reads a long question to its end', async () => {
    const question = 'what is it that I should do when I am about to do this for all of our Cassandra';
    expect(await addresses(question)).toEqual(await addresses('Cassandra'));
  });

  test.each(['cassan', 'cassandre'])('completes or corrects "%s"', async (query) => {
    expect(await firstThree(query)).toContainEqual(expect.stringMatching(/cassandra/));
  });

  test("finds an alert's runbook", async () => {
    const hits = await addresses('KafkaOfflinePartitions');
    expect(hits[0]).toBe('kafka/operations.html#kafkaofflinepartitions');
  });

  test.each(['kafka', 'valkey backup', 'a zone is lost', 'grant'])(
    'puts the manual before the API reference and the proof for "%s"',
    async (query) => {
      expect((await firstThree(query)).filter((hit) => /^reference\/(api|proof)/.test(hit))).toEqual([]);
    },
  );

  test('finds a type in the API reference by its name', async () => {
    expect(await firstThree('ValkeyBackupOptions')).toContain('reference/api/valkey.html#valkeybackupoptions');
  });

  test('opens a hit at its heading', async () => {
    await search(page, 'KafkaOfflinePartitions');
    await page.keyboard.press('Enter');
    await page.locator('h3#kafkaofflinepartitions, h2#kafkaofflinepartitions').waitFor();
    expect(page.url()).toBe(`${site}kafka/operations.html#kafkaofflinepartitions`);
  });
});
