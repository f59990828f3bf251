// Shows that each restriction is in force. Each function returns its measurements, or throws an error.
import { DOMAIN, NAMESPACE, STORE_NAMESPACE } from './declaration';
import { ASSIGNED_ID } from './pod-webhook';
import { StrictWorld } from './world';
import { DEFAULT_DOMAIN } from '../harness/cluster/control-plane';
import { API_SERVICE, HOST } from '../harness/cluster/network';
import { PodNetwork } from '../harness/cluster/pod-network';
import { expected } from '../harness/guarantees/broken';
import { Access, onlyGrantedPodsConnect } from '../harness/guarantees/stranger';
import { KubeObject } from '../harness/kubernetes/api';
import { isReady } from '../harness/kubernetes/status';
import { Figures } from '../harness/record';
import { PAUSE_IMAGE } from '../images/pause';

const SIZE = { 'cpu': '50m', 'ephemeral-storage': '1Mi', 'memory': '32Mi' };

/** Returns a pod that the namespace admits, with changes of its container. */
function pod(changes: object = {}, security: object = {}): KubeObject {
  const securityContext = {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
    ...security,
  };
  const container = { name: 'bare', image: PAUSE_IMAGE, resources: { limits: SIZE }, securityContext, ...changes };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'bare', namespace: NAMESPACE },
    spec: { containers: [container], terminationGracePeriodSeconds: 0 },
  };
}

export async function admissionRefuses(world: StrictWorld): Promise<Figures> {
  const outcome = (object: KubeObject) => world.api.apply(object, { dryRun: true }).then(() => 'admitted', String);
  await world.eventually('a pod that meets all rules is admitted', async () => (await outcome(pod())) === 'admitted');
  const refusals: [KubeObject, string][] = [
    [pod({}, { allowPrivilegeEscalation: true }), 'violates PodSecurity "restricted'],
    [pod({}, { runAsUser: 1000 }), 'the platform assigns the ids'],
    [pod({ resources: { limits: { memory: SIZE.memory }, requests: SIZE } }), 'must specify limits.cpu'],
    [{ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name: 'more' } }, 'is forbidden'],
    [
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'elsewhere', namespace: STORE_NAMESPACE } },
      'is forbidden',
    ],
  ];
  for (const [object, reason] of refusals) {
    const got = await outcome(object);
    expected(got.includes(reason), `got ${got}, expected a refusal with: ${reason}`);
  }
  return { refusals: refusals.length };
}

/**
 * A pod without policies reaches neither DNS, the API server nor the store, and the store does not reach the web
 * application.
 */
export async function networkDenies(world: StrictWorld): Promise<Figures> {
  const { cluster } = world;
  await world.api.apply(pod());
  const [bare] = await world.eventually('the pod runs', () =>
    world.pods('bare').then((pods) => pods.some(isReady) && pods),
  );
  const [store] = await cluster.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: STORE_NAMESPACE }),
    [web] = await world.pods('web');
  const [inside, outside] = [await PodNetwork.of(cluster, bare), await PodNetwork.of(cluster, store)];
  const targets: [string, number][] = [
    [HOST, 53],
    [API_SERVICE, 443],
    [store.status.podIP, 7070],
  ];
  for (const [address, port] of targets) {
    expected(await outside.connects(address, port), `a pod of another namespace can't connect to ${address}:${port}`);
    await world.eventually(
      `a pod without a policy can't connect to ${address}:${port}`,
      async () => !(await inside.connects(address, port)),
    );
  }
  expected(
    !(await outside.connects(web.status.podIP, 8000)),
    'a pod of another namespace connects to the web application, which has no policy',
  );
  await world.api.delete(bare);
  return { refusedConnections: targets.length + 1 };
}

export async function namesHaveOtherDomain(world: StrictWorld): Promise<Figures> {
  const resolves = (domain: string) =>
    world.run('web', 'python3', '-c', `import socket; socket.gethostbyname("web.${NAMESPACE}.svc.${domain}")`).then(
      () => true,
      () => false,
    );
  expected(await resolves(DOMAIN), `no name ends with ${DOMAIN}`);
  expected(!(await resolves(DEFAULT_DOMAIN)), `names still end with ${DEFAULT_DOMAIN}`);
  return { domains: 1 };
}

/** Reads the ids and the resolver's settings in the pods of systems, and runs the control of their policies. */
export async function serversAreRestricted(world: StrictWorld, ...accesses: Access[]): Promise<Figures> {
  for (const { servers } of accesses) {
    const seen = await world.run(servers, 'bash', '-c', 'echo "$(</proc/1/status)"; echo "$(</etc/resolv.conf)"');
    for (const line of [`Uid:\t${ASSIGNED_ID}\t`, 'Gid:\t0\t', `svc.${DOMAIN}`, 'ndots:1']) {
      expected(seen.includes(line), `${servers} lacks ${line}:\n${seen}`);
    }
  }
  return onlyGrantedPodsConnect(world.cluster, NAMESPACE, accesses);
}

/** A quota demands CPU limits, but no ephemeral storage. */
export async function allPodsAreLimited(world: StrictWorld): Promise<Figures> {
  const refused = (await world.refusedPods()).filter((reason) => !/serviceaccount .* not found/.test(reason));
  expected(refused.length === 0, `pods were refused: ${refused.join('\n')}`);
  const pods = world.admitted,
    containers = pods.flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers]);
  const unlimited = containers
    .filter(({ resources: { limits } }) => !limits.cpu || !limits['ephemeral-storage'])
    .map(({ name }) => name);
  expected(unlimited.length === 0, `containers without limits: ${unlimited}`);
  return { pods: pods.length, containers: containers.length };
}
