// Writes docs/commands/survives.png, the page of `survives` for the quickstart with a lost zone: `npx cdk8s synth && npx tsx build/survives-png.ts`.
// It needs Chromium. The committed picture has the font Inter (Debian: fonts-inter).
import { join } from 'path';
import { startChromium } from './chromium';
import { surveyRepository } from '../src/cli/survives/environments';
import { readInputs } from '../src/cli/survives/input';
import { htmlPage } from '../src/cli/survives/page/page';

const ROOT = join(__dirname, '..');

async function main(): Promise<void> {
  const content = htmlPage(surveyRepository(readInputs([join(ROOT, 'dist/quickstart')])), 'dist');
  const browser = await startChromium();
  try {
    const page = await browser.newPage({ viewport: { width: 1200, height: 800 } });
    await page.setContent(content);
    await page
      .getByRole('button', { name: /^Lose zone/ })
      .nth(1)
      .click();
    await page.getByRole('article').screenshot({ path: join(ROOT, 'docs/commands/survives.png') });
  } finally {
    await browser.close();
  }
}

void main();
