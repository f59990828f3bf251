// `npm run test:browser`: opens the pages that the compiled command writes in Chromium.
import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { pathToFileURL } from 'url';
import { AxeResults, source as axeSource } from 'axe-core';
import { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { statefulSet } from './manifests';
import { startChromium } from '../../../../build/chromium';
import { Failure } from '../../../../src';
import { RISKS_ANNOTATION } from '../../../../src/render/builtin/annotations/accepted-risks';
import { declareShop } from '../../check/program/shop';
import { kafka, postgres } from '../../cost/command';

const COMMAND = join(__dirname, '../../../../bin/cdk8s-data');
const MARKUP = '</script></template><img src=x onerror="document.title=1">\'"&amp;<!--';

const SPREAD = statefulSet({ name: 'locks' });
/** Systems with all six verdicts. */
const MIXED = [
  statefulSet({
    name: 'crowded',
    spread: false,
    annotations: { [RISKS_ANNOTATION]: '[{"rule":"storage/durable","reason":"rebuilt in 5 minutes"}]' },
  }),
  statefulSet({ name: 'guarded', maxUnavailable: 0 }),
  statefulSet({ name: 'single', replicas: 1 }),
  statefulSet({ name: 'wide', image: 'cassandra:5.0' }),
].join('');
const ACCEPTED = [
  { system: 'shop/crowded', event: 'zone-loss', verdict: 'stops-until-repaired', reason: 'the region has one zone' },
];

let browser: Browser;
let folder: string;
/** Errors of scripts, violations of the policy, and requests for anything but the page. */
let problems: string[];

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'survives-page-'));
  browser = await startChromium();
});
beforeEach(() => {
  problems = [];
});
afterEach(async () => {
  await Promise.all(browser.contexts().map((context) => context.close()));
  expect(problems).toEqual([]);
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await browser?.close();
});

async function open(
  manifests: string,
  options: BrowserContextOptions = {},
  accepted: object[] = [],
  ...words: string[]
): Promise<Page> {
  writeFileSync(join(folder, 'accepted'), JSON.stringify(accepted));
  execFileSync(
    process.execPath,
    [COMMAND, 'survives', '-', '--accepted', 'accepted', '--html', 'report.html', ...words],
    { cwd: folder, input: manifests },
  );
  const url = pathToFileURL(join(folder, 'report.html')).href;
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 800 }, ...options })).newPage();
  page.setDefaultTimeout(100_000); // for a busy machine, and within jest's limit, so that an error names the step
  page.on('pageerror', ({ message }) => problems.push(message));
  page.on('console', (message) => problems.push(message.text()));
  page.on('request', (request) => request.url() === url || problems.push(request.url()));
  await page.goto(url);
  return page;
}

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
const system = (page: Page, name: string) => page.getByRole('article', { name });
const status = async (within: Page | Locator) => (await within.getByRole('status').innerText()).replace(/\s+/g, ' ');
const focused = (page: Page) => page.locator(':focus').getAttribute('aria-label');
const overflow = (page: Page) =>
  page.evaluate<number>('document.documentElement.scrollWidth - document.documentElement.clientWidth');

/** The marked members of the visible picture, with their states. */
async function marked(within: Page | Locator): Promise<string[]> {
  const members = await within
    .locator('.member:visible')
    .filter({ hasText: /restarts|stays|evicted/ })
    .allInnerTexts();
  return members.map((text) => text.replace(/\s+/g, ' '));
}

/**
 * For each text, the number of the first printed page that has it, or 0. Spaces are ignored, because pdftotext guesses
 * them from the font.
 */
async function printed(page: Page, texts: string[]): Promise<number[]> {
  const output = execFileSync('pdftotext', ['-raw', '-', '-'], {
    input: await page.pdf({ format: 'A4' }),
    encoding: 'utf8',
  });
  const sheets = output.split('\f').map((sheet) => sheet.replace(/\s/g, ''));
  return texts.map((text) => sheets.findIndex((sheet) => sheet.includes(text.replace(/\s/g, ''))) + 1);
}

describe('what-ifs', () => {
  test('a lost zone marks its member, and the system serves', async () => {
    const page = await open(SPREAD);
    expect(await marked(page)).toEqual([]);
    await button(page, 'Lose zone-2').click();
    expect(await status(page)).toMatch(/^zone-2 lost serves .* Still running: 2 of 3 members; locks-1 stays down\.$/);
    expect(await marked(page)).toEqual(['locks-1 member stays down']);
  });

  test('a click on a node loses it, another choice replaces it, and a second click resets it', async () => {
    const page = await open(SPREAD);
    await page.getByText('locks-0', { exact: true }).click();
    expect(await status(page)).toMatch(/^node-1 lost serves/);
    await button(page, 'Drain node-3').click();
    expect(await status(page)).toMatch(/^node-3 drained serves/);
    expect(await marked(page)).toEqual(['locks-2 member restarts elsewhere']);
    await button(page, 'Drain node-3').click();
    expect(await marked(page)).toEqual([]);
    expect(await page.getByRole('button', { pressed: true }).count()).toBe(0);
  });

  test('a blocked drain names the member that is not evicted, and leaves other systems alone', async () => {
    const page = await open(MIXED);
    await button(system(page, 'guarded'), 'Drain node-1').click();
    expect(await status(system(page, 'guarded'))).toMatch(
      /^node-1 drained drain blocked .* 3 of 3 members; guarded-0 is not evicted\.$/,
    );
    expect(await marked(page)).toHaveLength(1);
  });

  test('a harmless choice names the worst case of its event', async () => {
    const crowded = system(await open(MIXED), 'crowded');
    await button(crowded, 'Lose zone-3').click();
    expect(await status(crowded)).toMatch(
      /^zone-3 lost serves .* not the worst case of the event, which is stops until repaired/,
    );
  });

  test('each finding shows a picture with its verdict', async () => {
    const page = await open(MIXED);
    const [found, shown]: string[][] = [[], []];
    for (const article of await page.getByRole('article').all()) {
      for (const finding of await article.locator('.finding:has(button)').all()) {
        await finding.getByRole('button').click();
        found.push(await finding.locator('.badge').innerText());
        shown.push(await article.locator('.outcome .bar .badge').innerText());
        expect(await article.locator('.picture:visible').count()).toBe(1);
        expect(await marked(article)).not.toEqual([]);
      }
    }
    expect(found).toHaveLength(12);
    expect(shown).toEqual(found);
  });
});

test('a finding has its fields, and accepted findings and risks have their reasons', async () => {
  const crowded = system(await open(MIXED, {}, ACCEPTED), 'crowded');
  const finding = crowded.locator('.finding', { hasText: 'zone lost' });
  await finding.getByText('deciding fields').click();
  expect(await finding.innerText()).toMatch(
    /Accepted: the region has one zone.*Change: .*topologySpreadConstraints not set/s,
  );
  expect(await crowded.locator('.risks').innerText()).toMatch(/storage\/durable\s+rebuilt in 5 minutes/);
});

test('markup in the manifests stays text, also after a choice', async () => {
  const annotations = { [RISKS_ANNOTATION]: JSON.stringify([{ rule: MARKUP, reason: MARKUP }]) };
  const accepted = [{ system: `${MARKUP}/${MARKUP}`, event: 'volume-loss', verdict: 'loses-data', reason: MARKUP }];
  const page = await open(
    statefulSet({ name: MARKUP, namespace: MARKUP, replicas: 1, annotations }) + SPREAD,
    {},
    accepted,
  );
  const article = system(page, MARKUP);
  await button(article, 'Lose zone-1').click();
  expect(await status(article)).toContain(`${MARKUP}-0 stays down`);
  expect(await article.locator('.accepted').allInnerTexts()).toEqual([`Accepted: ${MARKUP}`, `${MARKUP}\n${MARKUP}`]);
  expect(await page.locator('img').count()).toBe(0);
  expect(await page.title()).toBe('What the data systems survive: standard input');
});

test("the policy stops a script and a request that are not the page's", async () => {
  const page = await open(SPREAD);
  const directives = await page.evaluate(`new Promise((resolve) => {
    const seen = [];
    document.addEventListener('securitypolicyviolation', (event) => seen.push(event.effectiveDirective) === 2 && resolve(seen.sort()));
    document.body.append(Object.assign(document.createElement('script'), { text: 'document.title = 1' }));
    fetch('report.html').catch(() => {});
  })`);
  expect(directives).toEqual(['connect-src', 'script-src-elem']);
  expect(await page.title()).not.toBe('1');
  await page.close();
  problems = problems.filter((problem) => !/Content Security Policy/.test(problem));
});

describe('with a keyboard', () => {
  test('Tab, Enter and Space choose, and Escape resets', async () => {
    const page = await open(SPREAD);
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    await press('Tab', 'Tab', 'Tab', 'Enter');
    expect(await status(page)).toMatch(/^zone-1 lost/);
    await press('Tab', 'Tab', 'Space');
    expect(await status(page)).toMatch(/^node-1 drained/);
    expect(await page.locator(':focus').getAttribute('aria-pressed')).toBe('true');
    await press('Escape');
    expect(await marked(page)).toEqual([]);
    expect(await focused(page)).toBe('Drain node-1');
  });

  test('a link skips the picture', async () => {
    const page = await open(SPREAD);
    for (const key of ['Tab', 'Tab', 'Enter', 'Tab']) await page.keyboard.press(key);
    expect(await focused(page)).toBe('Show node lost');
  });

  test('a reset in the picture of a finding returns to the first picture, and keeps the focus in the system', async () => {
    const page = await open(statefulSet({ name: 'crowded', spread: false }));
    await button(page, 'Show zone lost').click();
    expect(await page.locator('.caption:visible').innerText()).toContain('worst case for: zone lost');
    await button(page, 'Lose zone-2').press('Enter');
    await button(page, 'Reset').press('Enter');
    expect(await page.locator('.caption:visible').innerText()).toContain('most crowded');
    expect(await focused(page)).toBe('Lose zone-1');
  });
});

test.each(['light', 'dark'] as const)(
  'axe finds no fault in %s colours, with each state of a member shown',
  async (colorScheme) => {
    const page = await open(MIXED + statefulSet({ name: 'cache', volatile: true }), { colorScheme }, ACCEPTED);
    const background = await page.evaluate<string>('getComputedStyle(document.body).backgroundColor');
    expect(Number(/\d+/.exec(background)) < 128).toBe(colorScheme === 'dark');
    for (const [name, choice] of [
      ['crowded', 'Lose zone-1'],
      ['guarded', 'Drain node-1'],
      ['single', 'Lose node-1'],
      ['cache', 'Drain node-1'],
    ]) {
      await button(system(page, name), choice).click();
    }
    await page.evaluate('document.querySelectorAll("details").forEach((details) => details.open = true)');
    await page.evaluate(axeSource);
    const { violations, passes } = await page.evaluate<AxeResults>(
      'axe.run({ rules: { "target-size": { enabled: true } } })',
    );
    expect(
      violations.flatMap(({ id, nodes }) =>
        nodes.map(({ html, failureSummary }) => `${id}: ${html}: ${failureSummary}`),
      ),
    ).toEqual([]);
    expect(passes.map(({ id }) => id)).toEqual(
      expect.arrayContaining(['color-contrast', 'button-name', 'target-size']),
    );
  },
);

test('without scripts, the page has its picture and verdicts, and no buttons', async () => {
  const page = await open(SPREAD, { javaScriptEnabled: false });
  expect(await page.locator('.member:visible').count()).toBe(3);
  expect(await page.locator('.finding .badge').allInnerTexts()).toEqual(Array(5).fill('serves'));
  expect(await page.getByRole('button').count()).toBe(0);
});

test.each([320, 800, 1280])("long names don't widen a window of %d pixels", async (width) => {
  const page = await open(MIXED + statefulSet({ name: 'x'.repeat(200) }), { viewport: { width, height: 800 } });
  await button(system(page, 'xxx'), 'Lose zone-1').click();
  expect(await overflow(page)).toBe(0);
});

test('with fifty systems, a verdict of the overview leads to its finding', async () => {
  const page = await open(
    Array.from({ length: 50 }, (_, n) => statefulSet({ name: `locks${n + 10}`, spread: n % 5 > 0 })).join(''),
  );
  expect(await page.getByRole('columnheader', { name: 'zone lost' }).innerText()).toContain('40 of 50 serve');
  await page.getByRole('row', { name: 'locks55' }).getByRole('link', { name: 'stops until repaired' }).click();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  expect(await status(system(page, 'locks55'))).toMatch(/^zone-1 lost stops until repaired/);
});

const isInWindow = async (element: Locator) => {
  const [box, { width, height }] = [await element.boundingBox(), element.page().viewportSize()!];
  return box !== null && box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height;
};

test.each([360, 1280])("in a window of %d pixels, a verdict's link shows it with its system's name", async (width) => {
  const page = await open(MIXED, { viewport: { width, height: 640 } });
  await page.getByRole('row', { name: 'guarded' }).getByRole('link').last().click();
  const finding = page.locator(':target');
  expect(await isInWindow(finding.getByText('guarded', { exact: true }))).toBe(true);
  expect(await isInWindow(finding.locator('.badge'))).toBe(true);
});

test('on a phone, the overview shows all five events of a system by their names', async () => {
  const page = await open(MIXED, { viewport: { width: 360, height: 800 } });
  const cells = await page.getByRole('row', { name: 'crowded' }).getByRole('cell').all();
  expect(await Promise.all(cells.map(isInWindow))).toEqual([true, true, true, true, true]);
  expect(await cells[1].innerText()).toMatch(/^zone lost\s+stops until repaired/);
});

test('the overview and the findings of a system say that backups are not judged', async () => {
  const page = await open(MIXED);
  for (const part of [page.locator('#overview'), system(page, 'single')]) {
    expect(await part.innerText()).toContain('Backups are not judged');
  }
});

test('the change for a construct names its props', async () => {
  const app = declareShop({ kafka: { guarantees: { survives: Failure.NODE } } });
  const page = await open(app.synthYaml());
  expect(await page.locator('.finding .change').first().innerText()).toContain(
    'write guarantees: { survives: Failure.ZONE }',
  );
});

test('with sixty members, the result stays in the window', async () => {
  const page = await open(statefulSet({ name: 'locks', replicas: 60 }));
  await button(page, 'Lose zone-1').click();
  expect(await status(page)).toContain('Still running: 40 of 60 members; 20 stay down.');
  const box = (await page.getByRole('status').boundingBox())!;
  expect(box.y + box.height).toBeLessThan(page.viewportSize()!.height);
});

describe('costs', () => {
  const PRICED = [kafka(), postgres()].map((object) => `---\n${JSON.stringify(object)}\n`).join('');
  const openPriced = (options: BrowserContextOptions) =>
    open(PRICED, options, [], '--on', 'aws', '--writes', 'events=10MB/s');

  test.each([320, 1280])('in a window of %d pixels, all bars have one scale', async (width) => {
    const page = await openPriced({ viewport: { width, height: 800 } });
    const boxes = await Promise.all(
      (await page.locator('.estimate rect').all()).map(async (bar) => (await bar.boundingBox())!),
    );
    const [cores, memory, traffic, , coresOfDatabase] = boxes;
    expect(traffic.width / cores.width).toBeCloseTo(1752 / 151.77, 0);
    expect(traffic.x).toBeCloseTo(cores.x + cores.width + memory.width, 0);
    expect(coresOfDatabase.width).toBeCloseTo(cores.width, 0);
    expect(traffic.width).toBeGreaterThan(60);
    expect(await overflow(page)).toBe(0);
  });

  test('a bar names its parts, axe finds no fault, and the amounts are printed together', async () => {
    const page = await openPriced({ colorScheme: 'dark' });
    expect(await page.getByRole('img', { name: 'cores 152, memory 68.99, traffic between zones 1,752' }).count()).toBe(
      1,
    );
    await page.evaluate(axeSource);
    expect((await page.evaluate<AxeResults>('axe.run("#cost")')).violations.map(({ id }) => id)).toEqual([]);
    const sheets = await printed(page, ['in USD a month', '1,973', '273+', 'running it yourself saves nothing']);
    expect(sheets).toEqual(Array(4).fill(sheets[0] || 'printed'));
  });
});

describe('on paper', () => {
  test('one system fits on a page, with its fields and without buttons', async () => {
    const texts = ['locks-2', 'spec.replicas: 3', 'volume lost', 'etcd.io', 'Lose', 'Drain', 'Show', 'deciding'];
    expect(await printed(await open(SPREAD), texts)).toEqual([1, 1, 1, 1, 0, 0, 0, 0]);
  });

  test('a system is not split, and the chosen incident and the reasons are printed', async () => {
    const page = await open(MIXED, {}, ACCEPTED);
    await button(system(page, 'guarded'), 'Drain node-1').click();
    const [legend, crowded, accepted, risk, guarded, incident] = await printed(page, [
      'Acknowledged writes are lost.',
      'crowded in shop',
      'the region has one zone',
      'rebuilt in 5 minutes',
      'guarded in shop',
      'guarded-0 is not evicted',
    ]);
    expect({ legend, crowded, accepted, risk, guarded, incident }).toEqual({
      legend: 1,
      crowded: 2,
      accepted: 2,
      risk: 2,
      guarded: 3,
      incident: 3,
    });
  });

  test('a dark screen prints dark text', async () => {
    const page = await open(SPREAD, { colorScheme: 'dark' });
    await page.emulateMedia({ media: 'print' });
    expect(Number(/\d+/.exec(await page.evaluate<string>('getComputedStyle(document.body).color')))).toBeLessThan(128);
  });
});
