import { Chart, Size, Testing } from 'cdk8s';
import { CloudNativePg, DataStorage, ObjectStore, Platform, PostgresCluster, PostgresVersion } from '../../../../src';

test.each([
  ['@daily', '0 0 0 * * *'],
  ['30 2 * * SUN', '0 30 2 * * SUN'],
  ['@every 12h', '@every 12h'],
])('backups at %s have the same times in the syntax of the operator', (schedule, withSeconds) => {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  new PostgresCluster(chart, 'db', {
    version: PostgresVersion.V17,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    platform: Platform.onPrem({ kubernetesVersion: '1.34' }),
    operator: CloudNativePg.existing({ version: '1.30.2' }),
    backup: { store: ObjectStore.s3({ bucket: 'backups' }), schedule },
  });
  expect(Testing.synth(chart).find(({ kind }) => kind === 'ScheduledBackup').spec.schedule).toBe(withSeconds);
});
