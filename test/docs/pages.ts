import { readdirSync } from 'fs';
import { join } from 'path';

export const root = join(__dirname, '..', '..');

/** Returns the absolute paths of the Markdown files below a folder of the repository. */
export const pagesIn = (folder: string) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md') && !file.includes('node_modules'))
    .map((file) => join(root, folder, file));
