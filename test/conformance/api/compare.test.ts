import { Default, differences } from '../../../conformance/api/compare';

const ours = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'shop', namespace: 'shop' },
  spec: {
    selector: { matchLabels: { app: 'shop' } },
    template: { metadata: { labels: { app: 'shop' } }, spec: { containers: [{ name: 'shop', image: 'shop:1' }] } },
  },
};
const live = (spec: object = {}) => ({
  ...ours,
  metadata: { ...ours.metadata, uid: '5c0b', generation: 1 },
  spec: { replicas: 1, revisionHistoryLimit: 10, ...ours.spec, ...spec },
  status: {},
});
const suspended: Default = { kinds: ['TFJob'], path: 'spec.runPolicy.suspend', value: false };
const tfJob = (spec: object) => ({
  apiVersion: 'kubeflow.org/v1',
  kind: 'TFJob',
  metadata: { name: 'a', namespace: 'shop' },
  spec,
});

test('defaults of the API server are no differences', () => {
  expect(differences(ours, live(), 'Deployment', [], new Set())).toEqual([]);
});

test('a value that is not the default, and a field that was dropped, are differences', () => {
  expect(differences(ours, live({ paused: true }), 'Deployment', [], new Set())).toEqual([
    { path: 'spec.paused', got: true, expected: undefined },
  ]);
  expect(differences(ours, live({ selector: undefined }), 'Deployment', [], new Set())).toEqual([
    { path: 'spec.selector', got: undefined, expected: ours.spec.selector },
  ]);
});

test('a default of a CRD is no difference if the table lists it', () => {
  const met = new Set<Default>();
  expect(differences(tfJob({}), tfJob({ runPolicy: { suspend: false } }), 'TFJob', [suspended], met)).toEqual([]);
  expect(met).toEqual(new Set([suspended]));
  expect(differences(tfJob({}), tfJob({ runPolicy: { suspend: true } }), 'TFJob', [suspended], met)).toHaveLength(1);
});
