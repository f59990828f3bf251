// Experiments with a ring that has grown and loses a member again, by the steps of "Decommission members".
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, seconds } from '../../../harness/record';
import { CassandraDeclaration, CLUSTER, declare, KEYSPACE, MEMBERS } from '../declaration';
import { nothingLost, oneRing } from '../judge';
import { CassandraWorld } from '../world';

/** Two tables with the same history. Only the first gets the cleanup, so the second is the control. */
const CLEANED = 'cleaned',
  UNCLEANED = 'uncleaned',
  TABLES = [CLEANED, UNCLEANED];
const IDS = Array.from({ length: 100 }, (_, id) => id);

const lastOrdinal = ({ declaration }: CassandraWorld) => declaration.replicas - 1;

async function count(world: CassandraWorld, table: string): Promise<number> {
  return (await world.query({ cql: `SELECT id FROM ${KEYSPACE}.${table}` })).length;
}

/**
 * Writes rows, adds a member, and deletes the rows. Without a grace period, a compaction forgets the deletions at once
 * instead of after ten days.
 */
export async function growAndDelete(world: CassandraWorld): Promise<Figures> {
  for (const table of TABLES) {
    await world.query({
      cql: `CREATE TABLE IF NOT EXISTS ${KEYSPACE}.${table} (id int PRIMARY KEY) WITH gc_grace_seconds = 0`,
    });
    await world.query({
      cql: `BEGIN UNLOGGED BATCH ${IDS.map((id) => `INSERT INTO ${KEYSPACE}.${table} (id) VALUES (${id});`).join(' ')} APPLY BATCH`,
    });
  }
  const began = Date.now();
  const ready = await seconds(() =>
    world.apply({ replicas: world.declaration.replicas + 1 }).then(() => world.settled()),
  );
  for (const table of TABLES) {
    expected((await count(world, table)) === IDS.length, `${table} has lost rows to the new member`);
    await world.query({ cql: `DELETE FROM ${KEYSPACE}.${table} WHERE id IN (${IDS.join()})` });
  }
  const added = (await world.members()).at(-1)!;
  for (const step of ['flush', 'compact']) {
    await world.run(added, 'nodetool', step, KEYSPACE, ...TABLES);
  }
  for (const table of TABLES) {
    expected((await count(world, table)) === 0, `${table} has rows after their deletion`);
  }
  return { ...(await nothingLost(world, began)), ready };
}

function statefulSet({ declaration }: CassandraWorld, changes: Partial<CassandraDeclaration>): KubeObject {
  return declare({ ...declaration, ...changes }).find(({ kind }) => kind === 'StatefulSet')!;
}

/** Returns the API server's refusal of a changed declaration, or an empty text. */
function refusal(world: CassandraWorld, changes: Partial<CassandraDeclaration>): Promise<string> {
  return world.api.apply(statefulSet(world, changes), { dryRun: true }).then(() => '', String);
}

/**
 * A person declares the last member as decommissioned without running nodetool. The guard must refuse that, and without
 * the guard the Job must say it.
 */
export async function skipDecommission(world: CassandraWorld): Promise<Figures> {
  const { api, namespace } = world,
    last = lastOrdinal(world);
  const declared = { decommissioned: [last] },
    lowered = { replicas: last, decommissioned: [] };
  const ownsData = new RegExp(`owners of data: ${last}\\. To remove members, run nodetool cleanup`);
  const ofDeclaration = await refusal(world, declared);
  expected(ownsData.test(ofDeclaration), `a member with data can be declared as decommissioned: ${ofDeclaration}`);

  // The control: a guard that can't read the record accepts both steps.
  const policy = `${namespace}.${CLUSTER}.node.record`;
  const binding = await api.get('admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicyBinding', policy);
  const readsRecord = (name: string) => api.patch(binding!, { spec: { paramRef: { name } } });
  await readsRecord('missing');
  await world.eventually('the guard has no record', async () => (await refusal(world, declared)) === '');
  await api.apply(statefulSet(world, declared));
  expected((await refusal(world, lowered)) === '', 'control: lower replicas are refused without the record');
  await readsRecord(`${CLUSTER}-ring`);
  await world.eventually('the guard refuses lower replicas', async () => ownsData.test(await refusal(world, lowered)));

  await world.apply(declared);
  await world.eventually('the setup Job reports the member', async () =>
    api
      .run('logs', '-n', namespace, '--selector', 'app.kubernetes.io/component=setup')
      .out.includes(`still in the ring with data: ${MEMBERS}-${last}`),
  );
  await world.apply({ decommissioned: [] });
  await world.setUp();
  return { rejected: 2 };
}

async function leftRecord({ api, namespace }: CassandraWorld, pod: KubeObject): Promise<boolean> {
  return !(pod.metadata.name in (await api.get('v1', 'ConfigMap', `${CLUSTER}-ring`, namespace))!.data);
}

/** Removes the last member as the manual says. No acknowledged row may be lost, and no deleted row may come back. */
export async function decommission(world: CassandraWorld): Promise<Figures> {
  const began = Date.now(),
    last = lastOrdinal(world),
    pods = await world.settled(),
    leaving = pods.pop()!;
  for (const pod of pods) {
    await world.run(pod, 'nodetool', 'cleanup', KEYSPACE, CLEANED);
  }
  const handedOver = await seconds(() => world.run(leaving, 'nodetool', 'decommission'));
  await world.eventually('the member has left the record', () => leftRecord(world, leaving));
  await world.eventually(
    'the guard accepts the declaration',
    async () => (await refusal(world, { decommissioned: [last] })) === '',
  );
  await world.apply({ decommissioned: [last] });
  await world.setUp();
  await world.apply({ replicas: last, decommissioned: [] });
  await oneRing(world, await world.settled());
  const [returned, returnedWithoutCleanup] = [await count(world, CLEANED), await count(world, UNCLEANED)];
  expected(returned === 0, `${returned} deleted rows are back in spite of the cleanup`);
  expected(returnedWithoutCleanup > 0, 'control: no deleted row is back without the cleanup');
  return { ...(await nothingLost(world, began)), handedOver, returned, returnedWithoutCleanup };
}
