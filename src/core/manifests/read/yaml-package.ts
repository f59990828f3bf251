import type * as Yaml from 'yaml';

let loaded: typeof Yaml | undefined;

/** Returns the package `yaml`. It is loaded on first use, because it has 70 files, and most runs need none of them. */
export function yaml(): typeof Yaml {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- most runs need none of its files
  return (loaded ??= require('yaml'))!;
}
