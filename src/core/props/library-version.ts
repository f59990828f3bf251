import { readFileSync } from 'fs';
import { join } from 'path';

/** Reads the version of this package. */
export function readLibraryVersion(): string {
  return JSON.parse(readFileSync(join(__dirname, '../../../package.json'), 'utf8')).version;
}
