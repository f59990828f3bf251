// Deletes a Cluster with kubectl, and applies the same manifests again.
import { logged } from './cluster-lost';
import { runCommands } from '../../../../harness/documented';
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { namespaceOf } from '../../../../harness/kubernetes/namespace';
import { kubectlWithFile } from '../../../../harness/manifest-file';
import { Figures, seconds } from '../../../../harness/record';
import { UNINSTALL } from '../../../../tasks/commands';
import { CLUSTER, Declaration, INSPECTOR } from '../declaration';
import { API_VERSION, CloudNativePgWorld, HEALING_SECONDS } from '../world';

const OWN_OBJECTS = `cnpg.io/cluster=${CLUSTER}`;
const CLUSTER_RESOURCE = `clusters.postgresql.cnpg.io/${CLUSTER}`;
const ADMINISTRATOR = 'developer';

const isOfTask = ({ metadata }: KubeObject) => metadata.labels?.['app.kubernetes.io/component'] === 'keep';
const claimsOf = (world: CloudNativePgWorld) => world.of('PersistentVolumeClaim', 'v1', OWN_OBJECTS);

function kubectl({ local, namespace }: CloudNativePgWorld, command: string): Promise<void> {
  return runCommands(local, `kubectl -n ${namespace} ${command}`);
}

/** Deletes the objects of the cluster. Its client goes on. */
function deleteManifests(world: CloudNativePgWorld): Promise<void> {
  const objects = world.objects().filter(({ kind }) => kind !== 'Deployment');
  return kubectlWithFile(world.local, 'delete --ignore-not-found', objects);
}

async function start(world: CloudNativePgWorld, objects = world.objects()): Promise<void> {
  await world.api.applyAll(objects);
  await world.healthy();
  await world.setUp();
}

/** Runs the CronJob without waiting for its schedule. */
async function runSchedule(world: CloudNativePgWorld, name: string): Promise<void> {
  await kubectl(world, `create job ${name} --from=cronjob/${CLUSTER}-keep`);
  await kubectl(world, `wait job/${name} --for=condition=Complete --timeout=200s`);
}

async function promote(world: CloudNativePgWorld, name: string): Promise<void> {
  const former = await world.primary();
  const status = { targetPrimary: name, targetPrimaryTimestamp: new Date().toISOString() };
  const metadata = { name: CLUSTER, namespace: world.namespace };
  await world.api.patch({ apiVersion: API_VERSION, kind: 'Cluster', metadata }, { status }, '/status');
  await world.replaced(former);
  await world.writer.goesOn();
}

async function instancesAreGone(world: CloudNativePgWorld): Promise<void> {
  await world.api.until('the instances are gone', world.instancesOf(), (all) => all.length === 0, HEALING_SECONDS);
}

async function comesBack(world: CloudNativePgWorld, primary: string, steps: () => Promise<void>): Promise<Figures> {
  const began = Date.now();
  const back = await seconds(steps);
  const { name } = (await world.primary()).metadata;
  expected(name === primary, `${name} is the primary instead of ${primary}`);
  const { acknowledged, lost } = await world.writer.judge(began);
  return { acknowledged, lost, back };
}

/** Installs the objects of a release that had no such Job. */
export async function installWithoutTask(world: CloudNativePgWorld): Promise<void> {
  await start(world, [namespaceOf(world.namespace), ...world.objects().filter((object) => !isOfTask(object))]);
}

export async function addTask(world: CloudNativePgWorld): Promise<Figures> {
  const uids = async () => (await world.instances()).map(({ metadata }) => metadata.uid).join();
  const before = await uids();
  await kubectl(world, "create role clusters --verb='*' --resource=clusters.postgresql.cnpg.io");
  await kubectl(world, `create rolebinding clusters --role=clusters --user=${ADMINISTRATOR}`);
  await kubectl(world, `create rolebinding admin --clusterrole=admin --user=${ADMINISTRATOR}`);
  const done = await seconds(async () => {
    await kubectlWithFile(world.local, `apply --as=${ADMINISTRATOR}`, world.objects().filter(isOfTask));
    await world.setUp();
  });
  expected((await uids()) === before, 'an instance has restarted');
  return { done };
}

/** The primary has neither the first number nor the highest, which the operator would choose by itself. */
export async function deleteAndApply(world: CloudNativePgWorld): Promise<Figures> {
  await promote(world, `${CLUSTER}-2`);
  return comesBack(world, `${CLUSTER}-2`, async () => {
    await deleteManifests(world);
    await start(world);
  });
}

export async function deleteWithNewDisk(world: CloudNativePgWorld): Promise<Figures> {
  const instance = `${CLUSTER}-1`;
  await kubectl(world, `delete pvc,pod ${instance}`);
  await world.healthy();
  await runSchedule(world, 'after-new-disk');
  await promote(world, instance);
  return comesBack(world, instance, async () => {
    await kubectl(world, `delete ${CLUSTER_RESOURCE} --cascade=foreground`);
    await instancesAreGone(world);
    await world.apply(world.declaration);
    await runSchedule(world, 'after-deletion');
    await world.healthy();
  });
}

/** Deletes the manifests and the PVCs with these labels. The next apply must start nothing, for this reason. */
export async function staysClosed(world: CloudNativePgWorld, labels: string, reason: RegExp): Promise<Figures> {
  await deleteManifests(world);
  await kubectl(world, `delete pvc -l ${labels}`);
  const rejectedAfter = await seconds(async () => {
    await world.apply(world.declaration);
    await logged(world, 'app.kubernetes.io/component=keep', reason);
    await world.until('the operator refuses', ({ status }) => /not owned by the cluster/.test(status.phaseReason));
  });
  const pods = await world.api.list(world.of('Pod', 'v1', OWN_OBJECTS));
  expected(pods.length === 0, `the operator has started ${pods.map(({ metadata }) => metadata.name).join()}`);
  return { rejectedAfter };
}

export async function deleteWithoutTask(world: CloudNativePgWorld): Promise<Figures> {
  await installWithoutTask(world);
  await world.client(INSPECTOR).query('CREATE TABLE notes (note text)');
  await deleteManifests(world);
  await world.api.until('the claims are gone', claimsOf(world), (all) => all.length === 0, HEALING_SECONDS);
  await installWithoutTask(world);
  const { err } = await world.client(INSPECTOR).attempt('SELECT FROM notes');
  expect(err).toContain('"notes" does not exist');
  return { lost: 1 };
}

export async function uninstallDisposable(world: CloudNativePgWorld, disposable: Declaration): Promise<Figures> {
  await start(world);
  const [{ metadata }] = await world.api.list(claimsOf(world));
  expect(metadata.ownerReferences).toHaveLength(2);
  await world.apply(disposable);
  await world.setUp();
  const command = UNINSTALL.deleteObjects.replace('-n shop', `-n ${world.namespace}`).replace('=db', `=${CLUSTER}`);
  await runCommands(world.local, command);
  for (const left of [claimsOf(world), world.of('Service'), world.of('Certificate', 'cert-manager.io/v1')]) {
    await world.api.until(`each ${left.kind} is gone`, left, (all) => all.length === 0, HEALING_SECONDS);
  }
  return { claims: 0 };
}
