// One Cassandra server, which the generated Job sets up.
import { chmodSync, readFileSync } from 'fs';
import { dirname, join } from 'path';
import { parse, stringify } from 'yaml';
import { declareCassandra, generatedSecret } from './declaration';
import { Access, Login, Subject } from './follow';
import { RESOURCES, Step } from './history';
import { LOOPBACK, Outcome, run, Stage } from './stage';
import { artifact } from '../harness/artifacts/cache';
import { command } from '../harness/artifacts/command';
import { condaPrefix, freePort } from '../harness/local-servers';

const IMAGE = join(__dirname, '../images/cassandra');
const WHEELS = ['cqlsh==6.2.2', 'cassandra-driver==3.30.1'];

function download(python: string): Promise<string> {
  const pom = join(IMAGE, 'pom.xml');
  return artifact({
    name: 'cassandra-libraries',
    title: 'Cassandra and cqlsh',
    inputs: [{ path: pom }, python, ...WHEELS],
    make: async (folder) => {
      const copy = ['dependency:copy-dependencies', `-DoutputDirectory=${folder}/lib`, '-DincludeScope=runtime'];
      await command('mvn', ['--batch-mode', '--quiet', `--file=${pom}`, ...copy], { seconds: 1200 });
      await command(python, ['-m', 'pip', 'install', `--target=${folder}/pylib`, ...WHEELS], { seconds: 600 });
    },
  });
}

export async function installCassandra(): Promise<{ home: string; java: string; python: string }> {
  // The Python of the image. The driver has no wheel for 3.15.
  const python = join(await condaPrefix('cqlsh-python', ['python=3.13', 'pip']), 'bin/python3');
  const java = join(await condaPrefix('java-17', ['--no-deps', 'openjdk=17.0.18']), 'lib/jvm/bin/java');
  return { home: await download(python), java, python };
}

async function configuration(stage: Stage, port: number): Promise<string> {
  const storagePort = await freePort();
  const key = await run(['openssl', 'pkcs8', '-topk8', '-nocrypt', '-in', stage.pki.at('server.key')]);
  const settings = parse(readFileSync(join(IMAGE, 'conf/cassandra.yaml'), 'utf8'));
  settings.seed_provider[0].parameters = [{ seeds: `${LOOPBACK}:${storagePort}` }];
  return stringify({
    ...settings,
    storage_port: storagePort,
    native_transport_port: port,
    // Without caches, a change can be probed at once.
    roles_validity: '0ms',
    permissions_validity: '0ms',
    credentials_validity: '0ms',
    read_request_timeout: '60s',
    write_request_timeout: '60s',
    client_encryption_options: {
      enabled: true,
      optional: true,
      ssl_context_factory: { class_name: 'org.apache.cassandra.security.PEMBasedSslContextFactory' },
      keystore: join(stage.write('conf', { 'server.pem': key.out + stage.pem('server.crt') }), 'server.pem'),
      truststore: stage.pki.at('ca.crt'),
    },
  });
}

export class Cassandra implements Subject {
  public static async start(stage: Stage): Promise<Cassandra> {
    const { home, java, python } = await installCassandra();
    const port = await freePort();
    const conf = stage.write('conf', { 'cassandra.yaml': await configuration(stage, port) });
    await stage.start(
      [
        java,
        `@${IMAGE}/conf/jvm17-clients.options`,
        `-javaagent:${home}/lib/jamm-0.4.0.jar`,
        '-Xmx768m',
        '-XX:TieredStopAtLevel=1',
        '-Dcassandra-foreground=yes',
        '-Dcassandra.auth_bcrypt_gensalt_log2_rounds=4',
        '-Dcassandra.skip_wait_for_gossip_to_settle=0',
        `-Dcassandra.storagedir=${stage.write('data')}`,
        '-cp',
        `${conf}:${IMAGE}/conf:${home}/lib/*`,
        'org.apache.cassandra.service.CassandraDaemon',
      ],
      'Created default superuser role',
    );
    const bin = stage.write('bin', { cqlsh: '#!/bin/sh\nexec python3 -m cqlshlib "$@"\n' });
    chmodSync(join(bin, 'cqlsh'), 0o700);
    stage.secrets.set('db-node-tls', { 'ca.crt': stage.pem('ca.crt') });
    stage.secrets.set('db-admin-password', { password: 'cassandra' });
    const PATH = `${bin}:${dirname(python)}:${process.env.PATH}`;
    return new Cassandra(stage, { PATH, PYTHONPATH: `${home}/pylib`, HOST: LOOPBACK, CQLSH_PORT: String(port) });
  }

  public readonly hasSetupJob = true;
  public readonly actions = { allowRead: ['read'], allowReadWrite: ['read', 'write', 'create', 'own'] };
  public readonly listedActions = { 'read': ['read'], 'write': ['write'], 'create tables': ['create', 'own'] };
  public readonly declare = declareCassandra;

  private constructor(
    public readonly stage: Stage,
    private readonly variables: Record<string, string>,
  ) {}

  public apply(step: Step): Promise<Outcome> {
    for (const { name } of step.users) this.stage.secrets.set(generatedSecret(name), { password: `random-${name}` });
    return this.stage.runSetup(declareCassandra(step), (root) => ({
      ...this.variables,
      ADMIN: 'cassandra',
      ADMIN_DIR: `${root}/etc/admin`,
      TLS_DIR: `${root}/etc/tls`,
      USERS_DIR: `${root}/etc/users`,
    }));
  }

  public async probe(logins: Login[]): Promise<Access[]> {
    const script = join(__dirname, 'cassandra-access.py');
    const { code, out, err } = await run(['python3', script, JSON.stringify(logins), ...RESOURCES], this.variables);
    if (code !== 0) throw new Error(err);
    return JSON.parse(out);
  }
}
