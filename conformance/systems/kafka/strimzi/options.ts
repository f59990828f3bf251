// The experiments with listeners, ACLs and removals. Each continues with the state of the one before it.
import { ANONYMOUS_PORT, Client, CLUSTER, declare, NAMESPACE, NODE, PASSWORD_PORT } from './declaration';
import { PATIENCE_SECONDS, StrimziWorld } from './world';
import { status } from '../../../harness/commands';
import { commandsOfPage, runCommands } from '../../../harness/documented';
import { expected } from '../../../harness/guarantees/broken';
import { secondApply } from '../../../harness/guarantees/second-apply';
import { poll } from '../../../harness/poll';
import { Figures, seconds } from '../../../harness/record';
import { UNINSTALL } from '../../../tasks/commands';

const RECORDS = 1000;
const GRANTED = `--bootstrap-server ${CLUSTER}:9092 --command-config /etc/kafka/${CLUSTER}/config/client.properties`;
const WITH_PASSWORD = `--bootstrap-server ${CLUSTER}:${PASSWORD_PORT} --command-config /tmp/login.properties`;
const ANONYMOUS = `--bootstrap-server ${CLUSTER}:${ANONYMOUS_PORT}`;

const eventually = (what: string, attempt: () => Promise<boolean>) => poll(what, attempt, { seconds: 120 });

async function outputOf(world: StrimziWorld, client: Client, script: string): Promise<string> {
  const { code, out, err } = await world.run(client, script);
  expected(code === 0, `${script} has failed: ${out.slice(-500)}${err.slice(-500)}`);
  return out;
}

export async function writeRecords(world: StrimziWorld): Promise<void> {
  for (const topic of ['team-facts', 'team-notes']) {
    await outputOf(world, 'web', `seq ${RECORDS} | kafka-console-producer.sh ${GRANTED} --topic ${topic}`);
  }
}

export async function readAll(
  world: StrimziWorld,
  topic: string,
  client: Client = 'web',
  login = GRANTED,
): Promise<Figures> {
  const options = `--topic ${topic} --group readers --from-beginning --max-messages ${RECORDS} --timeout-ms 30000`;
  const { out, err } = await world.run(
    client,
    `kafka-console-consumer.sh ${login} ${options} --command-property enable.auto.commit=false`,
  );
  const records = new Set(out.match(/^\d+$/gm)).size;
  expected(records === RECORDS, `${client} has read ${records} records of ${topic}: ${err.slice(-800)}`);
  return { records };
}

async function canConnect(world: StrimziWorld, client: Client, port: number): Promise<boolean> {
  const { podIP } = (await world.broker()).status;
  return (await world.run(client, `timeout 3 bash -c '< /dev/tcp/${podIP}/${port}'`)).code === 0;
}

export async function expectHealthy({ cluster }: StrimziWorld): Promise<void> {
  const { exitCode, out, err } = await status(cluster, '-n', NAMESPACE, '--deep');
  expected(exitCode === 0 && /events +Kafka.* healthy/.test(out), `status: ${out}${err}`);
}

/** Installs the cluster with the operator's own security context, as earlier releases of the library did. */
export async function install(world: StrimziWorld): Promise<Figures> {
  const objects = declare({});
  for (const { spec } of objects.filter(({ kind }) => kind === 'KafkaNodePool')) {
    delete spec.template.pod.securityContext;
  }
  await world.installOperator();
  const readySeconds = await seconds(() => world.sync(objects));
  await writeRecords(world);
  const { spec } = await world.broker();
  expect(spec.nodeName).toBe(NODE);
  expect(spec.containers[0].resources).toMatchObject({ requests: { memory: '768Mi' }, limits: { memory: '1Gi' } });
  await expectHealthy(world);
  return { readySeconds, ...(await secondApply(world.api, objects)) };
}

export async function update(world: StrimziWorld): Promise<Figures> {
  const before = (await world.broker()).spec.securityContext;
  const rolloutSeconds = await seconds(() => world.sync(declare({ hasListeners: true })));
  expect((await world.broker()).spec.securityContext).toEqual({ ...before, fsGroupChangePolicy: 'OnRootMismatch' });
  return { rolloutSeconds, ...(await readAll(world, 'team-facts')) };
}

export async function useListeners(world: StrimziWorld): Promise<Figures> {
  const jaas = await world.api.secretValue(NAMESPACE, `${CLUSTER}-legacy`, 'sasl.jaas.config');
  const login = ['security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=SCRAM-SHA-512', `sasl.jaas.config=${jaas}`];
  await outputOf(world, 'legacy', `echo '${login.join('\n')}' > /tmp/login.properties`);
  await readAll(world, 'team-facts', 'legacy', WITH_PASSWORD);
  const ports = [PASSWORD_PORT, ANONYMOUS_PORT];
  for (const port of ports) {
    expected(await canConnect(world, 'legacy', port), `the admitted pod can't reach the port ${port}`);
    expected(!(await canConnect(world, 'web', port)), `a pod that is not admitted reaches the port ${port}`);
  }
  return { ...(await readAll(world, 'team-notes', 'legacy', ANONYMOUS)), refusedPorts: ports.length };
}

export async function useAllOperations(world: StrimziWorld): Promise<Figures> {
  for (const action of ['create', 'delete']) {
    await outputOf(world, 'web', `kafka-topics.sh ${GRANTED} --${action} --topic team-own`);
  }
  const { out, err } = await world.run('web', `kafka-topics.sh ${GRANTED} --create --topic foreign`);
  expect(out + err).toContain('TopicAuthorizationException');
  return {};
}

export async function removeTopicsAndUser(world: StrimziWorld): Promise<Figures> {
  const hasDrafts = async () =>
    (await outputOf(world, 'web', `kafka-topics.sh ${GRANTED} --list`)).includes('team-drafts');
  expected(await hasDrafts(), 'team-drafts was never created');
  await world.sync(declare({ hasListeners: true, lacksTopics: true, lacksLegacyUser: true }));
  await eventually('the topic with DESTROY is deleted', async () => !(await hasDrafts()));
  await eventually('the removed user is refused', async () => {
    const { out, err } = await world.run('legacy', `kafka-topics.sh ${WITH_PASSWORD} --list`);
    return (out + err).includes('Authentication failed');
  });
  return readAll(world, 'team-notes');
}

export async function removeClusterAndRevert(world: StrimziWorld): Promise<Figures> {
  const objects = declare({ hasListeners: true });
  const { uid } = (await world.broker()).metadata;
  await world.sync(objects.filter(({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'legacy'));
  for (const port of [9092, PASSWORD_PORT, ANONYMOUS_PORT]) {
    await eventually(
      `the kept broker refuses connections to ${port}`,
      async () => !(await canConnect(world, 'legacy', port)),
    );
  }
  await world.sync(objects);
  expected((await world.broker()).metadata.uid === uid, 'the broker was replaced');
  const figures = await readAll(world, 'team-facts');
  await expectHealthy(world);
  return figures;
}

export async function deleteCluster(world: StrimziWorld): Promise<Figures> {
  await world.sync([]);
  const [deleteTopics] = commandsOfPage('kafka/operators.md').filter((one) => one.includes('strimzi.io/cluster='));
  expect(await uninstall(world, deleteTopics)).toEqual(['data-0-events-events-broker-0']);
  return {};
}

/** Runs some commands, and then those of the manual that remove a cluster. Returns the names of the PVCs that stay. */
export async function uninstall(world: StrimziWorld, before = ''): Promise<string[]> {
  const commands = `${before}\n${UNINSTALL.deleteObjects.replace('=db', `=${CLUSTER}`)}`;
  await runCommands(world.cluster, commands.replace(/-n shop/g, `-n ${NAMESPACE}`));
  const all = (kind: string) => ({ apiVersion: 'v1', kind, namespace: NAMESPACE, labels: 'strimzi.io/cluster' });
  await world.api.until('all pods are gone', all('Pod'), (pods) => pods.length === 0, PATIENCE_SECONDS);
  const claims = await world.api.list(all('PersistentVolumeClaim'));
  return claims.map(({ metadata }) => metadata.name);
}
