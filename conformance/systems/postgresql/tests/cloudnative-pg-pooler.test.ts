// PgBouncer in transaction mode, on the real CloudNativePG.
import { recorder, seconds } from '../../../harness/record';
import { POOLED } from '../cloudnative-pg/declaration';
import { firstBackup } from '../cloudnative-pg/experiments/backups';
import {
  busyUsers,
  failedBackup,
  migrations,
  noAlert,
  oversizedPools,
  ownNames,
  poolerDown,
} from '../cloudnative-pg/experiments/pooler';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

const record = recorder('cloudnative-pg-pooler', true);
const fixture = new OperatorFixture([POOLED.namespace]);
let world: CloudNativePgWorld;

beforeAll(() => {
  world = fixture.addWorld(POOLED);
});

test('an instance is installed with a pooler and a backup', () =>
  record('install', async () => {
    const ready = await seconds(() => world.install());
    await world.poolers();
    await firstBackup(world);
    return { ready };
  }));

test('a migration leaves no lock behind, unless it chooses the pooler', () =>
  record('migration', () => migrations(world)));

test('a client logs in with its own names for the variables', () => record('own-names', () => ownNames(world)));

test('no alert fires for an idle pooler and a good backup', () => record('no-alert', () => noAlert(world)));

test('three busy users lock out nobody, and an alert names them', () => record('busy', () => busyUsers(world)));

test('a failed backup alerts until the next one is completed', () =>
  record('failed-backup', () => failedBackup(world)));

test("with PgBouncer's own size of pools, they lock out the others", () =>
  record('oversized', () => oversizedPools(world)));

test('a missing pooler alerts', () => record('down', () => poolerDown(world)));
