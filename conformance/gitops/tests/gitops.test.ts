// Applies the layout of an app with an operator like a GitOps tool: in order, all at once, a second time, and with
// removed objects. The tools are simulated. The suites argo-cd and flux use the real ones.
import { clusterOfThisRun, Ground } from '../../harness/ground';
import { KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { isReady } from '../../harness/kubernetes/status';
import { recorder, seconds } from '../../harness/record';
import { Contents, declared, OPERATOR, SHOP, Tool, TOOLS, withRepository } from '../app';
import { Order, orderOf } from '../told';
import { GitOpsWorld, isDefinition, nameOf, objectsOf } from '../world';

const record = recorder('gitops', true);
let ground: Ground;
let world: GitOpsWorld;

beforeAll(async () => {
  ground = await clusterOfThisRun();
  world = new GitOpsWorld(ground.api);
});

afterAll(async () => {
  await world?.empty(declared());
  ground?.api.close();
});

const order = (tool: Tool, contents: Contents = {}): Order => withRepository(tool, contents, orderOf);
const caches = (objects: readonly KubeObject[]) => objects.filter(({ kind }) => kind === 'Cache');
const withoutPages = { caches: { sessions: caches(declared())[0].spec.image } };

describe.each(Object.keys(TOOLS) as Tool[])('the layout for %s', (tool) => {
  const all = order(tool);
  const objects = objectsOf(all);

  test('is accepted if each chart is applied when the previous one is healthy', () =>
    record(`${tool}-in-order`, async () => {
      expect(all.steps.map((step) => step.map(({ name }) => name))).toEqual([
        ['delivery-foundation'],
        ['delivery-cache-operator'],
        ['delivery-shop'],
      ]);
      const healthy = await seconds(() => world.inOrder(all));
      // the layout's health checks did not succeed too early
      expect((await world.podsOfShop()).filter(isReady)).toHaveLength(4);
      return { objects: objects.length, healthy };
    }));

  test('changes nothing when it is applied again', () =>
    record(`${tool}-again`, async () => {
      const before = await world.versions(objects);
      await world.inOrder(order(tool)); // from a second synthesis
      expect(await world.versions(objects)).toEqual(before);
      expect(Object.values(before)).not.toContain('nothing');
      return { objects: objects.length };
    }));

  test('lets a tool delete objects that are no longer declared, except CRDs and namespaces', () =>
    record(`${tool}-prune`, async () => {
      const less = order(tool, { ...withoutPages, leftOut: true });
      const left = objects.map(nameOf).filter((name) => !objectsOf(less).map(nameOf).includes(name));
      const gone = await world.prune(all, less);
      expect(gone.map(nameOf)).toEqual([`Cache ${SHOP} pages`]);
      expect(left.sort()).toEqual([
        `Cache ${SHOP} pages`,
        'CustomResourceDefinition caches.cache.example.com',
        `Namespace ${SHOP}`,
      ]);
      const removed = await seconds(() => world.gone(gone[0]));
      for (const kept of objects.filter((object) => left.includes(nameOf(object)) && object.kind !== 'Cache')) {
        const live = await world.live(kept);
        expect([nameOf(kept), live !== undefined && live.metadata.deletionTimestamp === undefined]).toEqual([
          nameOf(kept),
          true,
        ]);
      }
      expect(await world.live(caches(objects).find(({ metadata }) => metadata.name === 'sessions')!)).toBeDefined();
      return { left: left.length, pruned: gone.length, removed };
    }));

  test('becomes healthy if everything is applied at once and in reverse order', () =>
    record(`${tool}-at-once`, async () => {
      await world.empty(objects);
      const backwards = [...objects].reverse();
      let passes: string[][] = [];
      const converged = await seconds(async () => {
        passes = await world.atOnce(backwards);
        await world.healthy(objects, all.health);
      });
      // namespaces come last, so all objects in a namespace are rejected at first
      expect(passes[0].sort()).toEqual(
        objects
          .filter(({ metadata }) => metadata.namespace)
          .map(nameOf)
          .sort(),
      );
      // later, only objects can be rejected for which the API server does not serve the CRD yet
      expect(
        passes
          .slice(1)
          .flat()
          .filter((name) => !name.startsWith('Cache ')),
      ).toEqual([]);
      return { refused: passes[0].length, passes: passes.length, converged };
    }));

  afterAll(() => world.empty(objects));
});

describe('negative control:', () => {
  const all = order('argo-cd');

  test('workloads without CRDs and operators without namespaces are rejected', () =>
    record('wrong-order', async () => {
      await expect(world.inOrder({ ...all, steps: [...all.steps].reverse() })).rejects.toThrow(
        /knows no kind Cache|404/,
      );
      const shop = all.steps[2][0].objects,
        operator = all.steps[1][0].objects;
      expect(await world.refused(shop)).toHaveLength(shop.length);
      const inNamespace = operator.filter(({ metadata }) => metadata.namespace);
      expect(await world.refused(operator)).toHaveLength(inNamespace.length);
      for (const name of [SHOP, OPERATOR]) {
        await ground.api.apply(namespaceOf(name));
      }
      expect((await world.refused(shop)).sort()).toEqual(caches(shop).map(nameOf).sort());
      return { refused: shop.length + inNamespace.length };
    }));

  test('a tool that ignores the protection deletes the CRD, and with it every Cache', () =>
    record('no-marks', async () => {
      await world.inOrder(all);
      const less = order('argo-cd', { leftOut: true });
      const [definition] = objectsOf(all).filter(isDefinition);
      const gone = await world.prune(all, less, (_, { kind }) => kind === 'Namespace');
      expect(gone.map(nameOf)).toEqual([nameOf(definition)]);
      await world.gone(definition);
      for (const cache of caches(objectsOf(less))) {
        expect(await world.live(cache)).toBeUndefined();
      } // both are still declared
      return { pruned: gone.length, cachesGone: caches(objectsOf(less)).length };
    }));
});
