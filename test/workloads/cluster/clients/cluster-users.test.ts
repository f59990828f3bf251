import { App, Chart, Size, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { DataStorage } from '../../../../src';
import { LogCluster } from '../../../fixtures/log-cluster';

const SIZE = { replicas: 3, storage: DataStorage.persistent(Size.gibibytes(1)) };

test('a grant of another engine than Kafka creates a user with a password, mounts its files and opens the network', () => {
  const chart = new Chart(new App(), 'shop', { namespace: 'orders' });
  const log = new LogCluster(chart, 'audit', SIZE);
  const shop = new Deployment(chart, 'shop', { containers: [{ image: 'shop' }] });
  for (const stream of ['logins', 'payments']) log.grantAppend(stream, shop);
  const objects = Testing.synth(chart);
  const find = (kind: string, name = '') =>
    objects.find((object) => object.kind === kind && object.metadata.name.startsWith(name));
  const container = (kind: string, name?: string) => find(kind, name).spec.template.spec.containers[0];

  expect(container('Job', 'audit-users').command).toEqual(['/log', 'set-users', 'shop=logins,payments']);
  expect(container('Job', 'audit-passwords').env).toContainEqual({ name: 'SECRETS', value: 'audit-shop-password\n' });
  expect(container('Deployment').volumeMounts.map(({ mountPath }: any) => mountPath)).toEqual([
    '/etc/log/audit/config',
    '/etc/log/audit/user',
    '/etc/log/audit/trust',
  ]);
  expect(find('ConfigMap', 'audit-shop-client').data).toEqual({ url: 'log://shop@audit.orders.svc:7000' });
  expect(find('NetworkPolicy', 'audit-client-shop').spec.ingress[0].ports).toEqual([{ port: 7000, protocol: 'TCP' }]);
  expect(log._plan.principals).toMatchObject([
    { name: 'shop', credentials: 'password', rights: [{ name: 'logins' }, { name: 'payments' }] },
  ]);
});
