// CloudNativePG and its cluster in namespaces that deny all connections by default.
import { onlyGrantedPodsConnect } from '../../../harness/guarantees/stranger';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { denyByDefault } from '../../../harness/kubernetes/policies';
import { recorder, seconds } from '../../../harness/record';
import { CLUSTER, DENIED, OPERATOR_NAMESPACE } from '../cloudnative-pg/declaration';
import { firstBackup } from '../cloudnative-pg/experiments/backups';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

const record = recorder('cloudnative-pg-denied', true);
const fixture = new OperatorFixture();
let world: CloudNativePgWorld;

beforeAll(async () => {
  world = fixture.addWorld(DENIED);
  await fixture.cluster.api.applyAll(
    [OPERATOR_NAMESPACE, world.namespace].flatMap((name) => [namespaceOf(name), ...denyByDefault(name)]),
  );
});

test('the operator and its backup plugin start', () =>
  record('operator', async () => ({
    ready: await seconds(() => fixture.operator.install([world.namespace], DENIED.egress)),
  })));

test('three instances start, a client writes through the pooler, and the first backup is completed', () =>
  record('install', async () => {
    const ready = await seconds(() => world.install());
    await firstBackup(world);
    return { ready };
  }));

test('a pod without a grant connects to neither an instance nor the pooler', () =>
  record('stranger', () =>
    onlyGrantedPodsConnect(fixture.cluster, world.namespace, [
      { servers: `${CLUSTER}-1`, granted: 'witness' },
      { servers: `${CLUSTER}-pooler`, granted: 'witness' },
    ]),
  ));
