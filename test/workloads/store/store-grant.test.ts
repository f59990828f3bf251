import { ApiObject, App, Chart, Duration, Size } from 'cdk8s';
import { Deployment, EnvValue, ServiceAccount } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import {
  Checkpoints,
  KafkaCluster,
  KafkaConnect,
  KafkaConnectProps,
  KafkaVersion,
  ObjectStore,
  Platform,
  Risk,
  Rule,
  TrainingJob,
} from '../../../src';
import { warningsOf } from '../../warnings';

const image = 'registry.example.com/web:1';
const ROLE = 'arn:aws:iam::111122223333:role/web';
const ROLE_ANNOTATION = 'eks.amazonaws.com/role-arn';
const KMS_KEY = 'arn:aws:kms:eu-central-1:111122223333:key/1234';
const MINIO = { bucket: 'uploads', endpoint: 'https://minio.storage.svc:9000', secretName: 'minio-keys' };

const newChart = () => new Chart(new App(), 'shop', { namespace: 'shop' });
const newWeb = (chart: Chart, props = {}) => new Deployment(chart, 'web', { containers: [{ image }], ...props });
const ofKind = (chart: Chart, kind: string) => chart.toJson().filter((object) => object.kind === kind);
const podOf = (chart: Chart) => ofKind(chart, 'Deployment').at(-1).spec.template;

function variablesOf(chart: Chart): Record<string, unknown> {
  const { env } = podOf(chart).spec.containers[0];
  return Object.fromEntries(env.map(({ name, value, valueFrom }: any) => [name, value ?? valueFrom.secretKeyRef]));
}

function manifestWeb(scope: Construct, spec: object): ApiObject {
  const labels = { app: 'web' };
  return new ApiObject(scope, 'web', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'main', image }], ...spec } },
    },
  });
}

describe('environment', () => {
  function granted(store: ObjectStore, environment: Record<string, string>): Record<string, unknown> {
    const chart = newChart();
    store.grantReadWrite(newWeb(chart), { environment });
    return variablesOf(chart);
  }

  test("gives the store's values and keys the application's names", () => {
    const environment = { S3: '{endpoint}/{bucket}', ZONE: '{region}', ID: '{accessKeyId}', KEY: '{secretAccessKey}' };
    const variables = granted(ObjectStore.s3Compatible(MINIO), environment);
    expect(variables).toMatchObject({ S3: 'https://minio.storage.svc:9000/uploads', ZONE: 'us-east-1' });
    expect([variables.ID, variables.KEY]).toMatchObject([variables.AWS_ACCESS_KEY_ID, variables.AWS_SECRET_ACCESS_KEY]);
    expect(variables.KEY).toMatchObject({ name: 'minio-keys' });
  });

  test('refuses a key within a text', () => {
    expect(() => granted(ObjectStore.s3Compatible(MINIO), { KEY: 'a:{secretAccessKey}' })).toThrow(
      "environment: { KEY: '{secretAccessKey}' }",
    );
  });

  test.each(['{accessKeyId}', '{endpoint}', '{password}'])('refuses %s, which a store with a role lacks', (text) => {
    const store = ObjectStore.s3({ bucket: 'uploads', region: 'eu-central-1' });
    expect(() => granted(store, { VALUE: text })).toThrow('one of {bucket}, {path}, {url}, {region}');
  });
});

describe('endpointOnlyForS3', () => {
  const ONLY_S3 = { endpointOnlyForS3: true };

  function granted(store: ObjectStore, options = {}): Record<string, unknown> {
    const chart = newChart();
    store.grantRead(newWeb(chart), options);
    return variablesOf(chart);
  }

  test('changes only the name of the variable with the endpoint', () => {
    const store = ObjectStore.s3Compatible(MINIO);
    const { AWS_ENDPOINT_URL, ...others } = granted(store);
    expect(granted(store, ONLY_S3)).toEqual({ ...others, AWS_ENDPOINT_URL_S3: AWS_ENDPOINT_URL });
  });

  test('changes nothing for Amazon S3', () => {
    const store = ObjectStore.s3({ bucket: 'uploads' });
    expect(granted(store, ONLY_S3)).toEqual(granted(store));
  });

  test('must be in all grants of a container', () => {
    const grantBoth = (first: object, second: object) => () => {
      const web = newWeb(newChart());
      ObjectStore.s3Compatible(MINIO).grantRead(web, first);
      ObjectStore.s3Compatible({ ...MINIO, bucket: 'logs' }).grantRead(web, { ...second, variablePrefix: 'LOGS_' });
    };
    expect(grantBoth(ONLY_S3, {})).toThrow('fix: { endpointOnlyForS3: true } in each grant');
    expect(grantBoth({}, ONLY_S3)).toThrow('fix: { endpointOnlyForS3: true } in each grant');
    expect(grantBoth(ONLY_S3, ONLY_S3)).not.toThrow();
  });

  test('is refused in a training job whose checkpoints need the general variable', () => {
    const grant = (options: object) => () => {
      const store = ObjectStore.s3Compatible(MINIO);
      const job = new TrainingJob(newChart(), 'train', {
        run: 'one',
        image,
        command: ['train.py'],
        resources: { memory: { limit: Size.gibibytes(4) } },
        checkpoints: Checkpoints.store(store, { every: Duration.minutes(10), takes: Duration.seconds(20) }),
      });
      store.grantRead(job, options);
    };
    expect(grant(ONLY_S3)).toThrow("has AWS_ENDPOINT_URL for the job's own stores");
    expect(grant({})).not.toThrow();
  });
});

test('a store without TLS is granted only with that risk', () => {
  const store = ObjectStore.s3Compatible({ ...MINIO, endpoint: 'http://minio:9000' });
  const grantWith =
    (...rules: Rule[]) =>
    () =>
      store.grantRead(newWeb(newChart()), {
        acceptedRisks: rules.map((rule) => Risk.accept(rule, 'the mesh encrypts')),
      });
  expect(grantWith()).toThrow(/has no TLS(.|\n )*Risk.accept\(Rule.SECURITY_ENCRYPTED/);
  expect(grantWith(Rule.STORAGE_DURABLE)).toThrow('fix: remove that risk');
  expect(grantWith(Rule.SECURITY_ENCRYPTED)).not.toThrow();
});

describe('variables', () => {
  test('a compatible store gives its endpoint, its keys and only the CA of its Secret', () => {
    const chart = newChart();
    ObjectStore.s3Compatible({ ...MINIO, path: 'a/b', caSecretName: 'tls', caKey: 'root.pem' }).grantRead(
      newWeb(chart),
    );
    expect(variablesOf(chart)).toEqual({
      BUCKET_NAME: 'uploads',
      BUCKET_PATH: 'a/b',
      BUCKET_URL: 's3://uploads/a/b',
      AWS_ENDPOINT_URL: MINIO.endpoint,
      AWS_REGION: 'us-east-1',
      AWS_DEFAULT_REGION: 'us-east-1',
      AWS_ACCESS_KEY_ID: { name: 'minio-keys', key: 'access-key' },
      AWS_SECRET_ACCESS_KEY: { name: 'minio-keys', key: 'secret-key' },
      AWS_CA_BUNDLE: '/etc/bucket-ca/root.pem',
      AWS_REQUEST_CHECKSUM_CALCULATION: 'when_required',
      AWS_RESPONSE_CHECKSUM_VALIDATION: 'when_required',
    });
    const { spec } = podOf(chart);
    expect(spec.containers[0].volumeMounts).toMatchObject([{ mountPath: '/etc/bucket-ca' }]);
    expect(spec.volumes).toMatchObject([{ secret: { secretName: 'tls', items: [{ key: 'root.pem' }] } }]);
    expect(ofKind(chart, 'ServiceAccount')).toEqual([]);
  });

  test.each([
    ['grantRead', undefined],
    ['grantReadWrite', KMS_KEY],
  ] as const)('%s gives the KMS key %s', (grant, key) => {
    const chart = newChart();
    ObjectStore.s3({ bucket: 'uploads', kmsKeyArn: KMS_KEY })[grant](newWeb(chart));
    expect(variablesOf(chart).AWS_SSE_KMS_KEY_ID).toBe(key);
  });

  test('a variable of the program is kept', () => {
    const chart = newChart();
    const containers = [{ name: 'main', image, env: [{ name: 'AWS_REGION', value: 'us-west-2' }] }];
    ObjectStore.s3({ bucket: 'uploads', region: 'eu-central-1' }).grantRead(manifestWeb(chart, { containers }));
    expect(variablesOf(chart)).toMatchObject({ AWS_REGION: 'us-west-2', BUCKET_REGION: 'eu-central-1' });
  });

  test('a second store needs a prefix, and shares the variables of the SDKs', () => {
    const chart = newChart();
    const web = newWeb(chart);
    const options = { ...MINIO, caSecretName: 'tls' };
    const logs = ObjectStore.s3Compatible({ ...options, bucket: 'old-logs' });
    ObjectStore.s3Compatible(options).grantReadWrite(web);
    expect(() => logs.grantRead(web)).toThrow("fix: { variablePrefix: 'OLD_LOGS_' } in this grant");
    logs.grantRead(web, { variablePrefix: 'OLD_LOGS_' });
    expect(variablesOf(chart)).toMatchObject({ BUCKET_NAME: 'uploads', OLD_LOGS_BUCKET_NAME: 'old-logs' });
    expect(podOf(chart).spec.volumes).toHaveLength(1);
  });

  test('Amazon S3 beside a compatible store is refused, because its requests would go to that endpoint', () => {
    const web = newWeb(newChart());
    ObjectStore.s3({ bucket: 'reports' }).grantRead(web);
    expect(() => ObjectStore.s3Compatible(MINIO).grantRead(web, { variablePrefix: 'B_' })).toThrow(
      'also uses s3://reports, with another endpoint',
    );
  });

  test('a bundle has the CA of the store under its key', () => {
    const chart = newChart();
    const store = ObjectStore.s3Compatible({ ...MINIO, caSecretName: 'tls', caKey: 'root.pem' });
    store.grantRead(newWeb(chart), { caBundle: { variable: 'NODE_EXTRA_CA_CERTS' } });
    const { projected } = podOf(chart).spec.volumes.find((volume: any) => volume.projected);
    expect(projected.sources).toMatchObject([{ secret: { name: 'tls', items: [{ key: 'root.pem' }] } }]);
  });
});

describe('cloud identity', () => {
  const withRole = (roleArn = ROLE, bucket = 'uploads') => ObjectStore.s3({ bucket, roleArn });

  test('a workload without a ServiceAccount gets one with the role', () => {
    const chart = newChart();
    withRole().grantReadWrite(newWeb(chart));
    expect(podOf(chart).spec.serviceAccountName).toBe('web-bucket');
    expect(ofKind(chart, 'ServiceAccount')).toMatchObject([
      { metadata: { name: 'web-bucket', namespace: 'shop', annotations: { [ROLE_ANNOTATION]: ROLE } } },
    ]);
  });

  test('a ServiceAccount of the program gets the role, also if it is declared after the grant', () => {
    const chart = newChart();
    withRole().grantRead(manifestWeb(chart, { serviceAccountName: 'wiki' }));
    new ServiceAccount(chart, 'account', { metadata: { name: 'wiki' } });
    expect(ofKind(chart, 'ServiceAccount').map(({ metadata }) => metadata)).toMatchObject([
      { name: 'wiki', annotations: { [ROLE_ANNOTATION]: ROLE } },
    ]);
  });

  test('a ServiceAccount from elsewhere gets a warning with the annotation', () => {
    const chart = newChart();
    withRole().grantRead(manifestWeb(chart, { serviceAccountName: 'wiki' }));
    expect(warningsOf(() => chart.toJson())).toEqual([expect.stringContaining(`${ROLE_ANNOTATION}=${ROLE}`)]);
  });

  test('two roles for one workload are refused', () => {
    const chart = newChart();
    const web = newWeb(chart);
    withRole().grantRead(web);
    withRole(`${ROLE}-2`, 'logs').grantRead(web, { variablePrefix: 'LOGS_' });
    expect(() => chart.toJson()).toThrow(`has the identity ${ROLE}, but the store needs ${ROLE}-2`);
  });

  test('the pods get the label for the webhook of AKS', () => {
    const chart = newChart();
    const clientId = '00000000-0000-0000-0000-000000000000';
    ObjectStore.abfs({ account: 'shop', container: 'uploads', clientId }).grantRead(newWeb(chart));
    expect(podOf(chart).metadata.labels['azure.workload.identity/use']).toBe('true');
    expect(variablesOf(chart).AZURE_STORAGE_ACCOUNT_URL).toBe('https://shop.blob.core.windows.net');
  });
});

test('a namespace that denies egress gets one policy for the stores of an endpoint', () => {
  const chart = newChart();
  Platform.onPrem({ egress: {} }).applyTo(chart);
  const web = manifestWeb(chart, {});
  ObjectStore.s3Compatible(MINIO).grantRead(web);
  ObjectStore.s3Compatible({ ...MINIO, bucket: 'logs' }).grantRead(web, { variablePrefix: 'LOGS_' });
  const [{ spec }, ...others] = ofKind(chart, 'NetworkPolicy');
  expect(others).toEqual([]);
  expect(spec.podSelector).toEqual({ matchLabels: { app: 'web' } });
  expect(JSON.stringify(spec.egress[1])).toContain('"storage"');
});

describe("Connect's sinks", () => {
  function sink(props: Partial<KafkaConnectProps> = {}) {
    const chart = newChart();
    const kafka = KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1 });
    const resources = { memory: { limit: Size.gibibytes(1) } };
    const workers = new KafkaConnect(chart, 'connect', { kafka, replicas: 1, resources, ...props });
    return { chart, connector: workers.addConnector('archive', { className: 'com.example.S3Sink' }) };
  }

  test('the workers get the variables, and Java trusts the CA', () => {
    const { chart, connector } = sink();
    ObjectStore.s3Compatible({ ...MINIO, caSecretName: 'tls' }).grantReadWrite(connector);
    expect(variablesOf(chart)).toMatchObject({
      BUCKET_NAME: 'uploads',
      JDK_JAVA_OPTIONS: '-Djavax.net.ssl.trustStore=/etc/java-trust/cacerts',
    });
    expect(podOf(chart).spec.initContainers.map(({ name }: any) => name)).toContain('java-trust');
  });

  test('a role must be in the props of the workers, as the error says', () => {
    const store = ObjectStore.s3({ bucket: 'uploads', roleArn: ROLE });
    expect(() => store.grantReadWrite(sink().connector)).toThrow(
      `pods: { cloudIdentity: { annotations: { '${ROLE_ANNOTATION}': '${ROLE}' } } }`,
    );
    const { chart, connector } = sink({ pods: { cloudIdentity: { annotations: { [ROLE_ANNOTATION]: ROLE } } } });
    store.grantReadWrite(connector);
    const account = ofKind(chart, 'ServiceAccount').find(
      ({ metadata }) => metadata.name === podOf(chart).spec.serviceAccountName,
    );
    expect(account.metadata.annotations).toEqual({ [ROLE_ANNOTATION]: ROLE });
  });
});

describe("a container's own endpoint", () => {
  function grantWith(name: string, value: string, options = {}) {
    const web = newWeb(newChart(), { containers: [{ image, envVariables: { [name]: EnvValue.fromValue(value) } }] });
    return () => ObjectStore.s3Compatible(MINIO).grantReadWrite(web, options);
  }

  test.each(['AWS_ENDPOINT_URL', 'AWS_ENDPOINT_URL_S3'])('in %s needs a risk if it names another store', (name) => {
    const risk = Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, 'it is a caching proxy').limitedTo(`variable ${name}`);
    expect(grantWith(name, 'http://old:9000')).toThrow(`its own ${name}, which sends the store's data to http://old`);
    expect(grantWith(name, 'http://old:9000', { acceptedRisks: [risk] })).not.toThrow();
  });

  test('may name the store, a proxy in the pod, or the other services', () => {
    expect(grantWith('AWS_ENDPOINT_URL', `${MINIO.endpoint}/`)).not.toThrow();
    expect(grantWith('AWS_ENDPOINT_URL', 'http://localhost:9000')).not.toThrow();
    expect(grantWith('AWS_ENDPOINT_URL', 'https://sqs.example.com', { endpointOnlyForS3: true })).not.toThrow();
  });
});
