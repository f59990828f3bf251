// Experiments with logins, grants and encryption.
import { expected } from '../../../harness/guarantees/broken';
import { openPort } from '../../../harness/kubernetes/policies';
import { Figures } from '../../../harness/record';
import { AUTHORITY_PATH, CLIENT_CONTAINER, OUTSIDER, READER, Request, WITNESS } from '../client';
import { CLUSTER, KEYSPACE, MEMBER, OTHER_KEYSPACE, TABLE } from '../declaration';
import { CassandraWorld } from '../world';

const READ = `SELECT id FROM ${TABLE} LIMIT 1`;

async function refused(
  world: CassandraWorld,
  what: string,
  reason: RegExp,
  request: Request,
  workload = WITNESS,
): Promise<void> {
  const { error } = await world.attempt(request, workload);
  expected(error !== undefined, `${what} is accepted`);
  expected(reason.test(error!), `${what} fails, but not with ${reason}: ${error}`);
}

export async function noDefaultLogin(world: CassandraWorld): Promise<Figures> {
  await refused(world, 'the login cassandra/cassandra', /AuthenticationFailed/, {
    cql: READ,
    login: ['cassandra', 'cassandra'],
  });
  return { rejected: 1 };
}

/** The same request succeeds with TLS. */
export async function noPlaintext(world: CassandraWorld): Promise<Figures> {
  await world.query({ cql: READ });
  await refused(world, 'a client without TLS', /NoHostAvailable.*(ConnectionShutdown|ConnectionReset)/, {
    cql: READ,
    plaintext: true,
  });
  return { rejected: 1 };
}

/** Each workload can do what was granted, and nothing else. */
export async function useGrants(world: CassandraWorld): Promise<Figures> {
  expected((await world.query({ cql: READ }, READER)).length === 1, 'the reader finds no row');
  await world.query({ cql: `CREATE TABLE IF NOT EXISTS ${KEYSPACE}.notes (id int PRIMARY KEY)` });
  const forbidden: [workload: string, cql: string][] = [
    [READER, `INSERT INTO ${TABLE} (id) VALUES ('by a reader')`],
    [WITNESS, `CREATE TABLE ${OTHER_KEYSPACE}.notes (id int PRIMARY KEY)`],
    [WITNESS, `DROP KEYSPACE ${KEYSPACE}`],
    [WITNESS, 'SELECT role, salted_hash FROM system_auth.roles'],
    [WITNESS, 'CREATE ROLE another'],
  ];
  for (const [workload, cql] of forbidden) {
    await refused(world, `${cql} by ${workload}`, /Unauthorized/, { cql }, workload);
  }
  return { rejected: forbidden.length };
}

/**
 * Connects to the port between members with the certificate in a folder. With TLS 1.2, the server refuses a certificate
 * during the handshake.
 */
const HANDSHAKE = `
import socket, ssl, sys
host, folder = sys.argv[1:]
tls = ssl.create_default_context(cafile=folder + '/ca.crt')
tls.maximum_version = ssl.TLSVersion.TLSv1_2
tls.load_cert_chain(folder + '/tls.crt', folder + '/tls.key')
tls.wrap_socket(socket.create_connection((host, 7000), 30), server_hostname=host)`;

/**
 * A client without a grant verifies the members with `caSecretName`. The members must not take the key in that Secret
 * for one of theirs.
 */
export async function useAuthority(world: CassandraWorld): Promise<Figures> {
  const { api, namespace } = world;
  expected((await world.query({ cql: READ }, OUTSIDER)).length === 1, 'the client without a grant finds no row');
  const [first, second] = await world.members(),
    handshake = ['python3', '-c', HANDSHAKE, `${first.metadata.name}.${namespace}.svc`];
  await world.run(second, ...handshake, '/etc/tls');
  const [outsider] = await api.list({
    apiVersion: 'v1',
    kind: 'Pod',
    namespace,
    labels: `conformance/client=${OUTSIDER}`,
  });
  const open = openPort(namespace, CLUSTER, 7000);
  let err = '';
  await api.apply(open);
  await world.cluster.until(
    'the enforcer admits the client to the port between members',
    async () => {
      ({ err } = await api.exec(namespace, outsider.metadata.name, CLIENT_CONTAINER, [...handshake, AUTHORITY_PATH]));
      return !/ConnectionRefusedError/.test(err);
    },
    60,
  );
  await api.delete(open);
  expected(/do_handshake/.test(err), `the port between members does not refuse the key in caSecretName: ${err}`);
  return { rejected: 1 };
}

/** The keyspaces and the roles must have a copy in each rack, and members must only talk to each other with TLS. */
export async function replicatedAndEncrypted(world: CassandraWorld): Promise<Figures> {
  const pods = await world.members(),
    keyspaces = ['system_auth', 'system_distributed', KEYSPACE];
  const replication = await world.query({
    cql: 'SELECT keyspace_name, toJson(replication) AS replication FROM system_schema.keyspaces',
  });
  for (const name of keyspaces) {
    const text = String(replication.find((row) => row.keyspace_name === name)?.replication);
    expected(/NetworkTopologyStrategy", "[^"]+": "3"\}/.test(text), `${name} has the replication ${text}`);
  }
  const logs = await Promise.all(pods.map(({ metadata }) => world.api.logs(world.namespace, metadata.name, MEMBER)));
  const connections = logs.join('').match(/connection established.* encryption = \w+/g) ?? [];
  expected(
    connections.length > 0 && connections.every((line) => line.endsWith('= encrypted')),
    `connections between members: ${connections.join('\n')}`,
  );
  return { keyspaces: keyspaces.length, connections: connections.length };
}
