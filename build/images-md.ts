// Updates the tables in docs/reference/images.md from src/core/props/known-images.ts: `npx tsx build/images-md.ts`. A test compares the committed file with the output.
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { namesOf } from './images/tags';
import { head, row } from './markdown';
import { IMAGES, KnownImage } from '../src/core/props/known-images';

const FILE = join(__dirname, '../docs/reference/images.md');

function rowOf(image: KnownImage): string {
  const { use, build } = image;
  const names = namesOf(image)
    .map((name) => `\`${name}\``)
    .join(', ');
  if (!build) return row(names, use, 'unknown', 'unknown', 'unknown', 'not public');
  return row(
    names,
    use,
    build.base,
    build.libc,
    build.architectures.join(', '),
    `[${build.read}](https://github.com/${build.project})`,
  );
}

function table(recommended: boolean): string[] {
  const images = Object.values<KnownImage>(IMAGES).filter(
    ({ onlyRecommended = false }) => onlyRecommended === recommended,
  );
  return [...head('Image', 'Use', 'Base', 'C library', 'Architectures', 'Dockerfile read on'), ...images.map(rowOf)];
}

/** Returns the page with updated tables. */
export function imagesMarkdown(page: string): string {
  const tables = ['## Defaults', '', ...table(false), '', '## Recommended images', '', ...table(true), ''].join('\n');
  return page.replace(/(?<=<!-- made -->\n)[^]*?(?=<!-- \/made -->)/, () => tables);
}

if (require.main === module) writeFileSync(FILE, imagesMarkdown(readFileSync(FILE, 'utf8')));
