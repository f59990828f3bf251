// Updates Valkey of the release 622ad5b with the current manifests, by one apply.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as valkey from '../../systems/valkey/taking-over';

const record = recorder('taken-over-valkey', false);
let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('an installation of 622ad5b keeps its data and passwords:', () => {
  test('Valkey as a cache', () => record('valkey', () => valkey.takeOver(cluster, valkey.RELEASED_CACHE)));

  test('Valkey with volumes', () => record('valkey-volumes', () => valkey.takeOver(cluster, valkey.RELEASED_STORE)));
});
