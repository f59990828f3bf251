// A server of PostgreSQL from hand-written manifests, restricted like a managed service, and an application that used
// it before.
import { readFileSync } from 'fs';
import { join } from 'path';
import { expected } from '../../harness/guarantees/broken';
import { Api, KubeObject } from '../../harness/kubernetes/api';
import { privateCertificate } from '../../harness/private-ca';
import { Figures } from '../../harness/record';
import { POSTGRESQL_BIN, POSTGRESQL_IMAGE } from '../../images/postgresql/recipe';
import { World } from '../../shop/world';
import { PSQL } from '../../systems/postgresql/witness';

export const PORT = 25060;
/** The Secret with the logins of start.sh and with the CA, under keys that the library would not choose. */
export const PROVIDED = 'provided';
const LOGINS = {
  'master.user': 'master',
  'master.pass': 'of the provider',
  'team.user': 'crm',
  'team.pass': 'of the team',
};

export const hostIn = (namespace: string) => `postgres.${namespace}.svc`;

/** It is never restarted, so an error ends it. */
function pod(
  namespace: string,
  name: string,
  script: string,
  variables: Record<string, string>,
  more = {},
): KubeObject {
  const container = {
    name,
    image: POSTGRESQL_IMAGE,
    command: ['bash', '-c', readFileSync(join(__dirname, script), 'utf8')],
    env: Object.entries({ PGPORT: String(PORT), ...variables }).map(([key, value]) => ({ name: key, value })),
    volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
    ...more,
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, labels: { app: name } },
    spec: {
      restartPolicy: 'Never',
      securityContext: { runAsUser: 999, runAsGroup: 999 },
      containers: [container],
      volumes: [{ name: 'tls', secret: { secretName: 'tls' } }],
    },
  };
}

export class Provider extends World {
  /** Starts the server and the foreign application, which has a slot with the prefix of declared clusters. */
  public static async start(api: Api, namespace: string): Promise<Provider> {
    const host = hostIn(namespace);
    const { ca, certificate, key } = privateCertificate([`DNS:${host}`]);
    const readinessProbe = {
      exec: { command: [`${POSTGRESQL_BIN}/pg_isready`] },
      periodSeconds: 5,
      timeoutSeconds: 10,
    };
    const provider = new Provider(api, namespace, ca, [
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'tls', namespace },
        stringData: { 'tls.crt': certificate, 'tls.key': key },
      },
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'postgres', namespace },
        spec: { selector: { app: 'postgres' }, ports: [{ port: PORT }] },
      },
      pod(namespace, 'postgres', 'start.sh', {}, { readinessProbe }),
    ]);
    await provider.apply();
    await provider.ready('postgres');
    await provider.sql('crm', "SELECT pg_create_logical_replication_slot('cdk8s_data_crm', 'pgoutput')");
    const login = {
      PGHOST: (await provider.pods('postgres'))[0].status.podIP,
      PGUSER: 'crm',
      PGPASSWORD: LOGINS['team.pass'],
    };
    await api.apply(pod(namespace, 'crm', 'foreign.sh', login));
    await provider.eventually('the foreign application writes', async () => (await provider.foreignRows()) > 0);
    return provider;
  }

  private constructor(
    api: Api,
    namespace: string,
    private readonly ca: string,
    objects: KubeObject[],
  ) {
    super(api, namespace, objects);
  }

  /** Returns the Secret that the provider gives to a namespace. */
  public secretFor(namespace: string): KubeObject {
    const stringData = { ...LOGINS, 'root.pem': this.ca };
    return { apiVersion: 'v1', kind: 'Secret', metadata: { name: PROVIDED, namespace }, stringData };
  }

  /** Runs statements as the provider's superuser, each in a transaction. */
  public override sql(database: string, ...statements: string[]): Promise<string> {
    const commands = statements.map((sql) => `--command=${sql}`);
    return this.run('postgres', PSQL, '-qAt', '--set=ON_ERROR_STOP=1', ...commands, database);
  }

  /** Checks that the foreign application still writes, and has its slot and its publication. */
  public async askForeignApplication(): Promise<Figures> {
    const before = await this.foreignRows();
    const [{ status }] = await this.pods('crm');
    expected(status.phase === 'Running', `the foreign application has ended: ${await this.logs()}`);
    await this.eventually('the foreign application writes', async () => (await this.foreignRows()) > before + 2);
    const kept = await this.sql(
      'crm',
      'SELECT pubname FROM pg_publication JOIN pg_replication_slots ON slot_name = pubname',
    );
    expected(kept === 'cdk8s_data_crm', 'the foreign application has lost its slot or its publication');
    return { rows: before };
  }

  private async foreignRows(): Promise<number> {
    return Number(await this.sql('crm', 'SELECT count(*) FROM leads'));
  }
}
