// Updates the tables in docs/reference/images.md from src/core/props/known-images.ts.
import { namesOf } from './images/tags';
import { head, row } from './markdown';
import { IMAGES, KnownImage } from '../src/core/props/known-images';

function rowOf(image: KnownImage): string {
  const { purpose, build } = image;
  const names = namesOf(image)
    .map((name) => `\`${name}\``)
    .join(', ');
  if (!build) return row(names, purpose, 'unknown', 'unknown', 'unknown', 'not public');
  return row(
    names,
    purpose,
    build.base,
    build.libc,
    build.architectures.join(', '),
    `[${build.reviewedOn}](https://github.com/${build.project})`,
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
