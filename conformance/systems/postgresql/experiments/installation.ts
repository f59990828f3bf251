// Tests a new cluster: its settings, its logins, its certificate and its extensions.
import { X509Certificate } from 'crypto';
import { expected } from '../../../harness/guarantees/broken';
import { containerId } from '../../../harness/kubernetes/status';
import { Figures, seconds, secondsSince } from '../../../harness/record';
import { Outcome } from '../client';
import { SERVER, PostgresWorld } from '../world';
import { READER } from '../worlds';

/** It contains the characters that a script or SQL could misread. */
export const FIRST_PASSWORD = 'it\'s a "first" \\ $word:1';

/** Applies all objects at once, and waits until the witness writes. */
export async function install(world: PostgresWorld): Promise<Figures> {
  await world.setOwnPassword(FIRST_PASSWORD);
  const ready = await seconds(async () => {
    await world.settle();
    await world.writer.goesOn();
  });
  const [settings] = await world.asSuperuser(
    "SELECT current_setting('data_checksums'), current_setting('shared_buffers')",
  );
  expected(
    settings === 'on|128MB',
    `checksums and shared buffers: got ${settings}, expected on and a quarter of the memory limit`,
  );
  return { ready };
}

/** Clients log in with SCRAM over verified TLS. All other ways are rejected. */
export async function logins(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer;
  const [session] = await client.query(
    "SET ROLE NONE; SELECT system_user, ssl, current_setting('is_superuser') FROM pg_stat_ssl WHERE pid = pg_backend_pid()",
  );
  expected(
    session === 'scram-sha-256:witness|t|off',
    `the session: got ${session}, expected SCRAM, TLS and no superuser`,
  );
  const address = (await world.api.get('v1', 'Service', `${world.declaration.name}-rw`, world.namespace))!.spec
    .clusterIP;
  const attempts: [string, Record<string, string>, RegExp][] = [
    ['without TLS', { PGSSLMODE: 'disable' }, /no pg_hba.conf entry .* no encryption/],
    ['with a wrong password', { PGPASSWORD: 'wrong' }, /password authentication failed/],
    ['as the superuser', { PGUSER: 'postgres' }, /requires a valid client certificate/],
    [
      'under a host name that the certificate lacks',
      { PGHOST: 'another', PGHOSTADDR: address },
      /does not match host name/,
    ],
  ];
  for (const [how, variables, reason] of attempts) {
    const { code, err } = await client.attempt('SELECT 1', variables);
    expected(code !== 0 && reason.test(err), `a login ${how}: got ${err.trim() || 'a session'}, expected ${reason}`);
  }
  return { rejected: attempts.length };
}

/** start.sh compares the certificate every 10 s. */
const RELOAD_SECONDS = 40;

/** Renews the server's certificate, as cert-manager does. The server must show the new one without a restart. */
export async function renew(world: PostgresWorld): Promise<Figures> {
  const { api, namespace, writer } = world,
    began = Date.now(),
    pod = await world.server();
  const serial = (text: string) => new X509Certificate(text.slice(text.indexOf('-----BEGIN'))).serialNumber;
  const served = async () =>
    serial(
      (
        await writer.client.run(
          'bash',
          '-c',
          'openssl s_client -starttls postgres -connect "$PGHOST:$PGPORT" </dev/null',
        )
      ).out,
    );
  const mounted = async () =>
    serial((await api.exec(namespace, world.podName, SERVER, ['cat', '/etc/postgresql/tls/tls.crt'])).out);
  const old = await served();
  const certificate = (await api.get(
    'cert-manager.io/v1',
    'Certificate',
    `${world.declaration.name}-${SERVER}`,
    namespace,
  ))!;
  const issuing = {
    type: 'Issuing',
    status: 'True',
    reason: 'ManuallyTriggered',
    lastTransitionTime: new Date().toISOString(),
  };
  await api.patch(certificate, { status: { conditions: [...certificate.status.conditions, issuing] } }, '/status');
  const arrived = await world.eventually(async () => {
    // otherwise the kubelet updates the files once a minute
    await api.patch(pod, { metadata: { annotations: { 'conformance/sync': String(Date.now()) } } });
    return (await mounted()) !== old;
  });
  if (!arrived) {
    throw new Error(`the pod did not get a new certificate in ${secondsSince(began)} s`);
  }
  expected(
    await world.eventually(async () => (await served()) !== old, RELOAD_SECONDS),
    `the server still shows the old certificate after ${RELOAD_SECONDS} s`,
  );
  expected(containerId(await world.server()) === containerId(pod), 'the server has restarted for its new certificate');
  return writer.judge(began);
}

/** An image with pgvector gets its extension, and `initSql` runs only once. */
export async function extension(world: PostgresWorld): Promise<Figures> {
  const ready = await seconds(() => world.settle());
  await world.repeatSetup();
  const nearest = await world.client(READER).query("SELECT name FROM items ORDER BY embedding <-> '[0.9,0.1]'");
  expected(nearest.join() === 'east,north', `the nearest items: got ${nearest}, expected east and north, each once`);
  return { ready };
}

/** Logs in as the superuser from the server's pod, with the certificate and the key of a Secret. */
async function superuserLogin(world: PostgresWorld, secretName: string): Promise<Outcome> {
  const script =
    'umask 077; echo "$1" >/tmp/client.crt; echo "$2" >/tmp/client.key; ' +
    'psql "host=127.0.0.1 user=postgres sslmode=require sslcert=/tmp/client.crt sslkey=/tmp/client.key" --command="SELECT 1"';
  const files = [await world.secret(secretName, 'tls.crt'), await world.secret(secretName, 'tls.key')];
  return world.api.exec(world.namespace, world.podName, SERVER, ['bash', '-c', script, 'login', ...files]);
}

/** Of the Secrets that contain the authority, only that of the superuser logs in. */
export async function certificates(world: PostgresWorld): Promise<Figures> {
  const secretOf = (holder: string) => `${world.declaration.name}-${holder}-tls`,
    withoutRights = [SERVER, 'public'];
  for (const holder of withoutRights) {
    const { code, err } = await superuserLogin(world, secretOf(holder));
    expected(
      code !== 0 && /certificate authentication failed/.test(err),
      `the certificate ${holder} as the superuser: got ${err.trim() || 'a session'}`,
    );
  }
  const { code, err } = await superuserLogin(world, secretOf('postgres'));
  expected(code === 0, `the superuser's certificate is rejected: ${err}`);
  expected(
    (await world.secret(secretOf('public'), 'ca.crt')) === (await world.secret(secretOf(SERVER), 'ca.crt')),
    'caSecretName has another authority than the server',
  );
  return { rejected: withoutRights.length };
}

/**
 * pg_stat_statements works, a query can't fill the volume with its temporary files, and the order of text does not
 * depend on the C library.
 */
export async function defaults(world: PostgresWorld): Promise<Figures> {
  const { client } = world.writer;
  const statistics = await client.attempt('SELECT count(*) FROM pg_stat_statements');
  // about 400 MB, on a volume of 1 GiB
  const large = await client.attempt(
    "SELECT count(*) FROM (SELECT repeat('x', 1000) || n FROM generate_series(1, 400000) n ORDER BY 1) AS sorted",
  );
  const [provider] = await client.query('SELECT datlocprovider FROM pg_database WHERE datname = current_database()');
  const faults = [
    ...(statistics.code === 0 ? [] : [statistics.err.trim()]),
    ...(/exceeds "?temp_file_limit/.test(large.err) ? [] : [`a large sort: got ${large.err.trim() || 'no error'}`]),
    ...(provider === 'b' ? [] : [`the locale provider: got ${provider}, expected the built-in one`]),
  ];
  expected(faults.length === 0, faults.join('; '));
  return {};
}
