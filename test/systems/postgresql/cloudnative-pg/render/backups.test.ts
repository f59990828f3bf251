import { ObjectStore, PostgresBackupOptions } from '../../../../../src';
import { declare, OPERATED, STORE, variables } from '../../declare';

const storeSpec = (backup: PostgresBackupOptions) => declare({ ...OPERATED, backup }).find('ObjectStore').spec;

test('only a full backup on GCS is split into archives that fit on the disk of a node', () => {
  const argumentsFor = (store: ObjectStore) => storeSpec({ store }).configuration.data.additionalCommandArgs;
  expect(argumentsFor(ObjectStore.gcs({ bucket: 'backups' }))).toEqual([
    ...argumentsFor(STORE),
    '--max-archive-size=256MB',
  ]);
});

test.each([
  [undefined, 'when_required'],
  [true, 'when_supported'],
])('with checksums: %s, uploads to a compatible store have one %s', (checksums, calculation) => {
  const store = ObjectStore.s3Compatible({ bucket: 'locked', endpoint: 'https://s3', secretName: 'keys', checksums });
  const sidecar = storeSpec({ store }).instanceSidecarConfiguration;
  expect(variables(sidecar).AWS_REQUEST_CHECKSUM_CALCULATION).toBe(calculation);
});

test('WAL files are uploaded in parallel only on request', () => {
  expect(storeSpec({ store: STORE }).configuration.wal.maxParallel).toBeUndefined();
  expect(storeSpec({ store: STORE, parallelWalUploads: 8 }).configuration.wal.maxParallel).toBe(8);
});

test.each([0, 1.5, 9])('%s parallel uploads are refused', (parallelWalUploads) => {
  expect(() => storeSpec({ store: STORE, parallelWalUploads })).toThrow('expected a whole number from 1 to 8');
});

test('parallel uploads need the operator', () => {
  expect(() => declare({ backup: { store: STORE, parallelWalUploads: 2 } })).toThrow('archives no WAL');
});

test("the sidecar's Python finds the check of the archive's owner, beside the files of the user", () => {
  const pods = { mounts: [{ path: '/projected', configMapName: 'words' }] };
  const { find } = declare({ ...OPERATED, backup: { store: STORE }, pods });
  const { PYTHONPATH, FOLDER_OWNER } = variables(find('ObjectStore').spec.instanceSidecarConfiguration);
  const [own, { configMap }] = find('Cluster').spec.projectedVolumeTemplate.sources;
  const [{ key, path }] = configMap.items;
  expect([own.configMap.name, FOLDER_OWNER]).toEqual(['words', 'postgresql.shop.db']);
  expect(`/projected/${path}`).toBe(`${PYTHONPATH}/sitecustomize.py`);
  expect(find('ConfigMap', configMap.name).data[key]).toContain('FOLDER_OWNER');
});

test('a PYTHONPATH of the instances is refused with backups, because it would replace that of the sidecar', () => {
  const pods = { environment: { PYTHONPATH: '/opt/functions' } };
  expect(() => declare({ ...OPERATED, backup: { store: STORE }, pods })).toThrow('fix: remove PYTHONPATH');
  expect(() => declare({ ...OPERATED, pods })).not.toThrow();
});

test('a restored Cluster names its max_connections, because the base backup may have had fewer than the later WAL', () => {
  const connectionsOf = (props = {}) =>
    declare({ ...OPERATED, ...props }).find('Cluster').spec.postgresql.parameters.max_connections;
  const restore = { store: STORE, clusterName: 'former' };
  expect(connectionsOf({ restore })).toBe('100');
  expect(connectionsOf({ restore, config: { max_connections: '200' } })).toBe('200');
  expect(connectionsOf()).toBeUndefined();
});
