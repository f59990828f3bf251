import { Size } from 'cdk8s';
import { DataStorage, PostgresClusterProps } from '../../../../../src';
import { compareManifests } from '../../../../../src/cli/check/compare';
import { declare, OPERATED, STORE } from '../../declare';

type Props = Partial<PostgresClusterProps>;
const objects = (props: Props = {}): any[] => declare({ ...OPERATED, ...props }).objects();
const ofTask = (kind: string, props: Props = {}) =>
  objects(props).filter((one) => one.kind === kind && one.metadata.labels?.['app.kubernetes.io/component'] === 'keep');
const NOT_RETAINED = {
  storage: DataStorage.persistent(Size.gibibytes(10), { retain: false }),
  guarantees: { keepsAcknowledgedWrites: false },
};

test('the Job and the CronJob have the same account and the same script', () => {
  const pods = [ofTask('Job')[0].spec, ofTask('CronJob')[0].spec.jobTemplate.spec].map(({ template }) => template.spec);
  const [scripts, ...others] = ofTask('ConfigMap');
  expect(others).toEqual([]);
  for (const { serviceAccountName, volumes } of pods) {
    expect(serviceAccountName).toBe(ofTask('RoleBinding')[0].subjects[0].name);
    expect(volumes.map(({ configMap }: any) => configMap?.name)).toContain(scripts.metadata.name);
  }
});

test.each<[string, Props]>([
  ['more instances', { replicas: 5 }],
  ['a WAL volume', { walStorage: DataStorage.persistent(Size.gibibytes(10)) }],
  ['a restore', { restore: { store: STORE, clusterName: 'old' } }],
  ['retain: false', NOT_RETAINED],
])('the Job runs again for %s', (_, props) => {
  expect(ofTask('Job', props)[0].metadata.name).not.toBe(ofTask('Job')[0].metadata.name);
});

test('with retain: false nothing runs on a schedule', () => {
  expect(ofTask('CronJob', NOT_RETAINED)).toEqual([]);
});

test('the Job leaves the cluster the longest name that its setup Job allows', () => {
  expect(ofTask('CronJob', { clusterName: 'x'.repeat(46) })).toHaveLength(1);
});

test.each<[Props, RegExp]>([
  [{}, /their PVCs stay/],
  [NOT_RETAINED, /its PVCs are deleted with it/],
])('check stops the removal of a cluster, and says what happens to its PVCs', (props, remedy) => {
  expect(compareManifests(objects(props), [])).toContainEqual(
    expect.objectContaining({ rule: 'change/removed-state', remedy: expect.stringMatching(remedy) }),
  );
});

test('check stops the change to retain: false', () => {
  expect(compareManifests(objects(), objects(NOT_RETAINED))).toContainEqual(
    expect.objectContaining({ class: 'destroys data', remedy: expect.stringMatching(/PVCs are deleted/) }),
  );
});
