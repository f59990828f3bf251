/*
 * Measures the time of `cdk8s-data survives` for 5,000 objects, of which every fifth is a data system:
 *   npx tsx bench/survives.ts
 */

import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { stringify } from 'yaml';
import { run } from '../src/cli/survives/cli';
import { budget, configMap, deployment, resource, spread, statefulSet, ZONE } from '../test/cli/model/manifests';

const SYSTEMS = 1000;
const IMAGES = [
  'postgresql-repmgr',
  'kafka',
  'etcd',
  'redis-cluster',
  'elasticsearch',
  'cassandra',
  'rabbitmq',
  'mongo',
];

const objects = Array.from({ length: SYSTEMS }, (_, i) => `s${i}`).flatMap((app, i) => [
  statefulSet(app, IMAGES[i % IMAGES.length], {
    replicas: 3 + 3 * (i % 2),
    config: app,
    pod: i % 3 === 0 ? spread(ZONE, { app }) : {},
  }),
  configMap(app, { 'server.conf': 'some.setting=1\n'.repeat(50) }),
  resource('v1/Service', app, { selector: { app } }),
  budget(app),
  deployment(`web${i}`, 'shop:1', { replicas: 2 }),
]);

const folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
try {
  writeFileSync(join(folder, 'all.yaml'), objects.map((object) => stringify(object)).join('---\n'));
  const [start, cpu] = [performance.now(), process.cpuUsage()];
  const { systems } = JSON.parse(run([folder, '--json']).out);
  const { user, system } = process.cpuUsage(cpu);
  const seconds = (milliseconds: number) => (milliseconds / 1000).toFixed(1);
  console.log(
    `${objects.length} objects, ${systems.length} systems: ${seconds(performance.now() - start)} s, ${seconds((user + system) / 1000)} s of CPU`,
  );
} finally {
  rmSync(folder, { recursive: true });
}
