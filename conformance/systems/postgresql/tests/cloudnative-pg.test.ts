// PostgreSQL on the real CloudNativePG. The witness writes through the pooler during all experiments.
import { secondApply } from '../../../harness/guarantees/second-apply';
import { recorder, seconds } from '../../../harness/record';
import { COMPLETE, ENLARGED, REDUCED, REVOKED } from '../cloudnative-pg/declaration';
import { alerts } from '../cloudnative-pg/experiments/alerts';
import { firstBackup, recoveryPoint, restore } from '../cloudnative-pg/experiments/backups';
import { databases, pooled, reduce, reduceWithoutSecret, revoke, rights } from '../cloudnative-pg/experiments/clients';
import { freezePooler, inThreeZones, kill, loseDisk, loseNode } from '../cloudnative-pg/experiments/failures';
import { drain, promoteOn, roll, switchOver } from '../cloudnative-pg/experiments/maintenance';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { NODES } from '../cloudnative-pg/scheduling';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

const record = recorder('cloudnative-pg', true);
const fixture = new OperatorFixture();
let world: CloudNativePgWorld;

beforeAll(() => {
  world = fixture.addWorld(COMPLETE);
});

test('the operator and its backup plugin are installed from vendored releases', () =>
  record('operator', async () => ({ ready: await seconds(() => fixture.operator.install([world.namespace])) })));

test('three instances are installed in three zones, and take their first backup', () =>
  record('install', async () => {
    const ready = await seconds(() => world.install());
    await inThreeZones(world);
    await firstBackup(world);
    return { ready };
  }));

test('a second apply of the operator and of the cluster changes nothing', () =>
  record('second-apply', () => secondApply(world.api, [...fixture.operator.objects, ...world.objects()])));

test('the sessions of a client come from the pooler', () => record('pooler', () => pooled(world)));

test('clients can do what they were granted, and nothing else', () => record('rights', () => rights(world)));

test('databases have their locale and their statistics', () => record('databases', () => databases(world)));

test('a user whose grant is reduced loses its sessions', () => record('reduce', () => reduce(world, REDUCED)));

test('a grant is also reduced while the Secret of its user is missing', () =>
  record('reduce-without-secret', () => reduceWithoutSecret(world, world.writer.client)));

test('a user that is removed from the program is rejected', () => record('revoke', () => revoke(world, REVOKED)));

test('a commit reaches the store within the recovery point', () =>
  record('recovery-point', () => recoveryPoint(world)));

test('the instances have all metrics that the alerts need, and no alert fires', () =>
  record('alerts', () => alerts(world)));

test('no commit is lost in a switch-over', () => record('switch-over', () => switchOver(world)));

test('no commit is lost when the primary is killed', () => record('kill', () => kill(world)));

test('a frozen pooler is restarted', () => record('frozen-pooler', () => freezePooler(world)));

test('no commit is lost when all instances get more memory', () => record('roll', () => roll(world, ENLARGED)));

test('no commit is lost when the node of the primary is drained', () => record('drain', () => drain(world)));

test('no commit is lost with the disk of the primary', () => record('lost-disk', () => loseDisk(world)));

test('no commit is lost with the node of the primary', () =>
  record('node', async () => {
    const operated = await fixture.operator.gather();
    if ((await world.primary()).spec.nodeName === operated) {
      await promoteOn(
        world,
        NODES.find((node) => node !== operated)!,
      );
    }
    return loseNode(world);
  }));

test("no commit is lost with the zone of the primary, of the operator's leader and of the plugin", () =>
  record('zone', async () => {
    await promoteOn(world, await fixture.operator.gather());
    return loseNode(world);
  }));

test('a new cluster is restored to a point in time after all these fail-overs', () =>
  record('restore', () => restore(world)));
