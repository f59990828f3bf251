import { Chart, Size } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { CloudNativePg, DataStorage, Metrics, PostgresExternalAccess, Risk, Rule } from '../../../../src';
import { isAccessRecord } from '../../../../src/cli/access/records';
import { compareManifests } from '../../../../src/cli/check/compare';
import { chartOn, collectWarnings, postgres } from '../../../core/platform/stack';
import { expectAcceptableError } from '../../../risks';

const warnings = collectWarnings();
const host = 'db.example.com';
const walStorage = DataStorage.persistent(Size.gibibytes(8));
const externalAccess = PostgresExternalAccess.loadBalancer({ host });

function declare(props: object = {}, chart: Chart = chartOn()) {
  const operator = CloudNativePg.existing({ version: '1.30.2' });
  const db = postgres(chart, {}, { replicas: 3, operator, ...props });
  db.addDatabase('orders').allowRead(db.addUser('report'));
  const objects = chart.toJson();
  const find = (kind: string, name = 'db') => objects.find((one) => one.kind === kind && one.metadata.name === name);
  return { objects, find, spec: find('Cluster').spec };
}

function check(before: object, after: object): string {
  return JSON.stringify(compareManifests(declare(before).objects, declare(after).objects));
}

test.each(Object.entries({ walStorage, externalAccess, superuserLogin: {} }))('%s needs an operator', (prop, value) => {
  expect(() => postgres(chartOn(), {}, { [prop]: value })).toThrow(`fix: remove ${prop}\n  or:  `);
  expect(() => declare({ replicas: 1, [prop]: value })).not.toThrow();
});

describe('a WAL volume', () => {
  test("has the platform's StorageClass, and sets the limits of the WAL but not that of temporary files", () => {
    const { spec } = declare({ walStorage });
    expect(spec.walStorage).toEqual({ size: '8Gi', storageClass: 'gp3' });
    expect(spec.postgresql.parameters).toMatchObject({
      max_wal_size: '2048MB',
      max_slot_wal_keep_size: '4096MB',
      temp_file_limit: '5120MB',
    });
  });

  test("has the data's StorageClass, which may be the encrypted one", () => {
    const storage = DataStorage.persistent(Size.gibibytes(20), { storageClass: 'encrypted' });
    expect(declare({ storage, walStorage }).spec.walStorage.storageClass).toBe('encrypted');
  });

  test('must be larger than max_wal_size', () => {
    expect(() => declare({ walStorage, config: { max_wal_size: '8GB' } })).toThrow('CloudNativePG refuses a value');
  });

  test('is watched by the alert for full volumes', () => {
    const { objects } = declare({ walStorage, metrics: Metrics.ofSystem() });
    const [{ rules }] = objects.find(({ kind }) => kind === 'PrometheusRule').spec.groups;
    const { expr } = rules.find(({ alert }: { alert: string }) => alert === 'PostgresVolumeFilling');
    const claims = new RegExp(`^${/persistentvolumeclaim=~"(.*?)"/.exec(expr)![1]}$`);
    expect(['db-1', 'db-1-wal', 'db-restored-1'].filter((name) => claims.test(name))).toEqual(['db-1', 'db-1-wal']);
  });

  test.each(['max_wal_size', 'max_slot_wal_keep_size', 'wal_keep_size'])('is too small for a large %s', (setting) => {
    declare({ config: { [setting]: '6GB' } });
    expect(warnings()).not.toContain(setting);
    declare({ config: { [setting]: '6GB' }, walStorage });
    expect(warnings()).toContain(`config['${setting}']: the write-ahead log (WAL) may use more than half`);
  });

  test.each([DataStorage.ephemeral(Size.gibibytes(8)), DataStorage.persistent(Size.mebibytes(100))])(
    'must be persistent and hold some files',
    (storage) => {
      expect(() => declare({ walStorage: storage })).toThrow('walStorage: DataStorage.persistent(Size.gibibytes(10))');
      expect(() => declare({ walStorage: DataStorage.persistent(Size.gibibytes(10)) })).not.toThrow();
    },
  );

  test('can be added, but not removed', () => {
    expect(check({}, { walStorage })).toContain("can't be removed again; the standbys restart");
    expect(check({ walStorage }, {})).toContain('the operator refuses to remove the volume');
  });
});

describe('external access', () => {
  const openRules = ({ find }: ReturnType<typeof declare>) =>
    find('NetworkPolicy').spec.ingress.filter((rule: object) => !('from' in rule));

  test('leads to the primary through a private load balancer, whose name is in the certificate', () => {
    const { find } = declare({ externalAccess });
    expect(find('Service', 'db-external').metadata.annotations).toMatchObject({
      'service.beta.kubernetes.io/aws-load-balancer-scheme': 'internal',
    });
    const { type, selector } = find('Service', 'db-external').spec;
    expect([type, selector]).toEqual(['LoadBalancer', { 'cnpg.io/cluster': 'db', 'cnpg.io/instanceRole': 'primary' }]);
    expect(find('Certificate', 'db-server').spec.dnsNames).toContain(host);
  });

  test("opens only PostgreSQL's port, and leaves the Cluster unchanged", () => {
    const [closed, open] = [declare(), declare({ externalAccess })];
    expect(openRules(closed)).toEqual([]);
    expect(openRules(open)).toEqual([{ ports: [{ port: 5432, protocol: 'TCP' }] }]);
    expect(open.spec).toEqual(closed.spec);
  });

  test('needs TLS', () => {
    const plaintext = { acceptsPlaintext: true, acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'an old chart')] };
    expect(() => declare({ ...plaintext, externalAccess })).toThrow(
      'fix: remove acceptsPlaintext\n  or:  remove externalAccess',
    );
    expect(() => declare(plaintext)).not.toThrow();
  });

  test.each([
    [{ host: 'postgres://Orders.example.com:5432' }, { host: 'orders.example.com' }],
    [{ host: '10.0.0.7' }, { host }],
    [{ nodePort: 5432 }, { nodePort: 30000 }],
  ])('corrects %j', (wrong, corrected) => {
    const create = (options: object) => PostgresExternalAccess.nodePort({ host, nodePort: 30032, ...options });
    const [[prop, value]] = Object.entries(corrected);
    expect(() => create(wrong)).toThrow(new RegExp(`fix: ${prop}: '?${value}`));
    expect(declare({ externalAccess: create(corrected) }).find('Service', 'db-external').spec.type).toBe('NodePort');
  });
});

describe("the superuser's login", () => {
  test('changes one field: it is no managed role, and the pooler does not admit it', () => {
    const [without, enabled] = [declare({ pooler: {} }), declare({ pooler: {}, superuserLogin: {} })];
    without.spec.enableSuperuserAccess = true;
    const withoutRecord = ({ objects }: typeof enabled) => objects.filter((object) => !isAccessRecord(object));
    expect(withoutRecord(enabled)).toEqual(withoutRecord(without));
  });

  test('takes its password from a Secret', () => {
    const chart = chartOn();
    const passwordSecret = Secret.fromSecretName(chart, 'admin', 'db-admin');
    expect(declare({ superuserLogin: { passwordSecret } }, chart).spec.superuserSecret).toEqual({ name: 'db-admin' });
  });

  test.each([[undefined], [['0.0.0.0/0']]])(
    'needs an accepted risk with the source ranges %j',
    (allowedSourceRanges) => {
      const limited = PostgresExternalAccess.loadBalancer({ host, allowedSourceRanges: ['203.0.113.0/24'] });
      declare({ superuserLogin: {}, externalAccess: limited });
      declare({ externalAccess });
      const open = {
        superuserLogin: {},
        externalAccess: PostgresExternalAccess.loadBalancer({ host, allowedSourceRanges }),
      };
      expectAcceptableError((acceptedRisks) => declare({ ...open, acceptedRisks }), /only a password protects/);
    },
  );

  test('is reported by check when it is added and removed', () => {
    expect(check({}, { superuserLogin: {} })).toContain('the superuser can log in over the network');
    expect(check({ superuserLogin: {} }, {})).toContain('the superuser loses its password');
  });
});
