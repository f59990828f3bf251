import { Savepoint } from '../../../src';
import { deriveJobId } from '../../../src/systems/flink/identity';
import { configuration, synth } from '../../workloads/stream/declare';

/**
 * Checks docs/reference/identity.md. These expectations must never change: with other values, a processor would not
 * find its state, or find the state of another one.
 */
describe('the identity of a stream processor on Flink never changes', () => {
  const first = synth({ upgrade: Savepoint.to('r8') });
  const next = synth({ release: '42' });

  test('names of workloads and Services', () => {
    expect(first.find('Job', 'fraud-leader').metadata.name).toBe('fraud-leader-1-6b86b273ff');
    expect(next.find('Job', 'fraud-leader-42-73475cb40')).toBeDefined();
    for (const { find } of [first, next]) {
      expect(find('Deployment', 'fraud-worker')).toBeDefined();
      expect(find('Service', 'fraud-rest').spec.ports[0].port).toBe(8081);
      expect(find('Service', 'fraud-leader').spec.clusterIP).toBe('None');
    }
  });

  test('IDs by which a run finds its metadata in the API server', () => {
    const ids = ({ find }: typeof first, leader: string) =>
      [leader, 'fraud-worker'].map((name) => {
        const { 'kubernetes.cluster-id': cluster, 'high-availability.cluster-id': folder } = configuration(find, name);
        return [cluster, folder];
      });
    expect(ids(first, 'fraud-leader')).toEqual([
      ['fraud.1-6b86b273ff', '/streams/fraud.1-6b86b273ff'],
      ['fraud.1-6b86b273ff', '/streams/fraud.1-6b86b273ff'],
    ]);
    expect(ids(next, 'fraud-leader-42-73475cb40')).toEqual([
      ['fraud.42-73475cb40', '/streams/fraud.42-73475cb40'],
      ['fraud.42-73475cb40', '/streams/fraud.42-73475cb40'],
    ]);
  });

  // The IDs that Flink 2.3.0 gave these jobs.
  test.each([
    ['/default', '000000006e6b13320000000000000000'],
    ['kept-r1', 'ffffffffcef3f54e0000000000000000'],
  ])('the ID of the job for %s', (id, job) => expect(deriveJobId(id)).toBe(job));

  test('the ID of a run never equals the name of another processor', () => {
    const dotted = () => synth({ processorName: 'fraud.r8' });
    expect(dotted).toThrow("processorName: got 'fraud.r8', expected lower case letters, digits and hyphens");
    // Flink derives the name of a ConfigMap and a label value from it.
    const { 'kubernetes.cluster-id': id } = configuration(next.find, 'fraud-worker');
    expect(`${id}-cluster-config-map`).toMatch(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/);
    expect(id).toMatch(/^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/);
  });

  test('locations of the state, and the ConfigMap with the savepoint', () => {
    expect(configuration(first.find, 'fraud-leader')).toMatchObject({
      'execution.checkpointing.dir': 's3://shop-flink/streams/fraud/checkpoints',
      'execution.checkpointing.savepoint-dir': 's3://shop-flink/streams/fraud/savepoints',
      'high-availability.storageDir': 's3://shop-flink/streams/fraud/ha',
    });
    const environment = Object.fromEntries(
      first.find('Job', 'fraud-savepoint').spec.template.spec.containers[0].env.map((e: any) => [e.name, e.value]),
    );
    expect(environment).toMatchObject({
      RECORD: 'fraud-savepoint-r8',
      TARGET: 's3://shop-flink/streams/fraud/savepoints/r8',
    });
    const { volumes, containers } = next.find('Job', 'fraud-leader-42-73475cb40').spec.template.spec;
    expect(volumes).toContainEqual({ name: 'savepoint', configMap: { name: 'fraud-savepoint-42-73475cb40' } });
    expect(containers[0].volumeMounts).toContainEqual({
      name: 'savepoint',
      mountPath: '/etc/flink/savepoint',
      readOnly: true,
    });
  });

  test('the number of key groups', () => {
    expect(configuration(first.find, 'fraud-leader')).toMatchObject({ 'pipeline.max-parallelism': '720' });
  });

  test('ports', () => {
    const ports = (object: any) =>
      object.spec.template.spec.containers[0].ports.map((p: any) => `${p.name} ${p.containerPort}`);
    expect(ports(first.find('Job', 'fraud-leader'))).toEqual(['rpc 6123', 'blob 6124', 'rest 8081', 'query 6125']);
    expect(ports(first.find('Deployment', 'fraud-worker'))).toEqual(['data 6121', 'rpc 6122', 'query 6125']);
  });
});
