// Applications that use a keyspace as documented: the witness, whose acknowledged rows must not be lost, and clients
// that run single statements.
import { readFileSync } from 'fs';
import { join } from 'path';
import { ApiObject, Chart, Duration, Size } from 'cdk8s';
import { Cpu, Deployment, EnvValue, ImagePullPolicy, Secret, Volume } from 'cdk8s-plus-27';
import { withoutComments } from '../../harness/artifacts/comments';
import { Api } from '../../harness/kubernetes/api';
import { overZones, RESTRICTED } from '../../harness/kubernetes/client-patches';
import { isReady } from '../../harness/kubernetes/status';
import { CASSANDRA_IMAGE, PYTHON_LIBRARIES } from '../../images/cassandra/recipe';
import { CassandraCluster, CassandraUser } from 'cdk8s-data';

export const WITNESS = 'witness',
  READER = 'report',
  OUTSIDER = 'outsider',
  CLIENT_CONTAINER = 'client';

/** A time limit that also holds on a busy machine. */
export const PATIENCE_SECONDS = 600;

const LABEL = 'conformance/client',
  FILE = join(__dirname, 'client.py');
const program = () => ['python3', '-c', withoutComments(FILE, readFileSync(FILE)).toString()];

export interface Request {
  readonly cql: string;
  /** The address of the only member to ask, with the consistency ONE. Default: any member, with QUORUM. */
  readonly member?: string;
  /** User and password instead of those of the grant. */
  readonly login?: readonly [string, string];
  readonly plaintext?: boolean;
}

export type Row = Readonly<Record<string, unknown>>;
export interface Outcome {
  readonly rows?: Row[];
  readonly error?: string;
}

/**
 * Adds a workload that only waits. The witness writes instead, and has pods in two zones, so that one of them still
 * writes after any zone is lost.
 */
export function addClient(chart: Chart, name: string): Deployment {
  const labels = { [LABEL]: name },
    writes = name === WITNESS;
  const client = new Deployment(chart, name, {
    replicas: writes ? 2 : 1,
    metadata: { name },
    podMetadata: { labels },
    terminationGracePeriod: Duration.seconds(1),
  });
  client.addContainer({
    name: CLIENT_CONTAINER,
    image: CASSANDRA_IMAGE,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: writes ? program() : ['sleep', 'infinity'],
    envVariables: { PYTHONPATH: EnvValue.fromValue(PYTHON_LIBRARIES) },
    resources: {
      cpu: { request: Cpu.millis(100) },
      memory: { request: Size.mebibytes(32), limit: Size.mebibytes(256) },
    },
    securityContext: { user: 1000, group: 1000, ensureNonRoot: true },
  });
  ApiObject.of(client).addJsonPatch(...RESTRICTED, overZones(labels));
  return client;
}

/** The folder in which the outsider mounts the whole Secret `caSecretName`. */
export const AUTHORITY_PATH = '/etc/authority';

/** Adds a workload that has no grant, and is configured with the properties of the cluster and of a user. */
export function addOutsider(chart: Chart, cluster: CassandraCluster, user: CassandraUser): Deployment {
  const client = addClient(chart, OUTSIDER),
    [container] = client.containers;
  const authority = Secret.fromSecretName(chart, 'authority', cluster.caSecretName),
    password = Secret.fromSecretName(chart, 'password', user.secretName);
  const variables = {
    CONTACT_POINTS: cluster.contactPoints.join(),
    PORT: String(cluster.port),
    LOCAL_DATACENTER: cluster.datacenter,
    CONSISTENCY: 'LOCAL_QUORUM',
    USERNAME: user.userName,
    CA_FILE: `${AUTHORITY_PATH}/ca.crt`,
  };
  for (const [name, value] of Object.entries(variables)) {
    container.env.addVariable(`CASSANDRA_${name}`, EnvValue.fromValue(value));
  }
  container.env.addVariable('CASSANDRA_PASSWORD', EnvValue.fromSecretValue({ secret: password, key: 'password' }));
  container.mount(AUTHORITY_PATH, Volume.fromSecret(chart, 'authority-volume', authority));
  return client;
}

/** Runs a statement in a pod of that workload. Throws an error if the program can't be run there. */
export async function attempt(api: Api, namespace: string, name: string, request: Request): Promise<Outcome> {
  const pods = await api.until(
    `a pod of ${name} is Ready`,
    { apiVersion: 'v1', kind: 'Pod', namespace, labels: `${LABEL}=${name}` },
    (all) => all.some(isReady),
    PATIENCE_SECONDS,
  );
  const { code, out, err } = await api.exec(namespace, pods.find(isReady)!.metadata.name, CLIENT_CONTAINER, [
    ...program(),
    JSON.stringify(request),
  ]);
  if (code !== 0) {
    throw new Error(`${name}: ${request.cql}: ${err.trim()}`);
  }
  return JSON.parse(out);
}
