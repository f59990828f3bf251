// Draws docs/commands/survives.png, the page of `survives` for the quickstart with a lost zone. The committed picture
// has the font Inter (Debian: fonts-inter). Run `npx cdk8s synth && npm run generate -- survives-png`.
import { join } from 'path';
import { startChromium } from './chromium';
import { readInputs } from '../src/cli/model/input';
import { surveyRepository } from '../src/cli/survives/environments';
import { htmlPage } from '../src/cli/survives/page/page';

const ROOT = join(__dirname, '..');

export async function survivesPng(): Promise<Buffer> {
  const content = htmlPage(surveyRepository(readInputs([join(ROOT, 'dist/quickstart')])), 'dist');
  const browser = await startChromium();
  try {
    const page = await browser.newPage({ viewport: { width: 1200, height: 800 } });
    await page.setContent(content);
    await page
      .getByRole('button', { name: /^Lose zone/ })
      .nth(1)
      .click();
    return await page.getByRole('article').screenshot();
  } finally {
    await browser.close();
  }
}
