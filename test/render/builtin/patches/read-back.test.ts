import { App, Chart, JsonPatch } from 'cdk8s';
import { PATCHED_ANNOTATION } from '../../../../src/core/manifests/kube-object';
import { Domain, UpdateStrategy, WorkloadPlan } from '../../../../src/core/plan';
import { BuiltinWorkload } from '../../../../src/render/builtin/builtin-workload';
import { cache, cassandra, flink, kafka, training } from '../../../fixtures/plans';

const { add, remove, replace } = JsonPatch;
const MAIN = '/spec/template/spec/containers/0';

/** Returns the plan that is read back after patches of one object. */
function patched(plan: WorkloadPlan, kind: string, name: string, ...patches: JsonPatch[]): WorkloadPlan {
  const workload = new BuiltinWorkload(new Chart(new App(), 'chart'), plan);
  workload.object(kind, name).addJsonPatch(...patches);
  return workload.readBack();
}

function broker(...patches: JsonPatch[]) {
  const plan = patched(kafka(), 'StatefulSet', 'events-broker', ...patches);
  return { ...plan.components[1], conflicts: plan.conflicts };
}

const was = kafka().components[1];

describe('reading back a patched StatefulSet', () => {
  test('the plan contains the number of replicas', () => {
    expect(broker(replace('/spec/replicas', 5)).replicas).toBe(5);
  });

  test('the plan lacks a removed readiness probe', () => {
    expect(broker(remove(`${MAIN}/readinessProbe`)).readinessProbe).toBeUndefined();
  });

  test('the plan lacks a readiness probe that only opens a port, because it does not check the other members', () => {
    expect(broker(replace(`${MAIN}/readinessProbe`, { tcpSocket: { port: 9092 } })).readinessProbe).toBeUndefined();
  });

  test('a readiness probe with another command is in the plan and is a conflict', () => {
    const { readinessProbe, conflicts } = broker(replace(`${MAIN}/readinessProbe/exec/command`, ['true']));
    expect(readinessProbe!.command).toEqual(['true']);
    expect(conflicts).toEqual([
      {
        setting: 'StatefulSet events-broker: readinessProbe.exec.command',
        got: '["true"]',
        expected: '["bash","/run/member/files/ready.sh"], which passes when the pod is a full member again',
        guarantee: 'servesDuringMaintenance',
      },
    ]);
  });

  describe('with a readiness probe over HTTP', () => {
    const readinessProbe = {
      command: [],
      httpGet: { port: 'cache', path: '/readyz' },
      periodSeconds: 10,
      timeoutSeconds: 1,
    };
    const asking = (): WorkloadPlan => ({
      ...cache(),
      components: cache().components.map((component) => ({ ...component, readinessProbe })),
    });
    const read = (...patches: JsonPatch[]) => patched(asking(), 'StatefulSet', 'sessions-server', ...patches);

    test('the plan contains it', () => {
      expect(read(replace('/spec/replicas', 9)).components[0].readinessProbe).toEqual(readinessProbe);
    });

    test('the plan lacks it if its path changes, which is a conflict', () => {
      const plan = read(replace(`${MAIN}/readinessProbe/httpGet/path`, '/'));
      expect(plan.components[0].readinessProbe).toBeUndefined();
      expect(plan.conflicts.map(({ setting, expected }) => `${setting}: ${expected}`)).toEqual([
        'StatefulSet sessions-server: readinessProbe.httpGet: /readyz at port cache, which answers when the pod is a full member again',
      ]);
    });
  });

  test('the plan contains the times of the readiness probe', () => {
    expect(
      broker(replace(`${MAIN}/readinessProbe/timeoutSeconds`, 1), replace(`${MAIN}/readinessProbe/failureThreshold`, 9))
        .readinessProbe,
    ).toEqual({ ...was.readinessProbe, timeoutSeconds: 1, failureThreshold: 9 });
  });

  test('the plan lacks a removed liveness probe', () => {
    expect(broker(remove(`${MAIN}/livenessProbe`)).livenessProbe).toBeUndefined();
  });

  test('the plan contains the grace period, which is 30 s by default', () => {
    expect(broker(replace('/spec/template/spec/terminationGracePeriodSeconds', 30)).termination).toEqual({
      ...was.termination,
      gracePeriodSeconds: 30,
    });
    expect(broker(remove('/spec/template/spec/terminationGracePeriodSeconds')).termination!.gracePeriodSeconds).toBe(
      30,
    );
  });

  test('the plan lacks a removed preStop hook, which is a conflict', () => {
    const { termination, conflicts } = broker(remove(`${MAIN}/lifecycle`));
    expect(termination).toEqual({ ...was.termination, preStop: undefined, preStopSeconds: 0 });
    expect(conflicts.map(({ setting, got }) => [setting, got])).toEqual([
      ['StatefulSet events-broker: lifecycle.preStop.exec.command', 'nothing'],
    ]);
  });

  test('the plan has no limit per node without anti-affinity', () => {
    expect(broker(remove('/spec/template/spec/affinity/podAntiAffinity')).placement).toEqual([
      { domain: Domain.ZONE, maxPods: 2, required: true },
    ]);
  });

  test('a soft constraint is a preference in the plan', () => {
    expect(
      broker(replace('/spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable', 'ScheduleAnyway')).placement,
    ).toEqual([
      { domain: Domain.HOST, maxPods: 1, required: true },
      { domain: Domain.ZONE, maxPods: 2, required: false },
    ]);
  });

  test('a constraint with too few domains is no hard limit in the plan', () => {
    expect(
      broker(replace('/spec/template/spec/topologySpreadConstraints/0/minDomains', 3)).placement![1].required,
    ).toBe(false);
    expect(broker(remove('/spec/template/spec/topologySpreadConstraints/0/minDomains')).placement![1].required).toBe(
      false,
    );
  });

  test('the plan contains another limit per zone', () => {
    expect(broker(replace('/spec/template/spec/topologySpreadConstraints/0/maxSkew', 3)).placement![1].maxPods).toBe(3);
  });

  test('a constraint that counts other pods is ignored', () => {
    expect(
      broker(
        replace('/spec/template/spec/topologySpreadConstraints/0/labelSelector', { matchLabels: { app: 'other' } }),
      ).placement,
    ).toEqual([{ domain: Domain.HOST, maxPods: 1, required: true }]);
  });

  test('an emptyDir instead of a claim is not persistent in the plan', () => {
    const { volumes } = broker(
      remove('/spec/volumeClaimTemplates'),
      add('/spec/template/spec/volumes/-', { name: 'data', emptyDir: { sizeLimit: '1Gi' } }),
    );
    expect(volumes![0]).toEqual({ name: 'data', path: '/var/lib/kafka/data', persistent: false, bytes: 1024 ** 3 });
  });

  test('the plan contains the retention of claims', () => {
    expect(broker(replace('/spec/persistentVolumeClaimRetentionPolicy/whenScaled', 'Delete')).volumes![0].retain).toBe(
      false,
    );
  });

  test('the plan contains the size and the class of claims', () => {
    const spec = '/spec/volumeClaimTemplates/0/spec';
    expect(
      broker(replace(`${spec}/resources/requests/storage`, '1.5Ti'), replace(`${spec}/storageClassName`, 'slow'))
        .volumes![0],
    ).toMatchObject({ bytes: 1.5 * 1024 ** 4, storageClass: 'slow' });
  });

  test('the plan contains the memory limit, and another request is a conflict', () => {
    const { resources, conflicts } = broker(replace(`${MAIN}/resources/limits/memory`, '4000M'));
    expect(resources.memoryBytes).toBe(4e9);
    expect(conflicts[0]).toMatchObject({
      setting: 'StatefulSet events-broker: memory of the main container',
      got: 'request 8Gi, limit 4000M',
    });
  });

  test('the plan contains the memory request if there is no limit', () => {
    expect(broker(remove(`${MAIN}/resources/limits`)).resources.memoryBytes).toBe(8 * 1024 ** 3);
  });

  test('the plan contains the request and the limit of the CPU', () => {
    expect(broker(replace(`${MAIN}/resources/requests/cpu`, '0.5')).resources.cpuMillis).toBe(500);
    expect(broker(add(`${MAIN}/resources/limits/cpu`, '2500m')).resources.cpuLimitMillis).toBe(2500);
  });

  test('the plan contains the image', () => {
    expect(broker(replace(`${MAIN}/image`, 'mirror/kafka:4.3.1')).image).toBe('mirror/kafka:4.3.1');
  });

  test('the plan contains the update strategy OnDelete', () => {
    expect(broker(replace('/spec/updateStrategy', { type: 'OnDelete' })).update.strategy).toBe(UpdateStrategy.REPLACE);
  });

  test('a removed minReadySeconds is 0 in the plan', () => {
    expect(broker(remove('/spec/minReadySeconds')).update.minReadySeconds).toBe(0);
  });

  test.each([
    [
      'members that start one after the other',
      replace('/spec/podManagementPolicy', 'OrderedReady'),
      'spec.podManagementPolicy',
      'OrderedReady',
      'survives',
    ],
    [
      'members that keep the old template',
      add('/spec/updateStrategy/rollingUpdate', { partition: 3 }),
      'spec.updateStrategy.rollingUpdate.partition',
      '3',
      'servesDuringMaintenance',
    ],
    [
      'members that restart at the same time',
      add('/spec/updateStrategy/rollingUpdate', { maxUnavailable: 2 }),
      'spec.updateStrategy.rollingUpdate.maxUnavailable',
      '2',
      'servesDuringMaintenance',
    ],
    [
      'a Service that does not name the members',
      replace('/spec/serviceName', 'other'),
      'spec.serviceName',
      'other',
      'survives',
    ],
    [
      'pods that the selector does not match',
      remove('/spec/template/metadata/labels/app.kubernetes.io~1component'),
      'spec.selector',
      undefined,
      'survives',
    ],
  ])('a patch that a plan can not contain is a conflict: %s', (_, patch, field, got, guarantee) => {
    const { conflicts } = broker(patch);
    expect(conflicts).toContainEqual(
      expect.objectContaining({ setting: `StatefulSet events-broker: ${field}`, guarantee, ...(got && { got }) }),
    );
  });

  test('a headless Service without pods that are not ready is a conflict', () => {
    const { conflicts } = patched(kafka(), 'Service', 'events-broker', remove('/spec/publishNotReadyAddresses'));
    expect(conflicts).toEqual([
      expect.objectContaining({ setting: 'Service events-broker: spec.publishNotReadyAddresses', got: 'false' }),
    ]);
  });

  test('an external address that does not lead to its member until that is ready is a conflict', () => {
    const { conflicts } = patched(
      cassandra(),
      'Service',
      'profiles-node-3-outside',
      remove('/spec/publishNotReadyAddresses'),
    );
    expect(conflicts).toEqual([
      expect.objectContaining({
        setting: 'Service profiles-node-3-outside: spec.publishNotReadyAddresses',
        got: 'false',
        guarantee: 'servesDuringMaintenance',
      }),
    ]);
  });

  test('a patch that breaks only a guarantee that was not given is no conflict', () => {
    const plan = { ...kafka(), guarantees: { ...kafka().guarantees, servesDuringMaintenance: false } };
    expect(
      patched(plan, 'StatefulSet', 'events-broker', add('/spec/updateStrategy/rollingUpdate', { partition: 3 }))
        .conflicts,
    ).toEqual([]);
  });

  test('ordered starts are no conflict if members have no readiness probe', () => {
    const plan = cache();
    const alone = {
      ...plan,
      components: plan.components.map((component) => ({ ...component, readinessProbe: undefined })),
    };
    expect(
      patched(alone, 'StatefulSet', 'sessions-server', replace('/spec/podManagementPolicy', 'OrderedReady')).conflicts,
    ).toEqual([]);
  });
});

describe('reading back another patched object', () => {
  test.each([
    [{ type: 'Recreate' }, UpdateStrategy.RECREATE],
    [{ type: 'RollingUpdate', rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }, UpdateStrategy.ROLLING_UPDATE],
    [{ type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: '0%' } }, UpdateStrategy.SURGE],
    [{ type: 'RollingUpdate' }, UpdateStrategy.RECREATE],
  ])('a Deployment with the strategy %j has the update order %s', (strategy, order) => {
    expect(
      patched(flink(), 'Deployment', 'fraud-worker', replace('/spec/strategy', strategy)).components[1].update.strategy,
    ).toBe(order);
  });

  test.each<[string, string, JsonPatch, string]>([
    [
      'a Service that gives them no host names',
      'Service',
      remove('/spec/clusterIP'),
      'Service mnist-r7-worker: spec.clusterIP',
    ],
    [
      'a Service that gives them host names only when they are ready',
      'Service',
      remove('/spec/publishNotReadyAddresses'),
      'Service mnist-r7-worker: spec.publishNotReadyAddresses',
    ],
    [
      'host names of another Service',
      'Job',
      replace('/spec/template/spec/subdomain', 'other'),
      'Job mnist-r7-worker: host names',
    ],
    ['no indexes', 'Job', replace('/spec/completionMode', 'NonIndexed'), 'Job mnist-r7-worker: completionMode'],
    [
      'another index that defines the success',
      'Job',
      replace('/spec/successPolicy/rules/0/succeededIndexes', '1'),
      'Job mnist-r7-worker: successPolicy',
    ],
  ])('nodes of a training job with %s are a conflict', (_, kind, patch, setting) => {
    expect(patched(training(), kind, 'mnist-r7-worker', patch).conflicts.map((conflict) => conflict.setting)).toEqual([
      setting,
    ]);
  });

  test('the plan contains fewer workers of a gang', () => {
    expect(patched(training(), 'Job', 'mnist-r7-worker', replace('/spec/parallelism', 2)).components[0].replicas).toBe(
      2,
    );
  });
});

describe('reading back a patched budget', () => {
  const spec = (patch: JsonPatch[], name = 'events-broker') =>
    patched(kafka(), 'PodDisruptionBudget', name, ...patch).pdbs;
  const controllers = { components: ['controller'], maxUnavailable: 1 };

  test.each([
    ['maxUnavailable 0 allows no eviction', [replace('/spec/maxUnavailable', 0)], 0],
    ['maxUnavailable as a percentage is rounded up', [replace('/spec/maxUnavailable', '40%')], 3],
    [
      'minAvailable allows the eviction of the other pods',
      [remove('/spec/maxUnavailable'), add('/spec/minAvailable', 4)],
      2,
    ],
    ['minAvailable 100% allows no eviction', [remove('/spec/maxUnavailable'), add('/spec/minAvailable', '100%')], 0],
    ['a PDB without a limit allows no eviction', [remove('/spec/maxUnavailable')], 0],
  ])('%s', (_, patch, maxUnavailable) => {
    expect(spec(patch)).toEqual([controllers, { components: ['broker'], maxUnavailable }]);
  });

  test('a PDB that selects no pods is a conflict', () => {
    const plan = patched(
      kafka(),
      'PodDisruptionBudget',
      'events-broker',
      replace('/spec/selector', { matchLabels: { app: 'gone' } }),
    );
    expect(plan.pdbs).toEqual([controllers]);
    expect(plan.conflicts).toEqual([
      expect.objectContaining({
        setting: 'PodDisruptionBudget events-broker: spec.selector',
        got: '{"matchLabels":{"app":"gone"}}',
      }),
    ]);
  });

  test('a PDB that selects the pods of two components contains both', () => {
    expect(spec([remove('/spec/selector/matchLabels/app.kubernetes.io~1component')])).toEqual([
      controllers,
      { components: ['controller', 'broker'], maxUnavailable: 1 },
    ]);
  });
});

describe('a patched object', () => {
  const workload = () => new BuiltinWorkload(new Chart(new App(), 'chart'), kafka());

  test('has an annotation that marks it', () => {
    const rendered = workload();
    const object = rendered.object('StatefulSet', 'events-broker');
    expect(rendered.patchedObjects).toEqual([]);
    object.addJsonPatch(replace('/spec/replicas', 9));
    expect(object.toJson().metadata.annotations).toMatchObject({ [PATCHED_ANNOTATION]: 'true' });
    expect(rendered.patchedObjects).toEqual([object]);
  });

  test('is read again after another patch', () => {
    const rendered = workload();
    expect(rendered.readBack()).toBe(rendered.readBack());
    rendered.object('StatefulSet', 'events-broker').addJsonPatch(replace('/spec/replicas', 9));
    expect(rendered.readBack().components[1].replicas).toBe(9);
    rendered.object('StatefulSet', 'events-broker').addJsonPatch(replace('/spec/replicas', 7));
    expect(rendered.readBack().components[1].replicas).toBe(7);
  });
});
