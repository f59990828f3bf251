import { hideSecrets } from '../../../src/core/secrets/hide-secrets';

/** In the tables, `hunter2` stands for the part that is hidden. */
const hidden = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value).replaceAll('hunter2', '(hidden)'));

test.each(
  `POSTGRES_PASSWORD PGPASSWORD MYSQL_PWD DB_PASS requirepass masterauth NEO4J_AUTH RABBITMQ_ERLANG_COOKIE rootPassword
  AWS_SECRET_ACCESS_KEY SECRET_KEY_BASE N8N_ENCRYPTION_KEY clientSecret apiKey GITHUB_TOKEN DB_PASSWORD_PROD tls.key
  ssl.keystore.password sasl.jaas.config password_sha256_hex KAFKA_CLIENT_PASSWORDS .pgpass userlist.txt`.split(/\s+/),
)('the value of %s is hidden', (name) => {
  expect(hideSecrets('hunter2', ['env', `[${name}]`, 'value'])).toBe('(hidden)');
  expect(hideSecrets([{ name, value: 123456 }], ['env'])).toEqual([{ name, value: '(hidden)' }]);
  expect(hideSecrets(`a=1\n${name}=hunter2\n`, ['data', 'file'])).toBe(`a=1\n${name}=(hidden)\n`);
});

test.each(
  `POSTGRES_PASSWORD_FILE password_encryption secretName existingSecret tlsSecret imagePullSecrets secretPasswordKey key
  topologyKey publicKey AWS_ACCESS_KEY_ID TOKEN_URL tokenTTL num_tokens initial_token authenticator proxy_pass bypass
  POSTGRES_HOST_AUTH_METHOD key.serializer rotate-password.sh keyspace`.split(/\s+/),
)('the value of %s is shown', (name) => {
  expect(hideSecrets({ [name]: 'plain' }, ['values'])).toEqual({ [name]: 'plain' });
});

test.each([
  'postgres://hunter2@db-rw/orders and amqps://hunter2@queue',
  'https://example.com/hook?user=web&token=hunter2&debug=1',
  'https://a.blob.core.windows.net/b?sv=2024&sig=hunter2',
  'host=db password=hunter2 sslmode=require',
  'jdbc:oracle:thin:hunter2@db:1521/shop',
  "ALTER ROLE web PASSWORD 'hunter2'",
  "CREATE USER web IDENTIFIED BY 'hunter2'",
  'PlainLoginModule required username="web" password="hunter2";',
  'java -Xmx1g -Dssl.keyStorePassword=hunter2 -jar a.jar --db-password hunter2 --port 80',
  'got {"user":"web","password":"hunter2"} and {\\"token\\": \\"hunter2\\"}',
  'invalid key: map[password:hunter2 user:web]',
  'unexpected "user: web\\npassword: hunter2\\nport: 1"',
  '<user>web</user><password>hunter2</password>',
  'run --secret hunter2 -password hunter2 ("-token hunter2") -Dx.password=hunter2',
  '<arg>-password hunter2</arg> <program>--secret hunter2 <program> -secret hunter2',
  '{{ if .tls }}-password hunter2 ${OPTIONS}--password hunter2 ${DEBUG:+-v }-password hunter2',
  '<cluster>-password=hunter2',
  '<name>fs.s3a.secret.key</name><value>hunter2</value>',
])('the sentence or value %s keeps all but its secret', (text) => {
  expect(hideSecrets(text)).toBe(hidden(text));
  expect(hideSecrets(text, [])).toBe(hidden(text));
  expect(hideSecrets(hidden(text), [])).toBe(hidden(text));
});

test.each<unknown>([
  'appendonly yes\nrequirepass hunter2\nuser web on >hunter2 ~* +@all\nsentinel auth-pass main hunter2\n',
  'db:\n  user: web\n  password: hunter2\n  port: 5432\n',
  'env:\n  - name: API_TOKEN\n    value: hunter2\n  - name: MODE\n    value: fast\n',
  'password: |\n  hunter2\nuser: web\n',
  'kind: Secret\ndata:\n  hunter2\ntype: Opaque\n',
  '- op: replace\n  path: /spec/values/password\n  value: hunter2\n',
  'redis-cli -h cache -a hunter2 ping && mysql -uroot -phunter2 && curl -u hunter2 http://web',
  'PlainLoginModule required user_web="hunter2";',
  [['--appendonly', 'yes', '--requirepass', 'hunter2', '--masterauth=hunter2']],
  [['redis-cli', '-a', 'hunter2', 'ping']],
  [['mysqladmin', '-phunter2', 'ping']],
  { auth: { username: 'web', password: 'hunter2', database: 'shop' }, passwords: ['hunter2'] },
  { secrets: { db: 'hunter2', name: 'logins' }, env: { DB_PASSWORD: { value: 'hunter2' } } },
  { extraObjects: [{ kind: 'Secret', metadata: { name: 'db' }, data: { url: 'hunter2' } }] },
])('the value %j keeps all but its secret', (value) => {
  expect(hideSecrets(value, ['values'])).toEqual(hidden(value));
});

test.each([
  ['postgresql://web:hun@ter2@db-rw/orders', 'postgresql://(hidden)@db-rw/orders'],
  ['web:hunter2@tcp(db:3306)/shop', '(hidden)@tcp(db:3306)/shop'],
  ['redis://:ab/cd+e=@cache:6379/0', 'redis://(hidden)@cache:6379/0'],
  ["ALTER ROLE web PASSWORD 'hun''ter2'", "ALTER ROLE web PASSWORD '(hidden)'"],
  ['ssl.key.password = two words\nport = 1', 'ssl.key.password = (hidden)\nport = 1'],
  ['{"passwords": ["a", "b"], "port": 1}', '{"passwords": (hidden), "port": 1}'],
  ['password=${DB_PASSWORD:-hunter2}', 'password=(hidden)'],
  ['Authorization: Bearer abc123.def456', 'Authorization: Bearer (hidden)'],
  [`clone with ghp_${'a1'.repeat(18)}`, 'clone with (hidden)'],
  ['a\n-----BEGIN EC PRIVATE KEY-----\nMHcC\n-----END EC PRIVATE KEY-----\nb', 'a\n(hidden)\nb'],
])('%j is printed as %j', (text, printed) => {
  expect(hideSecrets(text, [])).toBe(printed);
});

test.each<unknown>([
  'oci://registry:5000/charts/store@sha256:abc',
  'ssh://git@github.com/team/deploy.git',
  'abfss://backups@account.dfs.core.windows.net/db',
  'postgres://$(USER):$(PASSWORD)@db/shop',
  '1@kafka-0:9093,2@kafka-1:9093',
  'registry.example.com/get-token:1.2 talks to auth:8080',
  'PGPASSWORD="$(cat /run/secrets/password)" psql && redis-cli -a "$PASSWORD" --pass ${PASSWORD}',
  'password authentication failed for user "web"',
  { automountServiceAccountToken: false, password_lock_time: 3, password: '/run/secrets/db', token: '' },
  { name: 'DB_PASSWORD', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } },
  { name: 'passwords', secret: { secretName: 'db', defaultMode: 420, items: [{ key: 'password', path: 'db' }] } },
])('the ordinary value %j is shown', (value) => {
  expect(hideSecrets(value, ['spec'])).toEqual(value);
});

test.each([
  'the Secret web-password has no password under the key',
  'POSTGRES_PASSWORD: the change is not known to be harmless',
  'Secret shop/web-password: missing',
  'configuration: nothing -> [{"secret":{"name":"db"}}]',
  'Job <cluster>-secrets of 2 clusters: a, b',
  'delete <cluster>-*-password and ${NAME}-token or $(NAME)-secret with {{ .Release.Name }}-secrets first',
  'see Kafka, Basic Operations',
  'passwords: waiting for the API server',
  'values.auth.password: nothing -> (hidden)',
  'run kubectl create secret generic db --from-literal=password=<password>',
])('the sentence "%s" is unchanged', (text) => {
  expect(hideSecrets(text)).toBe(text);
});

test('each value of a Secret is hidden, but not its keys and labels', () => {
  expect(hideSecrets({ debug: 'true' }, ['Secret', 'stringData'])).toEqual({ debug: '(hidden)' });
  expect(hideSecrets('web', ['Secret', 'metadata', 'labels', 'app'])).toBe('web');
});
