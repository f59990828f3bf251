import { readFileSync } from 'fs';

export const withoutCode = (markdown: string) => markdown.replace(/^ *```[^]*?^ *```/gm, '');

/**
 * Returns the fragments that links to a page can have: those that GitHub derives from headings, and explicit anchors.
 */
export function fragments(page: string): Set<string> {
  const text = withoutCode(readFileSync(page, 'utf8'));
  const headings = [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading
      .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .replace(/<a id="[^"]+"><\/a>/g, '')
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, '')
      .trim()
      .replace(/\s/g, '-'),
  );
  return new Set([...headings, ...[...text.matchAll(/<a id="([^"]+)"/g)].map(([, id]) => id)]);
}
