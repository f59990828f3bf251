// Tests examples/own-operator: the CRD, the permissions, the controller in Go, and a Cache.
import { App, Chart } from 'cdk8s';
import { CACHE } from '../../../examples/own-operator/cache';
import { clusterOfThisRun, Ground } from '../../harness/ground';
import { secondApply } from '../../harness/guarantees/second-apply';
import { recorder } from '../../harness/record';
import {
  change,
  install,
  killLeader,
  meddle,
  refuse,
  remove,
  scale,
  silence,
  stopLeader,
  takeRight,
  tried,
} from '../own/experiments';
import { OperatorWorld } from '../own/world';
import { Operator } from 'cdk8s-data';

/** How long the Cache is observed without the permission. With it, the change takes seconds. */
const LONG_ENOUGH_SECONDS = 20;
const record = recorder('own-operator', true);
let ground: Ground;
let world: OperatorWorld;

beforeAll(async () => {
  ground = await clusterOfThisRun();
  world = new OperatorWorld(ground.api);
});

afterAll(async () => {
  await world?.remove();
  ground?.api.close();
});

test('the operator is installed, and a Cache becomes Ready', () => record('install', () => install(world)));

test('a second apply changes nothing', () =>
  record('second-apply', () => secondApply(world.api, [...world.operator, world.cache])));

test('a change of the spec is applied to the pods', () => record('change', () => change(world)));

test('kubectl scale changes the number of pods', () => record('scale', () => scale(world)));

test('changes and deletions by other clients are reverted', () => record('meddle', () => meddle(world)));

test('the standby applies a change after the leader is killed', () =>
  record('kill-leader', () => killLeader(ground.local!, world)));

test('the standby takes over immediately when the leader is stopped', () =>
  record('stop-leader', () => stopLeader(world)));

test('negative control: without a permission no change is applied, and the status of the Cache names the reason', () =>
  record('no-right', () => takeRight(world, LONG_ENOUGH_SECONDS)));

test('a Cache with the name of an existing Deployment is rejected', () => record('refuse', () => refuse(world)));

test('negative control: without a running controller, the webhook rejects Caches only in the watched namespace', () =>
  record('silence', () => silence(world)));

describe('the API server', () => {
  const cacheWith = (spec: object, name = 'other') => ({
    ...world.cache,
    metadata: { name, namespace: world.namespace },
    spec,
  });

  test('adds the same defaults as the synthesis', async () => {
    const { body } = await ground.api.apply(cacheWith({ image: 'memcached' }), { dryRun: true });
    expect(body.spec).toEqual(synthesized({ image: 'memcached' }).spec);
    expect(Object.keys(body.spec)).toHaveLength(6);
  });

  test.each([
    [
      'a number out of range',
      { image: 'memcached', replicas: 51 },
      /spec\.replicas: Invalid value: 51/,
      /spec\.replicas: got 51, expected .*50/,
    ],
    [
      'a port below its range',
      { image: 'memcached', port: 80 },
      /spec\.port: Invalid value: 80/,
      /spec\.port: got 80, expected .*1,?024/,
    ],
    [
      'a value that is not in the list',
      { image: 'memcached', probe: 'http' },
      /spec\.probe: Unsupported value: "http"/,
      /spec\.probe: got .*http.*, expected .*tcp/,
    ],
    [
      'text that is not a quantity',
      { image: 'memcached', memory: 'much' },
      /spec\.memory.*Invalid value: "much"/,
      /spec\.memory: got .*much.*, expected/,
    ],
    ['a missing field', { replicas: 1 }, /spec\.image: Required value/, /spec\.image: got nothing, expected/],
    [
      'an unknown field',
      { image: 'memcached', replica: 1 },
      /field not declared in schema|unknown field/,
      /spec\.replica: .*\n  fix: did you mean replicas/,
    ],
  ])('rejects %s, like the synthesis', async (_, spec, server, synth) => {
    expect(await tried(ground.api, cacheWith(spec))).toMatch(server);
    expect(() => synthesized(spec)).toThrow(synth);
  });

  test('rejects a violation of the CEL rule with the message of the example', async () => {
    const message =
      /spec\.maxUnavailable: Invalid value: .*must be less than replicas: else all servers are replaced at once/;
    expect(await tried(ground.api, cacheWith({ image: 'memcached', replicas: 3, maxUnavailable: 3 }))).toMatch(message);
    expect(await tried(ground.api, cacheWith({ image: 'memcached', replicas: 3, maxUnavailable: 2 }))).toBe('accepted');
    expect(await tried(ground.api, cacheWith({ image: 'memcached', replicas: 1, maxUnavailable: 3 }))).toBe('accepted');
  });

  test('rejects a number out of range also in the scale subresource', async () => {
    const { status, body } = await ground.api.request(
      'PATCH',
      `${world.path}/scale`,
      { spec: { replicas: 51 } },
      'application/merge-patch+json',
    );
    expect(status).toBe(422);
    expect(body.message).toMatch(/spec\.replicas: Invalid value: 51/);
  });

  test('rejects a changed port', async () => {
    const { name } = world.cache.metadata;
    expect(await tried(ground.api, cacheWith({ ...world.cache.spec, port: 11311 }, name))).toMatch(
      /spec\.port: Invalid value: .*is immutable/,
    );
    expect(await tried(ground.api, cacheWith({ ...world.cache.spec, port: 11311 }))).toBe('accepted');
  });
});

test('the objects of a Cache are deleted with it', () => record('remove', () => remove(world)));

/** Returns the synthesized Cache with this spec, or throws the error of the library. */
function synthesized(spec: object) {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  const operator = new Operator(chart, 'cache-operator', {
    group: 'cache.example.com',
    resources: [CACHE],
    controller: { image: 'registry.example.com/cache-operator:1.0.0' },
  });
  return operator.resource('Cache').create(chart, 'other', { spec }).toJson() as { spec: object };
}
