import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { Member } from './member';
import { CERTIFICATE_END, CERTIFICATE_START, exporterRules } from '../../../../src/systems/kafka/monitoring/metrics';

let member: Member;
afterEach(() => member.remove());

/** Returns the JVM option that loads the agent with the rules in the folder of the script. */
const agent = () => `-javaagent:/opt/jmx-exporter/agent.jar=9404:${member.path('files/jmx-exporter.yaml')}`;

function start(more: Record<string, string> = {}, command?: string[]) {
  member = new Member('broker', 0, {
    CLUSTER_ID: '-Qx0sEsBTWGH7pVJ_a8bcQ',
    ADVERTISED: 'INTERNAL:9091',
    METRICS_AGENT: '/opt/jmx-exporter/agent.jar',
    METRICS_PORT: '9404',
  });
  member.write('member/files/server.properties', 'process.roles=broker');
  member.write('member/files/metadata-version', '4.3\n');
  member.command('bin/getent', { out: '10.0.0.1 x\n' });
  member.command('kafka/bin/kafka-storage.sh', {
    run: `env >'${member.path('tool-environment')}'; echo cluster.id=x >'${member.path('data/log/meta.properties')}'; exit 0`,
  });
  member.command('kafka/bin/kafka-server-start.sh', { run: `env >'${member.path('server-environment')}'; exit 0` });
  expect(member.script('start-watched', more, command ?? ['bash', member.path('files/start.sh')]).code).toBe(0);
}
const options = (of: 'tool' | 'server') => /^KAFKA_OPTS=(.*)$/m.exec(member.read(`${of}-environment`))?.[1];

test('the server loads the agent with its port and its rules', () => {
  start();
  expect(options('server')).toBe(agent());
});

test('the tool that formats the disk does not load the agent, because it would occupy the port of the server', () => {
  start();
  expect(options('tool')).toBeUndefined();
});

test('KAFKA_OPTS of the user are kept', () => {
  start({ KAFKA_OPTS: '-XX:TieredStopAtLevel=1' });
  expect(options('server')).toBe(`-XX:TieredStopAtLevel=1 ${agent()}`);
});

test('the server gets the same arguments and properties as without the agent', () => {
  start();
  expect(member.calls().at(-1)).toBe(`kafka-server-start.sh ${member.path('member/server.properties')}`);
  expect(member.read('member/server.properties')).toContain('node.id=0\n');
});

test('a different start command runs unchanged, with the agent', () => {
  start({}, ['bash', '-c', 'exec "$KAFKA_HOME/bin/kafka-server-start.sh" "$0" "$1"', 'one', 'two words']);
  expect(member.calls()).toEqual(['kafka-server-start.sh one two words']);
  expect(options('server')).toBe(agent());
});

test('with TLS, the exporter also exports the start and the end of the certificate', () => {
  const certificate = readFileSync(join(__dirname, 'recorded/broker-certificate.pem'), 'utf8');
  member = new Member('broker', 0, { METRICS_AGENT: '/agent.jar', METRICS_PORT: '9404', TLS: 'true' });
  member.write('files/jmx-exporter.yaml', exporterRules('orders/events').content);
  member.write('tls/member/tls.crt', certificate);
  const { out } = member.script('start-watched', {}, ['bash', '-c', 'echo "$KAFKA_OPTS"']);
  expect(out).toContain(`-javaagent:/agent.jar=9404:${member.path('member')}/jmx-exporter.yaml\n`);
  const [before, after] = [exporterRules('orders/events').content, member.read('member/jmx-exporter.yaml')].map(
    (text) => parse(text),
  );
  expect(after.includeObjectNames).toEqual([...before.includeObjectNames, 'java.lang:type=Runtime']);
  const { validFrom, validTo } = new X509Certificate(certificate);
  const rule = (name: string, attribute: string, date: string) => ({
    pattern: `^java\\.lang<type=Runtime><>${attribute}:`,
    name,
    type: 'GAUGE',
    value: Date.parse(date) / 1000,
    labels: { kafka_cluster: 'orders/events' },
  });
  expect(after.rules).toEqual([
    ...before.rules,
    rule(CERTIFICATE_START, 'StartTime', validFrom),
    rule(CERTIFICATE_END, 'Uptime', validTo),
  ]);
});

test('an image without openssl exports no dates of the certificate', () => {
  member = new Member('broker', 0, { METRICS_AGENT: '/opt/jmx-exporter/agent.jar', METRICS_PORT: '9404', TLS: 'true' });
  member.write('files/jmx-exporter.yaml', exporterRules('orders/events').content);
  member.unrecorded('openssl', 'exit 127');
  expect(member.script('start-watched', {}, ['bash', '-c', 'echo "$KAFKA_OPTS"']).out).toBe(`${agent()}\n`);
});
