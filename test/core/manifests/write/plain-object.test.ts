import { ApiObject, App, Chart, Lazy, ResolutionContext } from 'cdk8s';
import { PlannedObject } from '../../../../src/core/manifests/write/planned-object';
import { BuiltinWorkload } from '../../../../src/render/builtin/builtin-workload';
import * as plans from '../../../fixtures/plans';

/** Returns the manifest that cdk8s itself renders. */
function slow(planned: PlannedObject): any {
  return ApiObject.prototype.toJson.call(planned);
}

test.each(Object.entries(plans))('the manifests of %s are the same as those of cdk8s', (_, plan) => {
  const workload = new BuiltinWorkload(new Chart(new App(), 'chart'), plan());
  for (const planned of workload.objects) expect(JSON.stringify(planned.toJson())).toBe(JSON.stringify(slow(planned)));
});

function object(spec: any, app = new App()): PlannedObject {
  return new PlannedObject(new Chart(app, 'chart'), 'object', {
    apiVersion: 'v1',
    kind: 'Thing',
    metadata: { name: 'thing', namespace: 'here' },
    spec,
  });
}

test.each([
  ['empty maps and lists', { b: {}, a: [] }],
  ['missing values in lists', { list: [1, undefined, null, { a: undefined }] }],
  ['missing values in maps', { a: null, b: undefined, c: false, d: 0, e: '' }],
  [
    'lazy values',
    {
      list: Lazy.any({ produce: () => [{ b: 1, a: Lazy.any({ produce: () => 'x' }) }] }),
      gone: Lazy.any({ produce: () => undefined }),
    },
  ],
  ['tokens', { a: { resolve: () => 'resolved' } }],
])('%s are rendered in the same way as by cdk8s', (_, spec) => {
  expect(JSON.stringify(object(spec).toJson())).toBe(JSON.stringify(slow(object(spec))));
});

test("a value that can't be rendered is refused with the error of cdk8s", () => {
  expect(() => object({ when: new Date(0) }).toJson()).toThrow("can't render non-simple object of type 'Date'");
});

test('custom resolvers are called for every value', () => {
  const app = new App({
    resolvers: [
      {
        resolve: (context: ResolutionContext) => {
          if (context.value === 'old') context.replaceValue('new');
        },
      },
    ],
  });
  expect(object({ a: 'old' }, app).toJson().spec).toEqual({ a: 'new' });
});
