// API servers of three versions accept every object of every example, and store it unchanged.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { Chart } from 'cdk8s';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Api, KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { recorder } from '../../harness/record';
import { CLUSTER, declare, KafkaDeclaration } from '../../systems/kafka/declaration';
import { THREE, WATCHED } from '../../systems/kafka/worlds';
import { accept, Acceptance } from '../acceptance';
import { Default } from '../compare';
import { DECLARED_LIMITS, rowsOf } from '../declared-limits';
import { DEFAULTS } from '../defaults';
import { installBrokers, removeDrainedBrokers } from '../draining';
import { Example, examples, sinceMinor } from '../examples';
import { Checkable, checkable, FOLDER_VARIABLE } from '../further-definitions';
import { newChart, objectsWithLimits, strimziConnect } from '../objects-with-limits';
import { Rollout } from '../rollout';
import { Limit, limitsOf, unknownKeywords } from '../schema-limits';
import { KafkaExternalAccess } from 'cdk8s-data';

const record = recorder('api', false);
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-api-'));
const met = new Set<Default>();
let cluster: LocalCluster;
let openNodes: () => void;
let all: Example[];
let further: Checkable;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  openNodes = await cluster.closeNodes(); // if other suites have nodes, six Kafka clusters would start there
  further = checkable(examples(scratch), process.env[FOLDER_VARIABLE]);
  all = further.examples;
  for (const kind of further.unchecked) {
    process.stdout.write(`    not checked: ${kind}, because no folder in ${FOLDER_VARIABLE} has its CRD\n`);
  }
  // Clusters of the experiments are included, because together they read the zone of a pod in every way that the
  // library supports.
  const externalAccess = KafkaExternalAccess.loadBalancer({
    bootstrapHost: 'kafka.example.com',
    brokerHost: 'broker-{ordinal}.kafka.example.com',
    allowedSourceRanges: ['203.0.113.0/24'],
    externalDns: true,
  });
  all.push({ name: 'balanced', objects: declare({ ...THREE, namespace: 'balanced', externalAccess }) });
  all.push({ name: 'strimzi-connect', objects: Chart.of(strimziConnect(newChart('accepted-connect'))).toJson() });
  all.push({ name: 'watched', objects: declare({ ...WATCHED, namespace: 'accepted-watched' }) });
  // other suites use the namespace `three`
  all.push({ name: 'three', objects: declare({ ...THREE, namespace: 'accepted' }) });
});

afterAll(() => {
  fs.rmSync(scratch, { recursive: true, force: true });
  openNodes?.();
  cluster?.api.close();
});

type Which = 'oldest' | 'usual' | 'newest';
const servers: Partial<Record<Which, Promise<Api>>> = {};

/** Returns the API server of this version, with all CRDs. They are installed once, because that can take minutes. */
function server(which: Which): Promise<Api> {
  return (servers[which] ??= withDefinitions(which));
}

async function withDefinitions(which: Which): Promise<Api> {
  if (which === 'usual') {
    await cluster.installDefinitions(cluster.api);
    return cluster.api;
  }
  const versions = Object.keys(cluster.parts.apiServers);
  const index = which === 'oldest' ? 0 : versions.length - 1;
  const api = await cluster.apiServer(versions[index], 7443 + 10 * index);
  await cluster.installCertManagerDefinitions(api);
  await cluster.installDefinitions(api);
  return api;
}

const versionOf = async (api: Api) => (await api.request('GET', '/version')).body.gitVersion as string;

describe.each(['oldest', 'usual', 'newest'] as const)('the %s API server', (which) => {
  let api: Api;
  let seen: Acceptance;

  beforeAll(async () => {
    api = await server(which);
    await api.applyAll(further.definitions);
    await record(which, async () => {
      const minor = Number((await versionOf(api)).split('.')[1]);
      seen = await accept(
        api,
        all.map((each) => ({ ...each, objects: each.objects.filter((object) => sinceMinor(object) <= minor) })),
      );
      seen.met.forEach((d) => met.add(d));
      process.stdout.write(`    ${await versionOf(api)}\n`);
      return {
        objects: seen.objects,
        warnings: seen.warnings.length,
        changedBySecondApply: seen.changed.length,
        unknownDefaults: seen.differences.length,
        uncheckedKinds: further.unchecked.length,
      };
    });
  });

  test('accepts every object of every example, without a warning', () => {
    expect(seen.objects).toBeGreaterThan(50);
    expect(seen.warnings).toEqual([]);
  });
  test('changes nothing when objects are applied again', () => {
    expect(seen.changed).toEqual([]);
  });
  test('stores each field unchanged, and adds only known defaults', () => {
    expect(seen.differences).toEqual([]);
  });
  test('rejects an unknown field, in built-in objects and in custom resources', async () => {
    const kinds = [
      ['apps', 'StatefulSet'],
      ['cert-manager.io', 'Certificate'],
      ['monitoring.coreos.com', 'PodMonitor'],
      ...['Kafka', 'KafkaUser', 'KafkaConnect', 'KafkaConnector'].map((kind) => ['kafka.strimzi.io', kind]),
      ...further.definitions.map(({ spec }) => [spec.group, spec.names.kind]),
    ];
    for (const [group, kind] of kinds) {
      const object = structuredClone(
        all.flatMap((e) => e.objects).find((o) => o.kind === kind && o.apiVersion.startsWith(`${group}/`))!,
      ) as KubeObject;
      object.spec.replica = 3;
      await expect(api.apply(object, { dryRun: true })).rejects.toThrow(/replica/);
    }
  });
  describe('with the limits in CRDs on fields that the library writes', () => {
    const found = new Map<string, Limit & { readonly object: KubeObject }>();
    const unknown = new Set<string>();
    const nameOf = ({ kind, path: at, keyword }: Pick<Limit, 'keyword' | 'kind' | 'path'>) =>
      `${kind} ${at} ${keyword}`;

    beforeAll(async () => {
      const definitions = await api.list({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' });
      for (const object of objectsWithLimits()) {
        const definition = definitions.find(
          ({ spec }) => spec.names.kind === object.kind && object.apiVersion.startsWith(`${spec.group}/`),
        )!;
        unknownKeywords(definition).forEach((keyword) => unknown.add(keyword));
        for (const limit of limitsOf(definition, object)) {
          const [{ breaks }] = [...rowsOf(limit), {} as { breaks?: (spec: any) => void }];
          const broken = limit.broken ?? structuredClone(object);
          if (!limit.broken) {
            breaks?.(broken.spec);
          }
          // several limits can have the same name: one for each required field, or in different objects
          found.set(`${nameOf(limit)} ${JSON.stringify(Object.keys(limit.broken?.spec ?? {}))}`, {
            ...limit,
            broken,
            object,
          });
        }
      }
      const namespaces = new Set([...found.values()].map(({ object }) => object.metadata.namespace!));
      for (const namespace of namespaces) {
        await api.apply(namespaceOf(namespace));
      }
    });

    test('accepts the objects that respect them', async () => {
      for (const object of new Set([...found.values()].map((limit) => limit.object))) {
        await api.apply(object, { dryRun: true });
      }
    });
    test('rejects each object that violates one', async () => {
      const taken: string[] = [];
      for (const limit of found.values()) {
        await api.apply(limit.broken!, { dryRun: true }).then(
          () => taken.push(nameOf(limit)),
          (error) =>
            expect(String(error)).toMatch(/ is invalid: |associative list with keys has an element that omits/),
        );
      }
      expect(taken).toEqual([]);
      process.stdout.write(`    ${found.size} objects that violate a limit were rejected\n`);
    });
    test("finds only violations that are an error at synthesis or can't be declared", () => {
      expect([...found.values()].filter((limit) => rowsOf(limit).length !== 1).map(nameOf)).toEqual([]);
      expect(
        DECLARED_LIMITS.filter((row) => ![...found.values()].some((limit) => rowsOf(limit).includes(row))).map(nameOf),
      ).toEqual([]);
      expect([...unknown]).toEqual([]);
    });
  });
  test('warns about a pod that violates the level `restricted`', async () => {
    await api.apply(namespaceOf('strict'));
    const careless = structuredClone(
      all.flatMap((e) => e.objects).find((o) => o.kind === 'StatefulSet')!,
    ) as KubeObject;
    (careless.metadata as { namespace: string }).namespace = 'strict';
    delete careless.spec.template.spec.securityContext;
    for (const container of careless.spec.template.spec.containers) {
      delete container.securityContext;
    }
    expect((await api.apply(careless, { dryRun: true })).warnings.join()).toMatch(/restricted/);
  });
});

describe.each(['usual', 'newest'] as const)('the %s API server with the guard `scaleIn`', (which) => {
  const growing = { ...THREE, namespace: 'guarded', brokers: 6, guarded: true };
  const brokers = (d: KafkaDeclaration) =>
    declare(d).find((o) => o.kind === 'StatefulSet' && o.metadata.name === `${CLUSTER}-broker`)!;
  const cut = { ...growing, brokers: 3 };
  const told = { refused: 0, taken: 0 };
  let api: Api;

  afterAll(() => record(`guard-${which}`, async () => told));

  beforeAll(async () => {
    api = await server(which);
    await api.apply(namespaceOf(growing.namespace));
    await installBrokers(api, growing);
    const refuses = () =>
      api.apply(brokers(cut), { dryRun: true }).then(
        () => false,
        () => true,
      );
    await cluster.until('the policy is in force', refuses, 60);
  }, 120_000);

  test('rejects the removal of brokers that were not drained, and names the fix', async () => {
    await expect(api.apply(brokers(cut), { dryRun: true })).rejects.toThrow(
      /members from 3 on are to go.*lists none: declare them as draining/,
    );
    told.refused++;
  });
  test('rejects fewer brokers through /scale, which `kubectl scale` uses, and accepts more', async () => {
    const scale = (replicas: number) =>
      api.request(
        'PATCH',
        `/apis/apps/v1/namespaces/${growing.namespace}/statefulsets/${CLUSTER}-broker/scale?dryRun=All`,
        { spec: { replicas } },
        'application/merge-patch+json',
      );
    const refused = await scale(3);
    expect([refused.status, refused.body.message]).toEqual([
      422,
      expect.stringMatching(/members are not taken away through \/scale/),
    ]);
    expect((await scale(7)).status).toBe(200);
    told.refused++;
    told.taken++;
  });
  test('accepts other changes, and the removal of brokers that were declared as draining, once their Job is complete', async () => {
    await api.apply(brokers({ ...growing, config: { 'num.io.threads': '4' } }), { dryRun: true });
    await removeDrainedBrokers(cluster, api, growing);
    told.refused += 2;
    told.taken += 3;
  });
});

describe('a rolling restart that begins while a pod is down', () => {
  const guarded = { ...THREE, namespace: 'held', guardedRollout: true };
  const DOWN = 'events-broker-0',
    HEALTHY = 'events-broker-2';

  test('restarts a healthy pod without the guard', async () => {
    await record('no-rollout-guard', async () => {
      const rollout = new Rollout(cluster.api, { ...THREE, namespace: 'not-held' });
      await rollout.begin();
      const restarted = await rollout.replacedAfter(() => rollout.change());
      expect(restarted).toEqual([HEALTHY]);
      return { restarted: restarted.length };
    });
  });
  test('waits with the guard until all pods are Ready, and a repaired pod can be created from the new template', async () => {
    await record('guard-rollout-usual', async () => {
      const rollout = new Rollout(cluster.api, guarded);
      await rollout.begin();
      await cluster.until('the policy is in force', async () => rollout.refusal(2) !== '', 60);
      const restarted = await rollout.replacedAfter(() => rollout.change());
      expect(restarted).toEqual([]);
      expect(rollout.refusal(2)).toMatch(
        /events-broker-2 is not restarted while only 2 of 3 pods of events-broker are Ready/,
      );

      expect(await rollout.replacedAfter(() => rollout.delete(0))).toEqual([DOWN]);
      expect(await rollout.isUpdated()).toBe(true);

      expect(await rollout.replacedAfter(() => rollout.setReady(DOWN, true))).toEqual([HEALTHY]);
      return { restarted: restarted.length };
    });
  });
  test('is also rejected by the newest API server', async () => {
    await record('guard-rollout-newest', async () => {
      const rollout = new Rollout(await server('newest'), guarded);
      await rollout.beginWithoutControllers();
      await cluster.until('the policy is in force', async () => rollout.refusal(2).includes('only 2 of 3 pods'), 60);
      await rollout.count(3);
      await cluster.until('the deletion is accepted', async () => rollout.refusal(2) === '', 10);
      return { refused: 1, accepted: 1 };
    });
  });
});

test('every row in the table of defaults applies to an object', () => {
  const checked = new Set(all.flatMap(({ objects }) => objects.map(({ kind }) => kind)));
  const rows = DEFAULTS.filter(
    ({ kinds }) => further.unchecked.length === 0 || kinds.some((kind) => checked.has(kind)),
  );
  expect(rows.filter((d) => !met.has(d)).map((d) => `${d.kinds} ${d.path} ${d.value}`)).toEqual([]);
});
