// The steps of docs/troubleshooting.md start clusters whose first program had a mistake.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { FirstInstall } from '../mistakes';

const record = recorder('first-install', true);
let cluster: LocalCluster;
let install: FirstInstall;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterEach(() => install.remove());
afterAll(() => cluster?.api.close());

test('wrong zones are corrected', async () => {
  install = new FirstInstall(cluster, 'wrong-zones');
  await record('zones', () => install.wrongZones());
});

test('a wrong StorageClass is corrected, and the same commands spare bound claims and running pods', async () => {
  install = new FirstInstall(cluster, 'wrong-class');
  await record('storage-class', () => install.wrongStorageClass());
  await record('bound-claims', () => install.boundClaims());
});
