// PostgreSQL on the real CloudNativePG, when kubectl deletes its Cluster.
import { recorder } from '../../../harness/record';
import { DISPOSABLE, RETAINED, RETAINED_SINGLE } from '../cloudnative-pg/declaration';
import * as retention from '../cloudnative-pg/experiments/retention';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

const fixture = new OperatorFixture([RETAINED.namespace, RETAINED_SINGLE.namespace]);
let world: CloudNativePgWorld;

describe('three instances', () => {
  const record = recorder('cloudnative-pg-retain', true);
  beforeAll(async () => {
    world = fixture.addWorld(RETAINED);
    await retention.installWithoutTask(world);
  });

  test('are upgraded', () => record('upgraded', () => retention.addTask(world)));
  test('have all commits after kubectl delete -f', () => record('deleted', () => retention.deleteAndApply(world)));
  test('have them with a new disk', () => record('new-disk', () => retention.deleteWithNewDisk(world)));
  test("stay closed without the primary's PVC", () =>
    record('no-primary', () =>
      retention.staysClosed(world, 'cnpg.io/instanceRole=primary', /refused: the PVC of the former primary/),
    ));
  test('stay closed without any PVC', () =>
    record('no-claims', () => retention.staysClosed(world, 'cnpg.io/cluster', /refused: the cluster had data/)));
});

describe('one instance', () => {
  const record = recorder('cloudnative-pg-retain', true);
  beforeAll(() => {
    world = fixture.addWorld(RETAINED_SINGLE);
  });

  test('control: opens empty without the Job', () => record('control', () => retention.deleteWithoutTask(world)));
  test('loses its PVC with retain: false', () =>
    record('disposable', () => retention.uninstallDisposable(world, DISPOSABLE)));
});
