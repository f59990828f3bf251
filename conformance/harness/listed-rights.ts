// Runs `cdk8s-data access` on manifests.
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { expected } from './guarantees/broken';
import { KubeObject } from './kubernetes/api';
import { run } from '../../src/cli/access/cli';

/** An entry of `rights` in the command's JSON. */
export interface ListedRight {
  readonly user?: string;
  readonly type?: string;
  readonly name?: string;
  readonly actions: string[];
  readonly implied: string[];
}

export function listedRights(objects: KubeObject[]): ListedRight[] {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-access-'));
  try {
    writeFileSync(join(folder, 'all.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
    const { rights, unknown } = JSON.parse(run([folder, '--json']).out);
    expected(unknown.length === 0, `access reports unknown rights: ${JSON.stringify(unknown)}`);
    return rights;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
