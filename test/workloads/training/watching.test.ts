import { declare, gang, objectOf, research, variablesOf } from './declare';
import { Accelerator, JobSetController, Metrics, Network, Risk, Rule, Sweep, TrainingJobProps } from '../../../src';

const metrics = Metrics.ofSystem({ collectorNamespace: 'prometheus', dashboard: true });
const GPUS = { accelerators: Accelerator.nvidia({ perWorker: 8 }), network: Network.tcp() };
const rules = (change: Partial<TrainingJobProps>, id?: string): { alert: string; expr: string }[] =>
  objectOf(declare({ metrics, ...change }, research(), id), 'PrometheusRule').spec.groups[0].rules;
const alerts = (change: Partial<TrainingJobProps>) => rules(change).map(({ alert }) => alert.replace('Training', ''));

test.each([undefined, JobSetController.existing({ version: '0.12.0' })])(
  'Prometheus finds the pods, and the network policy lets it in (%#)',
  (operator) => {
    const job = declare({ ...gang(2), metrics, operator });
    expect(objectOf(job, 'PodMonitor').spec.podMetricsEndpoints).toEqual([{ port: 'metrics' }]);
    expect(objectOf(job, 'NetworkPolicy').spec.ingress).toContainEqual({
      from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'prometheus' } } }],
      ports: [{ port: 9404, protocol: 'TCP' }],
    });
    expect(objectOf(job, 'ConfigMap', 'words-r1-dashboard')).toBeDefined();
  },
);

test('the trainer gets its port', () => {
  expect(variablesOf(objectOf(declare({ metrics }), 'Job').spec.template).METRICS_PORT).toBe('9404');
});

test('a job has only the alerts that can apply to it', () => {
  expect(alerts({ ...gang(2), ...GPUS })).toEqual([
    'Stalled',
    'ProgressMissing',
    'NotStarting',
    'Failed',
    'CheckpointStale',
    'GangIncomplete',
    'AcceleratorsIdle',
  ]);
  expect(alerts({ sweep: Sweep.numbered(4) })).toEqual([
    'Stalled',
    'ProgressMissing',
    'NotStarting',
    'Failed',
    'CheckpointStale',
  ]);
  expect(
    alerts({ checkpoints: undefined, acceptedRisks: [Risk.accept(Rule.CHECKPOINT_DURABLE, 'it takes a minute')] }),
  ).not.toContain('CheckpointStale');
});

test('the alerts select the pods of this run, also with the names that controllers and Kubernetes give them', () => {
  const selects = (id: string, pod: string) =>
    new RegExp(`^(?:${/pod=~"([^"]*)"/.exec(rules({}, id)[0].expr)![1]})$`).test(pod);
  expect(
    ['words-r1-node-0-abcde', 'words-r1-node-29712345-0-abcde', 'words-r1-master-0'].filter(
      (pod) => !selects('words', pod),
    ),
  ).toEqual([]);
  expect(
    ['words-r10-node-0-abcde', 'words-r1-b-node-0-abcde', 'words-r1-wait-1bcde'].filter((pod) => selects('words', pod)),
  ).toEqual([]);
  const long = 'w'.repeat(53);
  expect(selects(long, `${`${long}-r1-node`.slice(0, 55)}-0-abcde`)).toBe(true);
});

test('the JMX exporter is refused', () => {
  expect(() => declare({ metrics: Metrics.jmxExporter() })).toThrow('fix: metrics: Metrics.ofSystem()');
});
