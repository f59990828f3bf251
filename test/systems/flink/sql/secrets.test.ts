import { synthSql, variableOf } from './declare';
import { FlinkOperator, FlinkVersion, Risk } from '../../../../src';
import { BESIDE_DATA, errorOf, expectAcceptableError } from '../../../risks';

const pods = { secretVariables: ['PASSWORD', 'OTHER'].map((name) => ({ name, secretName: 'logins', key: name })) };
const INSERT = 'INSERT INTO b VALUES (1);';
const table = (options: string) => `CREATE TABLE a WITH (${options}) LIKE \`events/orders\`; ${INSERT}`;
const synth = (statements: string, acceptedRisks: Risk[] = []) =>
  synthSql({ statements }, () => ({ pods, acceptedRisks }));

test.each([
  ["a registry's login", table("'avro-confluent.basic-auth.user-info' = 'me:hunter2'")],
  ['a password for JAAS', table(`'properties.sasl.jaas.config' = 'Own required password="hunter2";'`)],
  ['a password in doubled quotes', table("'properties.sasl.jaas.config' = 'Own required password=''hunter2'';'")],
  ['a password in a URL', table("'url' = 'jdbc:postgresql://db/a?user=a&password=hunter2'")],
  ['a password in a hint', "INSERT INTO a /*+ OPTIONS('password' = 'hunter2') */ VALUES (1);"],
  ['a password in ALTER TABLE', `ALTER TABLE a SET ('password' = 'hunter2'); ${INSERT}`],
])('%s is refused without being printed, and can come from a Secret', (_, statements) => {
  expectAcceptableError(
    (risks) => synth(statements, risks),
    /is readable(.|\n )*rite \$\{env:PASSWORD\} in the option/,
  );
  expect(errorOf(() => synth(statements))).not.toContain('hunter2');

  const { leader, worker, warnings } = synth(statements.replace('hunter2', '${env:PASSWORD}'));
  expect(leader.command[1]).toBe('/run/member/files/fill-secrets.sh');
  expect(leader.command.slice(-2)).toEqual(['--script', expect.stringContaining('${env:PASSWORD}')]);
  expect(variableOf(leader, 'SQL_SECRETS').value).toBe('PASSWORD');
  expect(variableOf(leader, 'PASSWORD').valueFrom.secretKeyRef.name).toBe('logins');
  expect([variableOf(worker, 'SQL_SECRETS'), warnings]).toEqual([undefined, []]);
});

test.each([
  [
    'without its prefix',
    "'password' = '${PASSWORD}'",
    /literal text \$\{PASSWORD\}\n {2}fix: write \$\{env:PASSWORD\}/,
  ],
  ['that no Secret has', `'properties.sasl.jaas.config' = 'password="\${env:PW}"'`, /name: 'PW', secretName/],
  ['of a grant', "'url' = 'jdbc:postgresql://db/a', 'password' = '${PGPASSWORD}'", /LIKE `<cluster>\/<database>`/],
])('a variable %s is refused', (_, options, message) => {
  expectAcceptableError((risks) => synth(table(options), risks), message);
});

test.each([
  ["a connector's placeholder", "'sink.label' = '${table}'"],
  ["a file of Kafka's provider", "'properties.ssl.key.password' = '${directory:/a:b}'"],
  [
    "a variable of Kafka's provider",
    "'properties.config.providers.env.class' = 'a.EnvVarConfigProvider', 'properties.ssl.key.password' = '${env:PASSWORD}'",
  ],
])('%s is left to the connector', (_, options) => {
  expect(variableOf(synth(table(options)).leader, 'SQL_SECRETS')).toBeUndefined();
});

test('a secret in the form of Kubernetes, which stays text, is refused', () => {
  expect(() => synth(table("'url' = 'https://a/$(OTHER)'"))).toThrow(
    /instead of the secret\n {2}fix: write \$\{env:OTHER\}/,
  );
});

test("the operator's pods can't replace a variable", () => {
  const operator = FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] });
  const options = { statements: table("'password' = '${env:PASSWORD}'"), version: FlinkVersion.of('2.2.0') };
  expect(() => synthSql(options, () => ({ pods, operator, release: undefined, acceptedRisks: BESIDE_DATA }))).toThrow(
    /the operator's pods can't replace/,
  );
});
