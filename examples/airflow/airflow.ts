import { Chart, Duration, Size } from 'cdk8s';
import { ContainerProps, Cpu, Deployment, EnvValue, ImagePullPolicy, Job, Probe, Volume } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import {
  DataStorage,
  Failure,
  GeneratedSecret,
  IClusterOperator,
  ObjectStore,
  PodSecurity,
  PostgresCluster,
  PostgresPoolMode,
  PostgresVersion,
  RandomValue,
} from 'cdk8s-data';

export interface AirflowProps {
  readonly version: string;
  readonly operator: IClusterOperator;
  readonly backups: ObjectStore;
  /** After a lost Kubernetes cluster, the former store of the backups. */
  readonly restoreFrom?: ObjectStore;
}

export class Airflow extends Chart {
  constructor(scope: Construct, id: string, { version, operator, backups, restoreFrom }: AirflowProps) {
    super(scope, id, { namespace: 'airflow' });

    const db = new PostgresCluster(this, 'db', {
      version: PostgresVersion.V17,
      replicas: 3,
      storage: DataStorage.persistent(Size.gibibytes(2)),
      resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(512) } },
      guarantees: { survives: Failure.ZONE, recoveryPoint: Duration.minutes(2) },
      operator,
      pooler: { replicas: 2, mode: PostgresPoolMode.TRANSACTION },
      backup: { store: backups },
      restore: restoreFrom && { store: restoreFrom, clusterName: 'db' },
    });
    const database = db.addDatabase('airflow');

    // Airflow encrypts its variables and connections with the Fernet key. The other two sign tokens and cookies.
    const { secret } = new GeneratedSecret(this, 'airflow-keys', {
      keys: {
        'fernet-key': RandomValue.base64Url(32),
        'jwt-secret': RandomValue.hex(64),
        'api-secret-key': RandomValue.hex(32),
      },
      encrypts: [database],
    });

    const scratch = Volume.fromEmptyDir(this, 'scratch', 'scratch');
    const container = (name: string, ...args: string[]): ContainerProps => ({
      name,
      image: `docker.io/apache/airflow:${version}`,
      imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
      args,
      envVariables: {
        AIRFLOW_HOME: EnvValue.fromValue('/tmp/airflow'),
        AIRFLOW__CORE__FERNET_KEY: secret.envValue('fernet-key'),
        AIRFLOW__API_AUTH__JWT_SECRET: secret.envValue('jwt-secret'),
        AIRFLOW__API__SECRET_KEY: secret.envValue('api-secret-key'),
      },
      resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.gibibytes(1) } },
      securityContext: { user: 50000 },
      volumeMounts: [{ path: '/tmp', volume: scratch }],
    });
    const url = 'AIRFLOW__DATABASE__SQL_ALCHEMY_CONN';

    // The migration connects to the primary, because it holds a lock for its session.
    const migrate = new Job(this, 'migrate', {
      metadata: { name: `migrate-${version.replaceAll('.', '-')}` },
      containers: [container('migrate', 'db', 'migrate')],
    });
    database.grantReadWrite(migrate, { url });

    // The servers connect to the pooler, and can't alter tables.
    const api = new Deployment(this, 'api', {
      metadata: { name: 'api' },
      replicas: 2,
      initContainers: [container('wait', 'db', 'check-migrations', '--migration-wait-timeout=600')],
      containers: [
        {
          ...container('api', 'api-server'),
          portNumber: 8080,
          startup: Probe.fromHttpGet('/api/v2/version', { periodSeconds: Duration.seconds(3), failureThreshold: 100 }),
        },
      ],
    });
    api.exposeViaService({ name: 'api' });
    database.grantReadWriteData(api, { url, containers: ['wait', 'api'] });

    PodSecurity.restrict(migrate, api);
  }
}
