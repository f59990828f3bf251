import { mkdirSync, writeFileSync } from 'fs';
import { dirname } from 'path';
import { CommandResult, errorResult } from '../../../src/cli/command/result';
import { run } from '../../../src/cli/cost/cli';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';
import { resource, statefulSet, WorkloadOptions } from '../model/manifests';

export { inEmptyFolder } from '../decide/command';

export function write(file: string, ...objects: KubeObject[]): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, objects.map((object) => `---\n${JSON.stringify(object)}\n`).join(''));
}

/** Runs the command on a fixed day, unless the words name another. */
export function cost(...words: string[]): CommandResult {
  try {
    return run(words.includes('--today') ? words : [...words, '--today', '2026-12-26']);
  } catch (error) {
    return errorResult(error);
  }
}

/** Writes the objects to `dist`, and returns the JSON of the command. */
export function jsonOf(objects: KubeObject[], ...words: string[]): any {
  write('dist/all.yaml', ...objects);
  const { out, err } = cost('--json', ...words);
  expect(err).toBe('');
  return JSON.parse(out);
}

export function itemOf(objects: KubeObject[], ...words: string[]): any {
  const { items } = jsonOf(objects, ...words);
  expect(items.map(({ name }: Fields) => name)).toHaveLength(1);
  return items[0];
}

/** The text with single spaces. */
export function textOf(objects: KubeObject[], ...words: string[]): string {
  write('dist/all.yaml', ...objects);
  return cost(...words).out.replace(/ +/g, ' ');
}

export const requests = (cpu: unknown, memory: unknown, more: Fields = {}) => ({ requests: { cpu, memory, ...more } });
export const claim = (storage: string, more: Fields = {}) => ({ resources: { requests: { storage } }, ...more });
export const template = (resources: Fields, more: Fields = {}) => ({
  spec: { containers: [{ name: 'main', image: 'example.com/app:1', resources }], ...more },
});

export const web = (replicas: unknown = 2, more: Fields = {}, metadata: Fields = {}) =>
  resource('apps/v1/Deployment', 'web', { replicas, template: template(requests('500m', '1Gi'), more) }, metadata);

/** Three brokers with 2 cores and 8 GiB that keep three copies. By default they have no disks. */
export const kafka = (options: WorkloadOptions = {}) =>
  statefulSet('events', 'apache/kafka:4.1.0', {
    replicas: 3,
    env: { KAFKA_DEFAULT_REPLICATION_FACTOR: '3' },
    container: { resources: requests(2, '8Gi') },
    volume: { emptyDir: {} },
    ...options,
  });

/** Three instances with 2 cores, 8 GiB and 100 GiB. */
export const postgres = (spec: Fields = {}, metadata: Fields = {}) =>
  resource(
    'postgresql.cnpg.io/v1/Cluster',
    'db',
    { instances: 3, resources: requests(2, '8Gi'), storage: { size: '100Gi' }, ...spec },
    metadata,
  );
