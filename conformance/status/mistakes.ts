// Makes a mistake of the first day. `preflight` must find it if it can be known before, and one `status` must name its
// cause.
import { declare, declareCertManager, PASSWORD_SECRET, POSTGRES } from './declaration';
import { PATIENCE_SECONDS, StatusWorld } from './world';
import { KubeObject } from '../harness/kubernetes/api';
import { installObjectStore } from '../harness/object-store';
import { Figures } from '../harness/record';

async function install(
  world: StatusWorld,
  objects: KubeObject[],
  failures: Record<string, RegExp>,
  ...causes: RegExp[]
): Promise<Figures> {
  await world.apply();
  await world.preflightFinds(objects, failures);
  await world.apply(...objects);
  return { named: await world.statusNames(...causes) };
}

export function wrongZones(world: StatusWorld): Promise<Figures> {
  return install(
    world,
    declare(world.namespace, { zones: ['a', 'b', 'c'] }),
    { zones: /no node is in a, b, c[^]*write zones: \['zone-a', 'zone-b', 'zone-c'\]/ },
    /sessions-server-0 \(like 2 more\) is Pending: no node is in the zones a, b, c; the nodes are in zone-a, zone-b, zone-c/,
  );
}

export function missingStorageClass(world: StatusWorld): Promise<Figures> {
  return install(
    world,
    declare(world.namespace, { storageClass: 'missing' }),
    { storage: /the StorageClass missing does not exist[^]*write one of .*local/ },
    /db-server-0 is Pending: the StorageClass missing does not exist/,
    /sessions-server-0 is Pending: the StorageClass missing does not exist/,
  );
}

export function missingPasswordSecret(world: StatusWorld): Promise<Figures> {
  return install(
    world,
    declare(world.namespace, { hasPasswordSecret: true, withoutValkey: true }),
    { secrets: new RegExp(`the Secret \\S+/${PASSWORD_SECRET} does not exist`) },
    new RegExp(`web-\\S+ waits for the Secret ${PASSWORD_SECRET}, which does not exist`),
    new RegExp(`> the password of web is unchanged: the Secret ${PASSWORD_SECRET} does not exist`),
  );
}

export function wrongInitSql(world: StatusWorld): Promise<Figures> {
  const objects = declare(world.namespace, { initSql: 'CREATE TABEL orders (id bigint)', withoutValkey: true });
  return install(world, objects, {}, /the SQL for a database fails\n.*syntax error at or near "TABEL"/);
}

export function missingIssuer(world: StatusWorld): Promise<Figures> {
  return install(
    world,
    declare(world.namespace, { issuer: 'company', withoutValkey: true }),
    { issuers: /the Issuer company does not exist/ },
    /db-server-0 .*waits for a Secret of a Certificate that names the Issuer company, which does not exist/,
  );
}

/**
 * A policy refuses all that cert-manager writes in this namespace, which is the same for its pods, and leaves other
 * namespaces alone.
 */
export async function stoppedCertManager(world: StatusWorld): Promise<Figures> {
  const { namespace: name } = world;
  const admission = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name } };
  const resourceRules = [
    { apiGroups: ['cert-manager.io'], apiVersions: ['*'], operations: ['UPDATE'], resources: ['*/status'] },
  ];
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': name } };
  await world.apply(
    ...declareCertManager(name, 0),
    {
      ...admission,
      kind: 'ValidatingAdmissionPolicy',
      spec: { matchConstraints: { resourceRules, namespaceSelector }, validations: [{ expression: 'false' }] },
    },
    { ...admission, kind: 'ValidatingAdmissionPolicyBinding', spec: { policyName: name, validationActions: ['Deny'] } },
  );
  return install(
    world,
    declare(name, { withoutValkey: true }),
    { operators: /cert-manager does not run/ },
    /db-server-0 .*waits for a Secret of a Certificate that has no status, so cert-manager does not run/,
  );
}

export async function smallQuota(world: StatusWorld): Promise<Figures> {
  const metadata = { name: 'team', namespace: world.namespace };
  await world.apply({
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata,
    spec: { hard: { 'requests.memory': '200Mi' } },
  });
  return install(
    world,
    declare(world.namespace, { withoutValkey: true }),
    { quotas: /the ResourceQuota team has 200 MiB of requests.memory left, but the manifests need/ },
    /db-server lacks 1 pod: exceeded quota: team/,
  );
}

export async function unrestrictedPod(world: StatusWorld): Promise<Figures> {
  const [client] = declare(world.namespace).filter(({ kind }) => kind === 'Deployment');
  const [{ name, image }] = client.spec.template.spec.containers;
  client.spec.template.spec = { containers: [{ name, image }] };
  return install(
    world,
    [client],
    { 'pod-security': /enforces the level restricted/ },
    /web lacks 1 pod: violates PodSecurity/,
  );
}

/** The store keeps the keys with which it has started. */
export async function wrongBucketKey(world: StatusWorld): Promise<Figures> {
  const { cluster, namespace } = world;
  await world.apply();
  await installObjectStore(cluster, namespace);
  const keys = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'store-keys', namespace } };
  await cluster.api.patch(keys, { stringData: { 'secret-key': 'a-wrong-key' } });
  const objects = declare(namespace, { hasBackups: true, withoutValkey: true });
  return install(
    world,
    objects,
    {},
    /the Job db-backup-\S+ .*the object store refuses its key/,
    /^(?![^]*a-wrong-key)/,
  );
}

export async function deletedClaim(world: StatusWorld): Promise<Figures> {
  const { cluster, namespace } = world;
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace };
  await cluster.api.delete({ ...claim, metadata: { name: `data-${POSTGRES}-server-0`, namespace } });
  await cluster.api.until(
    'the claim is Terminating',
    claim,
    (all) => all.some(({ metadata }) => metadata.deletionTimestamp),
    PATIENCE_SECONDS,
  );
  return {
    named: await world.statusNames(
      /db-server-0 loses its volume when it stops, because the PVC data-db-server-0 was deleted/,
    ),
  };
}
