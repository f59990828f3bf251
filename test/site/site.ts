// Serves the built site on the loopback interface, and uses its search box.
import { once } from 'events';
import { createReadStream, existsSync } from 'fs';
import { createServer, Server } from 'http';
import { AddressInfo } from 'net';
import { extname, join, posix } from 'path';
import { Page } from 'playwright-core';

const DIST = join(__dirname, '../../site/dist');
/** The folder for which the site was built. Its workflow tests it below a folder, and .ci/run at the root. */
const BASE = posix.join('/', process.env.SITE_BASE ?? '', '/');
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
};

export async function serveSite(): Promise<{ server: Server; url: string }> {
  if (!existsSync(DIST)) throw new Error('The site is not built. Run `npm run site`.');

  const server = createServer((request, response) => {
    const path = new URL(request.url!, 'http://localhost').pathname.replace(/\/$/, '/index.html');
    const file = join(DIST, path.slice(BASE.length));
    if (!path.startsWith(BASE) || !existsSync(file)) {
      response.writeHead(404).end();
      return;
    }
    response.writeHead(200, {
      'content-type': CONTENT_TYPES[extname(file)] ?? 'application/octet-stream',
      'cache-control': 'max-age=600',
    });
    createReadStream(file).pipe(response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${BASE}` };
}

export interface Hit {
  /** Such as `kafka/changes.html#add-brokers`. */
  readonly address: string;
  /** The headings of the page and of the section. */
  readonly title: string;
}

/** Types a query into the search box of an open page, and returns the hits, the best one first. */
export async function search(page: Page, query: string): Promise<Hit[]> {
  const input = page.locator('#localsearch-input');
  const hits = page.locator('.VPLocalSearchBox a.result');
  if (!(await input.isVisible())) await page.getByRole('button', { name: 'Search' }).click();

  // The box searches after a delay, so the hits of the last query must disappear first.
  await input.fill('kafka');
  await hits.first().waitFor();
  await input.fill('');
  await hits.first().waitFor({ state: 'detached' });

  await input.fill(query);
  await hits.or(page.locator('.VPLocalSearchBox .no-results')).first().waitFor();
  const links = await hits.evaluateAll((all) => all.map((a) => [a.getAttribute('href'), a.getAttribute('aria-label')]));
  return links.map(([href, title]) => ({ address: href.slice(BASE.length), title }));
}
