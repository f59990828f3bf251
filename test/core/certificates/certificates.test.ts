import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import { DataStorage, KafkaCluster, KafkaVersion } from '../../../src';
import { Certificates, IssuerKind } from '../../../src/core/certificates';
import { secretNameForCertificate } from '../../../src/core/certificates/certificates';
import { WorkloadCertificates } from '../../../src/core/certificates/workload-certificates';
import { CertificatePlan } from '../../../src/core/plan';

const BROKER: CertificatePlan = {
  name: 'broker',
  secretName: 'events-broker-tls',
  commonName: 'broker',
  organization: 'events',
  unit: 'members',
  dnsNames: ['events.orders.svc', '*.events-broker.orders.svc.cluster.local'],
};
const ADMIN: CertificatePlan = {
  name: 'admin',
  secretName: 'events-admin-tls',
  commonName: 'admin',
  organization: 'events',
  dnsNames: [],
};

function declare(
  certificates: Certificates,
  plans = [BROKER, ADMIN],
  labels: Record<string, string> = { app: 'events' },
) {
  const chart = new Chart(new App(), 'events');
  const made = new WorkloadCertificates(chart, 'certificates', {
    workloadName: 'events',
    namespaceName: 'orders',
    certificates,
    plans,
    labels,
  });
  return { chart, made };
}

const rendered = (certificates: Certificates, plans?: CertificatePlan[]) =>
  Testing.synth(declare(certificates, plans).chart);
const named = (objects: any[], kind: string, name: string) =>
  objects.find((object) => object.kind === kind && object.metadata.name === name);

describe('Certificates.selfSigned()', () => {
  const objects = rendered(Certificates.selfSigned());

  test('renders a root, an issuer with that root and a certificate for each plan, in this order', () => {
    expect(objects.map((object) => `${object.kind} ${object.metadata.namespace}/${object.metadata.name}`)).toEqual([
      'Issuer orders/events-self-signed',
      'Certificate orders/events-ca',
      'Issuer orders/events-ca',
      'Certificate orders/events-broker',
      'Certificate orders/events-admin',
    ]);
    for (const object of objects) {
      expect(object.apiVersion).toBe('cert-manager.io/v1');
      expect(object.metadata.labels).toEqual({ app: 'events' });
    }
  });

  test('renders a self-signed issuer for the root and a CA issuer for the certificates', () => {
    expect(named(objects, 'Issuer', 'events-self-signed').spec).toEqual({ selfSigned: {} });
    expect(named(objects, 'Issuer', 'events-ca').spec).toEqual({ ca: { secretName: 'events-ca-tls' } });
  });

  test('renders a root that is valid for ten years and keeps its private key', () => {
    expect(named(objects, 'Certificate', 'events-ca').spec).toEqual({
      commonName: 'events-ca',
      duration: '87600h',
      isCA: true,
      issuerRef: { group: 'cert-manager.io', kind: 'Issuer', name: 'events-self-signed' },
      privateKey: { algorithm: 'ECDSA', encoding: 'PKCS8', rotationPolicy: 'Never', size: 256 },
      renewBefore: '17520h',
      revisionHistoryLimit: 1,
      secretName: 'events-ca-tls',
      subject: { organizations: ['orders'] },
      usages: ['cert sign', 'crl sign'],
    });
  });

  test('renders certificates of members for servers and clients, with all DNS names', () => {
    expect(named(objects, 'Certificate', 'events-broker').spec).toEqual({
      commonName: 'broker',
      dnsNames: ['events.orders.svc', '*.events-broker.orders.svc.cluster.local'],
      duration: '17520h',
      issuerRef: { group: 'cert-manager.io', kind: 'Issuer', name: 'events-ca' },
      privateKey: { algorithm: 'ECDSA', encoding: 'PKCS8', rotationPolicy: 'Always', size: 256 },
      renewBefore: '10200h',
      revisionHistoryLimit: 1,
      secretName: 'events-broker-tls',
      subject: { organizations: ['events'], organizationalUnits: ['members'] },
      usages: ['digital signature', 'server auth', 'client auth'],
    });
  });

  test('renders certificates of clients without the usage for servers and without DNS names', () => {
    const { spec } = named(objects, 'Certificate', 'events-admin');
    expect(spec).not.toHaveProperty('dnsNames');
    expect(spec.subject).toEqual({ organizations: ['events'] });
    expect(spec.usages).toEqual(['digital signature', 'client auth']);
  });

  test('renews the root so early that a certificate never outlives it', () => {
    const own = rendered(Certificates.selfSigned({ validFor: Duration.days(1000) }));
    expect(named(own, 'Certificate', 'events-broker').spec.duration).toBe('24000h');
    expect(named(own, 'Certificate', 'events-ca').spec.renewBefore).toBe('24000h');
  });

  test('adds no labels to the Secrets, because a GitOps tool would prune them', () => {
    expect(JSON.stringify(objects)).not.toContain('secretTemplate');
  });

  test('omits the labels if there are none', () => {
    const { chart } = declare(Certificates.selfSigned(), [BROKER], {});
    expect(Testing.synth(chart)[0].metadata).toEqual({ name: 'events-self-signed', namespace: 'orders' });
  });
});

describe('Certificates.issuer()', () => {
  test('renders only certificates that refer to the existing issuer', () => {
    const objects = rendered(Certificates.issuer({ name: 'company' }));
    expect(objects.map((object) => `${object.kind} ${object.metadata.name}`)).toEqual([
      'Certificate events-broker',
      'Certificate events-admin',
    ]);
    expect(objects[0].spec.issuerRef).toEqual({ group: 'cert-manager.io', kind: 'Issuer', name: 'company' });
  });

  test('accepts a ClusterIssuer', () => {
    const [broker] = rendered(Certificates.issuer({ name: 'company', kind: IssuerKind.CLUSTER_ISSUER }));
    expect(broker.spec.issuerRef).toEqual({ group: 'cert-manager.io', kind: 'ClusterIssuer', name: 'company' });
  });

  test('accepts an external issuer', () => {
    const [broker] = rendered(
      Certificates.issuer({
        name: 'company',
        kind: IssuerKind.external('awspca.cert-manager.io', 'AWSPCAClusterIssuer'),
      }),
    );
    expect(broker.spec.issuerRef).toEqual({
      group: 'awspca.cert-manager.io',
      kind: 'AWSPCAClusterIssuer',
      name: 'company',
    });
  });

  test("accepts a certificate with the name 'ca', because the library creates no root", () => {
    expect(rendered(Certificates.issuer({ name: 'company' }), [{ ...ADMIN, name: 'ca' }])).toHaveLength(1);
  });

  test("accepts such a certificate also if the issuer has the name of the library's root", () => {
    expect(rendered(Certificates.issuer({ name: 'events-ca' }), [{ ...ADMIN, name: 'ca' }])).toHaveLength(1);
  });

  test('refuses an invalid name of an issuer', () => {
    expect(() => Certificates.issuer({ name: 'Company CA' })).toThrow(
      "Certificates.issuer: name: got 'Company CA', expected the name of an issuer",
    );
  });
});

describe('Certificates.secrets()', () => {
  const given = Certificates.secrets({ broker: 'my-broker', admin: 'my-admin' });

  test('renders nothing', () => {
    expect(rendered(given)).toEqual([]);
  });

  test('replaces the default names of the Secrets', () => {
    expect(secretNameForCertificate(given, 'events', 'broker')).toBe('my-broker');
    expect(secretNameForCertificate(Certificates.selfSigned(), 'events', 'broker')).toBe('events-broker-tls');
  });

  test('names all missing Secrets of members, users and the authority at once, and accepts the fix', () => {
    const errorsWith = (secretNames: Record<string, string>) => {
      const events = new KafkaCluster(new Chart(new App(), 'orders', { namespace: 'orders' }), 'events', {
        version: KafkaVersion.V4_3_1,
        replicas: 3,
        storage: DataStorage.persistent(Size.gibibytes(10)),
        certificates: Certificates.secrets(secretNames),
      });
      events.addUser('shop-web');
      expect(events.caSecretName).toBe('events-public-tls');
      return events.node.findChild('certificates').node.validate();
    };
    const errors = errorsWith({ broker: 'own' });
    expect(errors).toEqual([
      expect.stringContaining(
        "got Secrets for broker, expected also Secrets for 'controller', 'admin', 'shop-web', 'public'",
      ),
    ]);
    const [added] = /\{.*\}/.exec(errors[0])!;
    expect(errorsWith({ broker: 'own', ...JSON.parse(added.replaceAll("'", '"')) })).toEqual([]);
  });

  test('refuses a Secret without a certificate at synthesis', () => {
    const app = new App();
    const chart = new Chart(app, 'orders');
    const made = new WorkloadCertificates(chart, 'certificates', {
      workloadName: 'events',
      namespaceName: 'orders',
      certificates: Certificates.secrets({ broker: 'a', shop: 'b', brokr: 'c' }),
      plans: [BROKER],
      labels: {},
    });
    made.add({ ...ADMIN, name: 'shop' });
    expect(made.node.validate()).toEqual([
      "orders: certificates: got a Secret for 'brokr', expected Secrets for broker, shop\n  fix: remove 'brokr' from Certificates.secrets()",
    ]);
  });

  test('accepts the same Secret for two certificates', () => {
    expect(() =>
      declare(Certificates.secrets({ broker: 'all', admin: 'all' }), [
        { ...BROKER, secretName: 'all' },
        { ...ADMIN, secretName: 'all' },
      ]),
    ).not.toThrow();
  });

  test('refuses an invalid name of a Secret', () => {
    expect(() => Certificates.secrets({ broker: '' })).toThrow(
      "Certificates.secrets: broker: got '', expected the name of a Secret",
    );
  });
});

describe('a certificate that is added after the workload', () => {
  test('is rendered after the others', () => {
    const { chart, made } = declare(Certificates.selfSigned());
    made.add({
      name: 'user-shop',
      secretName: 'events-user-shop-tls',
      commonName: 'shop',
      organization: 'events',
      dnsNames: [],
    });
    const last = Testing.synth(chart).at(-1);
    expect(last.metadata.name).toBe('events-user-shop');
    expect(last.spec.secretName).toBe('events-user-shop-tls');
  });

  test('is refused with the name of another certificate', () => {
    const { made } = declare(Certificates.selfSigned());
    expect(() => made.add({ ...ADMIN, secretName: 'other' })).toThrow(
      "events: certificates: got 'admin' twice, expected a unique name for each certificate ('ca' is the root)\n  fix: rename one of them",
    );
  });

  test('is refused with the name of the root', () => {
    const { made } = declare(Certificates.selfSigned());
    expect(() => made.add({ ...ADMIN, name: 'ca', secretName: 'other' })).toThrow("certificates: got 'ca' twice");
  });

  test('is refused with the Secret of another certificate, because cert-manager would rewrite it endlessly', () => {
    const { made } = declare(Certificates.selfSigned());
    expect(() => made.add({ ...ADMIN, name: 'other' })).toThrow(
      "events: secret of certificate 'other': got 'events-admin-tls', which is the Secret of 'admin', expected a separate Secret for each certificate",
    );
  });

  test('is refused with the Secret of the root', () => {
    const { made } = declare(Certificates.selfSigned());
    expect(() => made.add({ ...ADMIN, name: 'other', secretName: 'events-ca-tls' })).toThrow(
      "which is the Secret of 'ca'",
    );
  });
});

describe('a subject', () => {
  test.each([
    ['a common name of 64 bytes', { commonName: 'x'.repeat(64) }],
    ['an organization of 64 bytes', { organization: 'x'.repeat(64) }],
  ])('%s is accepted', (_, change) => {
    expect(() => declare(Certificates.selfSigned(), [{ ...ADMIN, ...change }])).not.toThrow();
  });

  test.each([
    [
      'a common name of 65 bytes',
      { commonName: 'x'.repeat(65) },
      `events: common name of certificate 'admin': got '${'x'.repeat(65)}' (65 bytes), expected 1 to 64 bytes\n  fix: shorten the names that it consists of by 1`,
    ],
    ['a common name of 33 letters of two bytes', { commonName: 'ü'.repeat(33) }, '(66 bytes)'],
    ['an empty common name', { commonName: '' }, "common name of certificate 'admin': got '' (0 bytes)"],
    ['a long organization', { organization: 'x'.repeat(65) }, "organization of certificate 'admin'"],
    ['a long unit', { unit: 'x'.repeat(65) }, "organizational unit of certificate 'admin'"],
  ])('%s is refused', (_, change, message) => {
    expect(() => declare(Certificates.selfSigned(), [{ ...ADMIN, ...change }])).toThrow(message);
  });

  test("a workload name that is too long for the root's common name is refused", () => {
    const chart = new Chart(new App(), 'events');
    const workloadName = 'x'.repeat(62);
    expect(
      () =>
        new WorkloadCertificates(chart, 'certificates', {
          workloadName,
          namespaceName: 'orders',
          certificates: Certificates.selfSigned(),
          plans: [ADMIN],
          labels: {},
        }),
    ).toThrow(`events: common name of the root: got '${workloadName}-ca' (65 bytes)`);
  });
});

describe('a lifetime', () => {
  test('ends with a renewal after half of the time, or at renewBefore', () => {
    const [half] = rendered(Certificates.issuer({ name: 'company', validFor: Duration.minutes(61) }), [ADMIN]);
    expect([half.spec.duration, half.spec.renewBefore]).toEqual(['61m', '30m']);
    const [told] = rendered(
      Certificates.issuer({ name: 'company', validFor: Duration.days(90), renewBefore: Duration.days(80) }),
      [ADMIN],
    );
    expect([told.spec.duration, told.spec.renewBefore]).toEqual(['2160h', '1920h']);
  });

  test.each([
    [
      'under an hour',
      { validFor: Duration.minutes(59) },
      'validFor: got 59 minutes, expected a whole number of minutes, at least 60',
    ],
    ['with a fraction of a minute', { validFor: Duration.seconds(3630) }, 'validFor: got 60.5 minutes'],
    [
      'with a renewal in the last minutes',
      { renewBefore: Duration.minutes(4) },
      'renewBefore: got 4 minutes, expected a whole number of minutes, at least 5',
    ],
    [
      'with a renewal before its start',
      { validFor: Duration.hours(2), renewBefore: Duration.hours(2) },
      'renewBefore: got 120 minutes, expected less than the 120 minutes of validFor\n  fix: shorten renewBefore\n  or:  lengthen validFor',
    ],
    [
      'as long as that of the root',
      { validFor: Duration.days(3650) },
      'validFor: got 5256000 minutes, expected less than the 5256000 minutes (10 years) of the root',
    ],
  ])('%s is refused', (_, told, message) => {
    expect(() => Certificates.selfSigned(told)).toThrow(message);
  });
});

test('a second synthesis gives the same output', () => {
  expect(JSON.stringify(rendered(Certificates.selfSigned()))).toBe(JSON.stringify(rendered(Certificates.selfSigned())));
});

test('a certificate gets one file with key and chain, and Java keystores, only if its plan asks for them', () => {
  const objects = rendered(Certificates.selfSigned(), [
    { ...BROKER, combined: true },
    { ...ADMIN, keystorePassword: 'changeit' },
  ]);
  const [broker, admin] = ['events-broker', 'events-admin'].map((name) => named(objects, 'Certificate', name).spec);
  expect([broker.additionalOutputFormats, broker.keystores]).toEqual([[{ type: 'CombinedPEM' }], undefined]);
  expect([admin.additionalOutputFormats, admin.keystores]).toEqual([
    undefined,
    { jks: { create: true, password: 'changeit' } },
  ]);
});
