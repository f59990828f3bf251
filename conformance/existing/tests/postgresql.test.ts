// Grants and an import with a server of PostgreSQL that the library did not create.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { PROVIDER } from '../postgresql/declaration';
import { connectOnly, install, Programs, programsOf, removeUser, useGrants } from '../postgresql/experiments';
import { survivedImport } from '../postgresql/import';
import { Provider } from '../postgresql/provider';

const record = recorder('existing-postgresql', false);
let cluster: LocalCluster;
let provider: Provider;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  provider = await Provider.start(cluster.api, PROVIDER);
});
afterAll(async () => {
  await provider?.remove();
  cluster.api.close();
});

describe('two programs', () => {
  let programs: Programs;

  beforeAll(async () => {
    programs = await programsOf(provider);
    await record('postgresql-install', () => install(programs));
  });
  afterAll(() => Promise.all([programs.shop.remove(), programs.blog.remove()]));

  test('have exactly their grants', () => record('postgresql-grants', () => useGrants(programs)));
  test('connect to a foreign database', () => record('postgresql-connect', () => connectOnly(programs)));
  test('remove only their own users', () => record('postgresql-removal', () => removeUser(provider, programs)));
});

test('an import is killed, applied twice, met by a client, and not repeated after a loss', () =>
  record('postgresql-import', () => survivedImport(cluster, provider)));

test('the foreign application of PostgreSQL has noticed nothing', () =>
  record('postgresql-foreign', () => provider.askForeignApplication()));
