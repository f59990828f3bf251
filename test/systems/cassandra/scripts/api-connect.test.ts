import { execFile, execFileSync } from 'child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { AddressInfo } from 'net';
import { tmpdir } from 'os';
import { join } from 'path';
import { createServer, Server } from 'tls';

const SCRIPT = join(__dirname, '../../../../src/systems/cassandra/scripts/api-connect.sh');

/** Sends all connections to the server of the test, and gives any Python the strict verification of 3.13. */
const SITE = `import os, socket, ssl
connect, create = socket.create_connection, ssl.create_default_context
socket.create_connection = lambda address: connect(("127.0.0.1", int(os.environ["TEST_PORT"])))
def strict(**options):
    context = create(**options)
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    return context
ssl.create_default_context = strict
`;

const folder = mkdtempSync(join(tmpdir(), 'api-connect-'));
let server: Server;

function certificate(name: string, ...options: string[]): void {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', `${name}.key`];
  execFileSync('openssl', ['req', '-x509', ...key, '-subj', `/CN=${name}`, '-out', `${name}.crt`, ...options], {
    cwd: folder,
    stdio: 'pipe',
  });
}

beforeAll(async () => {
  writeFileSync(join(folder, 'sitecustomize.py'), SITE);
  certificate('ca');
  const extensions = [
    'subjectAltName=DNS:api.test',
    'basicConstraints=CA:FALSE',
    'authorityKeyIdentifier=none',
    'subjectKeyIdentifier=none',
  ];
  certificate(
    'server',
    '-CA',
    'ca.crt',
    '-CAkey',
    'ca.key',
    ...extensions.flatMap((extension) => ['-addext', extension]),
  );
  const [cert, key] = ['server.crt', 'server.key'].map((file) => readFileSync(join(folder, file)));
  server = createServer({ cert, key }, (socket) =>
    socket.once('data', (request) => socket.end(`answer to ${request}`)),
  );
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

function send(host: string): Promise<string> {
  const env = {
    ...process.env,
    PYTHONPATH: folder,
    TEST_PORT: String((server.address() as AddressInfo).port),
    API_HOST: host,
    API_DIR: folder,
  };
  return new Promise((done) =>
    execFile('bash', ['-c', `. '${SCRIPT}'; printf request | api_connect`], { env }, (_, out, err) => done(out + err)),
  );
}

test('an API server whose certificate has no key identifiers answers', async () => {
  expect(await send('api.test')).toBe('answer to request');
});

test('a server with the certificate of another name gets no request', async () => {
  expect(await send('other.test')).toContain('CERTIFICATE_VERIFY_FAILED');
});
