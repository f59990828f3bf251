// The quantities of the command `cost` for CloudNativePG.
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { recorder } from '../../../harness/record';
import { PRICED } from '../cloudnative-pg/declaration';
import { declaredAsCreated, exportCountsOnce, withLogVolume } from '../cloudnative-pg/experiments/cost';
import { OperatorFixture } from '../cloudnative-pg/fixture';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

const record = recorder('cloudnative-pg-cost', true);
const fixture = new OperatorFixture();
let world: CloudNativePgWorld;

beforeAll(() => {
  world = fixture.addWorld(PRICED);
});

test('the manifests give the requests of the pods and claims that the operator creates', () =>
  record('declared', async () => {
    await fixture.cluster.api.apply(namespaceOf(world.namespace));
    await fixture.operator.install([world.namespace]);
    await world.install(withLogVolume);
    return declaredAsCreated(world);
  }));

test('an export of the running cluster counts each pod and claim once', () =>
  record('exported', () => exportCountsOnce(world)));
