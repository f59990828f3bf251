import { certificateNotRenewedAlert } from '../../../src/workloads/cluster/certificate-alert';

const { expression } = certificateNotRenewedAlert('Postgres', { name: 'db', namespaceName: 'shop' }, [
  'server',
  'postgres',
]);
const selects = (certificate: string) => new RegExp(`^(${/name=~"(.*?)"/.exec(expression)![1]})$`).test(certificate);

test.each(['db-ca', 'db-server', 'db-postgres', 'db-public'])('the alert covers the certificate %s', (certificate) => {
  expect(selects(certificate)).toBe(true);
});

test('the alert omits a cluster whose name begins with the same word', () => {
  expect(selects('db-2-server')).toBe(false);
});
