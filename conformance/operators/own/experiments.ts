// The experiments with the operator of examples/own-operator. Each returns its measurements, or throws an error.
import { OperatorWorld, PATIENCE_SECONDS } from './world';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Broken, expected } from '../../harness/guarantees/broken';
import { Api, KubeObject } from '../../harness/kubernetes/api';
import { condition } from '../../harness/kubernetes/status';
import { Figures, seconds } from '../../harness/record';

/** Installs the CRD, the permissions and two controllers. Then creates a Cache, and waits until it is Ready. */
export async function install(world: OperatorWorld): Promise<Figures> {
  const ready = await seconds(async () => {
    await world.install();
    await world.leader(await world.bothReady());
    await until('the webhook responds', async () => (await tried(world.api, world.cache)) === 'accepted');
  });
  const converged = await seconds(async () => {
    await world.api.apply(world.cache);
    await world.converged();
  });
  return { ready, converged };
}

/** Changes the number of pods, and then the pod template. */
export async function change(world: OperatorWorld): Promise<Figures> {
  const more = await seconds(async () => {
    await world.api.patch(world.cache, { spec: { replicas: 5 } });
    await world.converged();
  });
  const before = (await world.serving()).map((pod) => pod.metadata.uid);
  const template = await seconds(async () => {
    await world.api.patch(world.cache, { spec: { memory: '96Mi' } });
    await world.converged();
  });
  const after = await world.serving();
  expected(
    after.every((pod) => !before.includes(pod.metadata.uid)),
    'memory changed: got existing pods, expected new ones',
  );
  expected(
    after.every((pod) => pod.spec.containers[0].resources.limits.memory === '96Mi'),
    'memory changed: expected that new pods have the new limit',
  );
  return { more, template };
}

/** Changes the number of pods with `kubectl scale`, which uses the same API as a HorizontalPodAutoscaler. */
export async function scale(world: OperatorWorld): Promise<Figures> {
  const converged = await seconds(async () => {
    const { code, err } = world.api.run(
      'scale',
      'cache.cache.example.com',
      world.cache.metadata.name,
      '-n',
      world.namespace,
      '--replicas=2',
    );
    expected(code === 0, `kubectl scale: ${err}`);
    expected((await world.converged()).spec.replicas === 2, 'kubectl scale: expected spec.replicas 2');
  });
  const { body } = await world.api.request('GET', `${world.path}/scale`);
  expected(body.status.replicas === 2, `scale: got status.replicas ${body.status.replicas}, expected 2`);
  return { converged };
}

/** Changes and deletes objects of the Cache. The controller must restore them, whatever has changed. */
export async function meddle(world: OperatorWorld): Promise<Figures> {
  const deployment = world.child('apps/v1', 'Deployment'),
    service = world.child('v1', 'Service');
  const scaleRestored = await seconds(async () => {
    await world.api.patch(deployment, { spec: { replicas: 0 } });
    await world.api.until(
      'the Deployment has its replicas again',
      { apiVersion: 'apps/v1', kind: 'Deployment', namespace: world.namespace },
      ([{ spec }]) => spec.replicas === 2,
      PATIENCE_SECONDS,
    );
    // The spec of the Cache is unchanged, so its status stays Ready until the controller notices the missing pods.
    await until('the pods exist again', () =>
      world.converged().then(
        () => true,
        (error) => {
          if (error instanceof Broken) {
            return false;
          }
          throw error;
        },
      ),
    );
  });
  const { uid } = (await world.api.get('v1', 'Service', service.metadata.name, world.namespace))!.metadata;
  const serviceRestored = await seconds(async () => {
    await world.api.delete(service);
    await world.api.until(
      'a new Service exists',
      { apiVersion: 'v1', kind: 'Service', namespace: world.namespace },
      (all) => all.length === 1 && all[0].metadata.uid !== uid,
      PATIENCE_SECONDS,
    );
  });
  return { scaleRestored, serviceRestored };
}

/**
 * Changes the Cache right after the leader is gone. Another pod must become the leader and apply the change: the
 * standby, or the replacement of the leader.
 */
async function withoutLeader(
  world: OperatorWorld,
  replicas: number,
  go: (leader: KubeObject) => Promise<void>,
): Promise<Figures> {
  const leader = await world.leader(await world.bothReady());
  await go(leader);
  const converged = await seconds(async () => {
    await world.api.patch(world.cache, { spec: { replicas } });
    await world.converged();
  });
  const pods = await world.bothReady();
  expected(
    !pods.some((pod) => pod.metadata.uid === leader.metadata.uid),
    `${leader.metadata.name}: expected that the pod is gone`,
  );
  await world.leader(pods, 1);
  return { converged };
}

/**
 * Kills the leader with SIGKILL and deletes its pod, so that it does not restart. It holds the lease until the lease
 * expires.
 */
export async function killLeader(cluster: LocalCluster, world: OperatorWorld): Promise<Figures> {
  return withoutLeader(world, 4, async (leader) => {
    cluster.killContainer(leader, 'controller');
    await world.api.delete(leader, { gracePeriodSeconds: 0 });
  });
}

/** Stops the leader gracefully, as a node drain does. It releases the lease. */
export async function stopLeader(world: OperatorWorld): Promise<Figures> {
  return withoutLeader(world, 3, (leader) => world.api.delete(leader));
}

/**
 * Removes a permission of the controller. Changes can't be applied, and the status of the Cache must name the reason.
 * Then restores the permission.
 */
export async function takeRight(world: OperatorWorld, patience: number): Promise<Figures> {
  const role = world.objects.find((o) => o.kind === 'Role' && o.metadata.namespace === world.namespace)!;
  const rules = role.rules.filter((rule: { resources: string[] }) => !rule.resources.includes('deployments'));
  expected(rules.length === role.rules.length - 1, `Role ${role.metadata.name}: expected one rule on deployments`);
  await world.api.apply({ ...role, rules });
  await until('the permission is removed', async () => !(await world.may('patch', 'apps', 'deployments')));
  await world.api.patch(world.cache, { spec: { replicas: 5 } });
  const failed: unknown = await world.converged(patience).then(
    () => undefined,
    (error) => error,
  );
  expected(
    failed instanceof Error && /not in \d+ s: Cache .* is Ready/.test(failed.message),
    `without a permission: got ${failed ?? 'a Cache that is Ready'}, expected one that is not`,
  );
  const cache = (await world.api.get(world.cache.apiVersion, 'Cache', world.cache.metadata.name, world.namespace))!;
  const why = cache.status.conditions.find((c: { type: string }) => c.type === 'Ready');
  expected(
    !condition(cache, 'Ready') && /deployments.* forbidden/.test(why.message),
    `without a permission: got ${JSON.stringify(why)}, expected the reason`,
  );
  await world.api.apply(role);
  return { recovered: await seconds(() => world.converged()) };
}

/**
 * Creates a Cache with the name of an existing Deployment. The schema can't detect that, so the webhook must reject it.
 * Other names are accepted.
 */
export async function refuse(world: OperatorWorld): Promise<Figures> {
  const { namespace, cache } = world;
  const labels = { app: 'theirs' };
  const theirs = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'theirs', namespace },
    spec: {
      replicas: 0,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'a', image: cache.spec.image }] } },
    },
  };
  await world.api.apply(theirs);
  const named = (name: string) => ({ ...cache, metadata: { name, namespace } });
  let said = '';
  const answered = await seconds(async () => {
    said = await tried(world.api, named('theirs'));
  });
  expected(
    /v1\.caches\.cache\.example\.com.* denied the request: there is a \*v1\.Deployment theirs already/.test(said),
    `a name that is in use: got ${said}, expected that it is denied`,
  );
  const free = await tried(world.api, named('free'));
  expected(free === 'accepted', `a name that is not in use: got ${free}, expected that it is accepted`);
  await world.api.delete(theirs);
  return { answered };
}

/**
 * Stops all controllers. The API server must reject new Caches in the watched namespace, and accept them in namespaces
 * without the webhook.
 */
export async function silence(world: OperatorWorld): Promise<Figures> {
  const controller = world.objects.find((o) => o.kind === 'Deployment')!;
  const pods = (count: number) => world.api.patch(controller, { spec: { replicas: count } });
  await pods(0);
  await world.api.until('no controller is left', world.pods, (all) => all.length === 0, PATIENCE_SECONDS);
  const inNamespace = (namespace: string) => ({ ...world.cache, metadata: { name: 'new', namespace } });
  const asked = await tried(world.api, inNamespace(world.namespace));
  expected(
    /failed calling webhook/.test(asked),
    `without a webhook server: got ${asked}, expected that it is rejected`,
  );
  for (const elsewhere of [controller.metadata.namespace!, 'kube-system']) {
    const taken = await tried(world.api, inNamespace(elsewhere));
    expected(
      taken === 'accepted',
      `without a webhook server, in ${elsewhere}: got ${taken}, expected that it is accepted`,
    );
  }
  await pods(2);
  return {
    back: await seconds(() =>
      until(
        'the webhook responds',
        async () => (await tried(world.api, inNamespace(world.namespace))) === 'accepted',
        PATIENCE_SECONDS,
      ),
    ),
  };
}

/** Deletes the Cache, and waits until its Deployment, Service and pods are deleted. */
export async function remove(world: OperatorWorld): Promise<Figures> {
  expected((await world.children()).length > 3, 'expected a Deployment, a Service and pods');
  return {
    gone: await seconds(async () => {
      await world.api.delete(world.cache);
      for (const [apiVersion, kind] of [
        ['apps/v1', 'Deployment'],
        ['v1', 'Service'],
        ['v1', 'Pod'],
      ]) {
        await world.api.until(
          `no ${kind} is left`,
          { apiVersion, kind, namespace: world.namespace },
          (all) => all.length === 0,
          PATIENCE_SECONDS,
        );
      }
    }),
  };
}

/** Returns the answer of the API server for a Cache, without creating it. */
export async function tried(api: Api, cache: KubeObject): Promise<string> {
  return api.apply(cache, { dryRun: true }).then(
    () => 'accepted',
    (refused: Error) => refused.message,
  );
}

async function until(what: string, holds: () => Promise<boolean>, patience = 20): Promise<void> {
  for (const end = Date.now() + patience * 1000; !(await holds());) {
    if (Date.now() > end) {
      throw new Error(`not in ${patience} s: ${what}`);
    }
    await new Promise((go) => setTimeout(go, 200));
  }
}
