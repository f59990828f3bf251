import { inZones, Use, users } from './users';
import { CassandraClusterProps, CassandraVersion } from '../../../src';
import { compare } from '../../../src/cli/check/compare';
import { verdictOf } from '../../../src/cli/check/verdict';

type Declared = Partial<CassandraClusterProps> & { readonly use?: Use };

const six = { replicas: 6 };
const reader: Use = (cluster) => cluster.addKeyspace('k').allowRead(cluster.addUser('report'));
const writer: Use = (cluster) => cluster.addKeyspace('k').allowReadWrite(cluster.addUser('report'));
const version = (text: string) => ({ version: CassandraVersion.of(text) });

function checked(...states: [Declared, Declared]) {
  const [was, is] = states.map(({ use, ...props }) => users(props, use).objects);
  const { exitCode, findings } = verdictOf(compare(was, is), []);
  return { exitCode, text: findings.map((finding) => `${finding.class}: ${finding.todo}`).join('\n') };
}

test.each<[string, Declared, Declared, number, RegExp]>([
  ['a keyspace and a user are added', {}, { use: reader }, 0, /^(?!.*rolling restart)/s],
  ['both are removed', { use: reader }, {}, 0, /stays in Cassandra with its data.*its role is dropped/s],
  ['a reader may write', { use: reader }, { use: writer }, 0, /^(?!.*Unauthorized)/s],
  ['a writer may only read', { use: writer }, { use: reader }, 1, /still need k_writer get Unauthorized/],
  ['a setting changes', {}, { config: { concurrent_reads: 64 } }, 0, /rolling restart/],
  ['members are added', {}, six, 0, /data movement: members 3, 4, 5 start empty/],
  ['members are removed', six, {}, 1, /destroys data: .*need a controller.*operator: K8ssandra.*declare decommissioned: \[3, 4, 5\]/],
  ['members were decommissioned', six, { ...six, decommissioned: [3, 4, 5] }, 0, /^(?!.*rolling restart)/s],
  ['decommissioned members are removed', { ...six, decommissioned: [3, 4, 5] }, {}, 0, /should be empty by now/],
  ['zones become racks', { singleRack: true }, {}, 1, /racks/],
  ['a zone is added', {}, { ...inZones(4), replicas: 4 }, 1, /racks/],
  ['the copies change', { ...inZones(5), replicas: 5 }, { ...inZones(5), replicas: 5, replicationFactor: 5 }, 1, /replicationFactor/],
  ['the former patch version is restored', {}, version('5.0.8'), 0, /rolling restart/],
  ['the former major version is restored', version('6.0.0'), {}, 1, /older members can't read its files/],
  ['a major version is skipped', {}, version('7.0.0'), 1, /one major version at a time/],
])('check: %s', (_, was, is, exitCode, text) => {
  expect(checked(was, is)).toMatchObject({ exitCode, text: expect.stringMatching(text) });
});
