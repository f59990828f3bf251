import { Case } from './cases';
import { configMap, deployment, image, job, object, OURS, service, statefulSet, template } from './objects';

const budget = (spec: object) =>
  object('policy/v1', 'PodDisruptionBudget', 'store', {
    spec: { selector: { matchLabels: { app: 'store' } }, ...spec },
  });
const autoscaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'store', {
  spec: { scaleTargetRef: { kind: 'Deployment', name: 'store' } },
});
const task = (tag: string) => job({ template: image(tag) }, { name: 'events-topics-0123456789', labels: OURS });
const KIBIBYTE = 'x'.repeat(1024);
const container = (fields: object) => template({ containers: [{ name: 'store', ...fields }] });

/** Changes that the API server refuses, or that work only after a change of how the manifests are applied. */
export const API_CASES: Record<string, Case[]> = {
  'change/field-type': [
    {
      when: 'a number is in quotes',
      before: [deployment()],
      after: [deployment({ replicas: '3' })],
      finds: ['spec.replicas'],
      says: ['Remove the quotes.'],
    },
    {
      when: 'a field has a map instead of a list',
      before: [service({})],
      after: [service({ ports: {} })],
      finds: ['spec.ports'],
      says: ['Write a list'],
    },
    {
      when: 'a number is in a map of strings',
      before: [configMap({})],
      after: [configMap({ port: 8080 })],
      finds: ['data.port'],
      says: ['Put the value in quotes.'],
    },
    {
      when: 'a variable has a number as its value',
      before: [statefulSet({ spec: { template: container({}) } })],
      after: [statefulSet({ spec: { template: container({ env: [{ name: 'PORT', value: 80 }] }) } })],
      finds: ['spec.template.spec.containers[store].env'],
      says: ['env[0].value: Put the value in quotes.'],
    },
    {
      when: 'a new object has a boolean in quotes',
      before: [],
      after: [deployment({ paused: 'true' })],
      finds: [''],
      says: ['spec.paused: Remove the quotes.'],
    },
    {
      when: 'a Secret has plain text under data',
      before: [],
      after: [object('v1', 'Secret', 's', { data: { password: 'not base64' } })],
      finds: [''],
      says: ['stringData'],
    },
    {
      when: 'a field has a fraction instead of a whole number',
      before: [deployment()],
      after: [deployment({ replicas: 1.5 })],
      finds: ['spec.replicas'],
    },
    {
      when: 'a later step fills in the value',
      before: [deployment()],
      after: [deployment({ replicas: '${REPLICAS}' })],
    },
    {
      when: 'a quantity is a number',
      before: [deployment()],
      after: [deployment({ template: container({ resources: { limits: { cpu: 2 } } }) })],
    },
    {
      when: 'a port is a name',
      before: [service({})],
      after: [service({ ports: [{ port: 80, targetPort: 'http' }] })],
    },
    { when: 'a field is null', before: [deployment()], after: [deployment({ strategy: null })] },
    {
      when: 'a newer Kubernetes has a field that the schema does not have',
      before: [deployment()],
      after: [deployment({ novelty: '3' })],
    },
    {
      when: 'a custom resource changes',
      before: [object('example.com/v1', 'Store', 's', { spec: { replicas: 1 } })],
      after: [object('example.com/v1', 'Store', 's', { spec: { replicas: '1' } })],
    },
  ],
  'change/data-size': [
    {
      when: 'a ConfigMap grows beyond 1 MiB',
      before: [configMap({ a: '1' })],
      after: [configMap({ a: KIBIBYTE.repeat(1025) })],
      finds: ['data.a'],
      says: ['1,049,600 bytes', 'split it'],
    },
    {
      when: 'a new Secret has more than 1 MiB of text',
      before: [],
      after: [object('v1', 'Secret', 's', { stringData: { a: KIBIBYTE.repeat(1025) } })],
      finds: [''],
    },
    {
      when: 'a ConfigMap has exactly 1 MiB',
      before: [configMap({ a: '1' })],
      after: [configMap({ a: KIBIBYTE.repeat(1024) })],
    },
    {
      when: 'a Secret exceeds 1 MiB only because of Base64',
      before: [],
      after: [object('v1', 'Secret', 's', { data: { a: 'AAAA'.repeat(300 * 1024) } })],
    },
  ],
  'change/apply-size': [
    {
      when: 'an object becomes too large for an annotation',
      before: [configMap({ a: '1' })],
      after: [configMap({ a: KIBIBYTE.repeat(256) })],
      finds: ['data.a'],
      says: ['--server-side'],
    },
    {
      when: 'the object was already too large',
      before: [configMap({ a: KIBIBYTE.repeat(256) })],
      after: [configMap({ a: KIBIBYTE.repeat(257) })],
    },
    {
      when: 'Argo CD applies the object server-side',
      before: [configMap({ a: '1' })],
      after: [
        {
          ...configMap({ a: KIBIBYTE.repeat(256) }),
          metadata: {
            name: 'settings',
            namespace: 'shop',
            annotations: { 'argocd.argoproj.io/sync-options': 'ServerSideApply=true' },
          },
        },
      ],
    },
  ],
  'change/added': [
    {
      when: 'a large object is added',
      before: [],
      after: [configMap({ a: KIBIBYTE.repeat(256) })],
      finds: [''],
      says: ['--server-side'],
    },
  ],
  'change/budget': [
    {
      when: 'all pods must stay available',
      before: [statefulSet(), budget({ minAvailable: 2 })],
      after: [statefulSet(), budget({ minAvailable: 3 })],
      finds: ['spec.minAvailable'],
      says: ['none of the 3 selected pods may be evicted', 'write minAvailable: 2'],
    },
    {
      when: 'a new budget allows no eviction',
      before: [deployment()],
      after: [deployment(), budget({ maxUnavailable: '0%' })],
      finds: [''],
      says: ['write maxUnavailable: 1'],
    },
    {
      when: 'two of three members may be evicted',
      before: [statefulSet(), budget({ minAvailable: 2 })],
      after: [statefulSet(), budget({ minAvailable: 1 })],
      finds: ['spec.minAvailable'],
      says: ['2 of 3 members at once'],
    },
    {
      when: 'fewer pods run under the same budget',
      before: [deployment({ replicas: 3 }), budget({ minAvailable: 2 })],
      after: [deployment({ replicas: 2 }), budget({ minAvailable: 2 })],
      finds: ['spec.replicas'],
      says: ['PodDisruptionBudget shop/store: none of the 2'],
    },
    {
      when: 'one pod may be evicted',
      before: [statefulSet(), budget({ minAvailable: '50%' })],
      after: [statefulSet(), budget({ maxUnavailable: 1 })],
    },
    {
      when: 'two of three pods without volumes may be evicted',
      before: [deployment({ replicas: 3 }), budget({ minAvailable: 2 })],
      after: [deployment({ replicas: 3 }), budget({ minAvailable: 1 })],
    },
    {
      when: 'an autoscaler sets the number of pods',
      before: [deployment(), autoscaler, budget({ minAvailable: 1 })],
      after: [deployment(), autoscaler, budget({ minAvailable: 2 })],
    },
    {
      when: 'the budget selects other pods',
      before: [statefulSet({ namespace: 'market' })],
      after: [statefulSet({ namespace: 'market' }), budget({ maxUnavailable: 0 })],
    },
    { when: 'the pods and the budget are new', before: [], after: [statefulSet(), budget({ maxUnavailable: 0 })] },
  ],
  'change/job': [
    {
      when: 'an overlay replaces the image of a task of this library',
      before: [task('1')],
      after: [task('2')],
      finds: ['spec.template.spec.containers[store].image'],
      says: ['images:', 'Set image or imageRegistry in the program'],
    },
  ],
  'change/task': [
    { when: 'an overlay replaces the image of a task of this library', before: [task('1')], after: [task('2')] },
  ],
};
