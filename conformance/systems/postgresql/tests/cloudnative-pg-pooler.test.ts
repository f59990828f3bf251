// PgBouncer in transaction mode, on the real CloudNativePG.
import { recorder, seconds } from '../../../harness/record';
import { Prometheus } from '../../../harness/watching/prometheus';
import { declare, POOLED } from '../cloudnative-pg/declaration';
import { firstBackup } from '../cloudnative-pg/experiments/backups';
import {
  busyUsers,
  failedBackup,
  migrations,
  noAlert,
  oversizedPools,
  ownNames,
  poolerDown,
  refusedBackup,
} from '../cloudnative-pg/experiments/pooler';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

const record = recorder('cloudnative-pg-pooler', true);
const fixture = new OperatorFixture([POOLED.namespace]);
let world: CloudNativePgWorld;
let prometheus: Prometheus;

beforeAll(() => {
  world = fixture.addWorld(POOLED);
  prometheus = new Prometheus(fixture.cluster, POOLED.namespace, 19190);
  fixture.addTeardown(() => prometheus.stop());
});

test('an instance is installed with a pooler and a backup', () =>
  record('install', async () => {
    const ready = await seconds(() => world.install());
    await world.poolers();
    await firstBackup(world);
    await prometheus.start(declare(POOLED));
    return { ready };
  }));

test('a migration leaves no lock behind, unless it chooses the pooler', () =>
  record('migration', () => migrations(world)));

test('a client logs in with its own names for the variables', () => record('own-names', () => ownNames(world)));

test('no alert fires for an idle pooler and a good backup', () =>
  record('no-alert', () => noAlert({ world, prometheus })));

test('three busy users lock out nobody, and an alert names them', () =>
  record('busy', () => busyUsers({ world, prometheus })));

test('a failed backup alerts until the next one is completed', () =>
  record('failed-backup', () => failedBackup({ world, prometheus })));

test('a backup that the store refuses alerts too', () =>
  record('refused-backup', () => refusedBackup({ world, prometheus })));

test("with PgBouncer's own size of pools, they lock out the others", () =>
  record('oversized', () => oversizedPools(world)));

test('a missing pooler alerts', () => record('down', () => poolerDown({ world, prometheus })));
