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

const DESKTOP = { width: 1440, height: 900 };
const LAPTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 800 };

const PAGE_WITH_DIAGRAM = 'commands/status.md';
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
  page = await browser.newPage({ viewport: DESKTOP });
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('request', (request) => !request.url().startsWith(site) && problems.push(request.url()));
});
afterEach(async () => {
  await page.setViewportSize(DESKTOP);
  await page.unrouteAll();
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

/** Returns the header of each table that is wider than its place, or that reaches beyond the window. */
function clippedTables(): Promise<string[]> {
  return page.evaluate(`[...document.querySelectorAll('main table')]
    .filter((table) => table.scrollWidth > table.clientWidth + 1 || table.getBoundingClientRect().right > innerWidth)
    .map((table) => innerWidth + ' px: ' + table.rows[0].textContent)`);
}

/** Waits until the page has its final height, and returns the distance of an element from the top of the window. */
async function distanceFromTop(id: string): Promise<number> {
  await page.waitForFunction(`document.querySelector('.diagram[aria-busy=true]') === null`);
  await page.waitForFunction(`[...document.images].every((image) => image.complete)`);
  await page.evaluate(`document.fonts.ready`);
  await page.evaluate(`new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))`);
  return (await page.locator(`#${id}`).boundingBox())!.y;
}

/** A target is in its place if it is just below the navigation bars. */
async function expectAtTop(id: string): Promise<void> {
  const distance = await distanceFromTop(id);
  expect(distance).toBeGreaterThan(60);
  expect(distance).toBeLessThan(150);
}

test.each(PAGES)(
  '%s has the anchors that it has on GitHub, its diagrams and images, whole tables, and no dead link',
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

    for (const size of [DESKTOP, LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      expect(await clippedTables()).toEqual([]);
    }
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
  await open('reference/commands.md');
  expect(await page.locator('main code').allTextContents()).toContain('${{ github.token }}');
});

test('a diagram is drawn again for the dark theme', async () => {
  await open(PAGE_WITH_DIAGRAM);
  const light = await page.locator('.diagram svg').first().getAttribute('id');
  await page.locator('.VPNavBarAppearance').getByRole('switch').click();
  await page.locator(`#${light}`).waitFor({ state: 'detached' });
  expect(await page.locator('.diagram svg').first().isVisible()).toBe(true);
});

test('a diagram is not shrunk to the width of a phone', async () => {
  await page.setViewportSize(PHONE);
  await open(PAGE_WITH_DIAGRAM);
  expect((await page.locator('.diagram svg').boundingBox())!.width).toBeGreaterThan(PHONE.width);
});

test('a table has columns on a desktop, and on a phone each cell has the name of its column', async () => {
  const cells = page.locator('#valkeyclusterprops-maxconnections td');
  const tops = () => cells.evaluateAll((all) => new Set(all.map((cell) => cell.getBoundingClientRect().top)).size);
  await open('reference/api/valkey.md');
  expect(await tops()).toBe(1);

  await page.setViewportSize(PHONE);
  expect(await tops()).toBe(4);
  const labels = await cells.evaluateAll((all) =>
    all.map((cell) => cell.ownerDocument.defaultView.getComputedStyle(cell, '::before').content),
  );
  expect(labels).toEqual(['"Prop: "', '"Type: "', '"Default: "', '"Description: "']);
});

describe.each([
  ['desktop', DESKTOP],
  ['phone', PHONE],
])('on a %s', (_, size) => {
  beforeEach(async () => {
    await page.goto('about:blank');
    await page.setViewportSize(size);
  });

  /** Holds back the files of diagrams and images, and returns the function that lets them load. */
  async function holdPictures(): Promise<() => void> {
    let release = () => {};
    const released = new Promise<void>((resolve) => (release = resolve));
    await page.route(/mermaid\.tiny|\.png$/, (route) => released.then(() => route.continue()));
    return release;
  }

  const hasScrolled = () => page.waitForFunction(`document.querySelector('#app').__vue_app__ && scrollY > 0`);

  test.each([
    ['diagram', PAGE_WITH_DIAGRAM, 'run-preflight-before-you-apply'],
    ['picture', 'commands/survives.md', 'events-and-verdicts'],
  ])('an address leads to its heading below a %s that appears later', async (__, file, id) => {
    const release = await holdPictures();
    await page.goto(`${site}${addressOf(file)}#${id}`, { waitUntil: 'domcontentloaded' });
    await hasScrolled();
    release();
    await expectAtTop(id);
  });

  test('a hit of the search leads to its heading below a diagram', async () => {
    await open('README.md');
    await search(page, 'run preflight before you apply');
    await page.keyboard.press('Enter');
    await page.locator('.diagram').waitFor();
    await expectAtTop('run-preflight-before-you-apply');
  });

  test('a reader who has scrolled on is not taken back when the diagram appears', async () => {
    const release = await holdPictures();
    const id = 'run-preflight-before-you-apply';
    await page.goto(`${site}${addressOf(PAGE_WITH_DIAGRAM)}#${id}`, { waitUntil: 'domcontentloaded' });
    await hasScrolled();
    await page.mouse.move(size.width / 2, size.height / 2);
    await page.mouse.wheel(0, 1200);
    await page.waitForFunction(`document.getElementById('${id}').getBoundingClientRect().top < -1000`);
    release();
    expect(await distanceFromTop(id)).toBeLessThan(0);
  });

  test('the first hit for a prop shows its default', async () => {
    await open('README.md');
    await search(page, 'failoverAfter');
    await page.keyboard.press('Enter');
    const cell = page.locator('#valkeyclusterprops-failoverafter [data-column=Default]');
    expect(await cell.textContent()).toBe('Duration.seconds(5)');
    await expectAtTop('valkeyclusterprops-failoverafter');
  });
});

describe('the search', () => {
  beforeAll(() => open('README.md'));

  const addresses = async (query: string) => (await search(page, query)).map(({ address }) => address);
  const firstThree = async (query: string) => (await addresses(query)).slice(0, 3);

  test.each([
    ['how do I restore postgres to a point in time', /pitr/],
    ['Which Kafka versions are supported?', /^reference\/versions\.html/],
    ['can I train on spot nodes', /^training\/.*spot/],
    ['argocd sync order', /^gitops\.html#sync-order/],
    ['will I lose data if I rename or delete a construct', /^tasks\/maintain\.html#rename/],
    ['default eviction of valkey', /#valkeyclusterprops-eviction$/],
    ['what is the default storage class', /-storageclass$/],
  ])('answers the question "%s" within three hits', async (query, answer) => {
    expect(await firstThree(query)).toContainEqual(expect.stringMatching(answer));
  });

  test.each([
    ['make the disk bigger', 'tasks/maintain.html#resize-a-volume'],
    ['get rid of a cluster', 'tasks/maintain.html#uninstall-a-cluster'],
    ['undo a deleted table', 'tasks/backup.html'],
    ['update postgres to a newer version', 'tasks/upgrade.html'],
    ['change a password', 'tasks/credentials.html'],
    ['is my database healthy', 'commands/status.html'],
    ['how much does it cost', 'commands/access-cost-decide.html#estimate-the-monthly-cost'],
    ['take over an existing Strimzi cluster', 'kafka/operators.html#take-over'],
    ['adopt existing CloudNativePG cluster', 'postgresql/moving-in.html#take-over'],
    ['tolerations nodeSelector', 'pods.html#choose-nodes'],
    ['pod is stuck in pending', 'troubleshooting.html#a-pod-is-pending'],
  ])('finds the page for "%s" first', async (query, answer) => {
    const [first] = await addresses(query);
    expect(first.slice(0, answer.length)).toBe(answer);
  });

  test.each([
    ['maxConnections', 'reference/api/valkey.html#valkeyclusterprops-maxconnections'],
    ['flink recoveryPoint', 'reference/api/flink.html#streamguarantees-recoverypoint'],
    ['kafka holdRestarts', 'reference/api/kafka.html#kafkaclusterprops-holdrestarts'],
  ])('finds the row of the prop first for "%s"', async (query, answer) => {
    expect((await addresses(query))[0]).toBe(answer);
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
    expect(hits[0]).toBe('runbooks/kafka.html#kafkaofflinepartitions');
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
    expect(page.url()).toBe(`${site}runbooks/kafka.html#kafkaofflinepartitions`);
  });
});
