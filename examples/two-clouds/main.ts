import { join } from 'path';
import { App, Chart, Duration, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import {
  CloudNativePg,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaConnect,
  KafkaExternalAccess,
  KafkaMirrorSource,
  KafkaVersion,
  Metrics,
  ObjectStore,
  Platform,
  PodSecurity,
  PostgresCluster,
  PostgresPrimary,
  PostgresSite,
  PostgresSites,
  PostgresVersion,
} from 'cdk8s-data';

const sites = new PostgresSites({
  // A move is two commits: PostgresPrimary.demoted(), then PostgresPrimary.promoted('azure', '<token>'). A failover is PostgresPrimary.failover('azure').
  primary: PostgresPrimary.at('aws'),
  // Each site writes to a store in its own cloud. The other site reads it with remoteAccess.
  sites: [
    {
      name: 'aws',
      store: ObjectStore.s3({
        bucket: 'shop-backups',
        region: 'eu-central-1',
        roleArn: 'arn:aws:iam::111122223333:role/shop-db',
      }),
      remoteAccess: ObjectStore.s3Compatible({
        bucket: 'shop-backups',
        region: 'eu-central-1',
        endpoint: 'https://s3.eu-central-1.amazonaws.com',
        secretName: 'aws-reader',
      }),
    },
    {
      name: 'azure',
      store: ObjectStore.abfs({
        account: 'shopbackups',
        container: 'backups',
        clientId: '11111111-1111-1111-1111-111111111111',
      }),
      remoteAccess: ObjectStore.abfs({
        account: 'shopbackups',
        container: 'backups',
        clientId: '22222222-2222-2222-2222-222222222222',
      }),
    },
  ],
});

/** An app is one Kubernetes cluster, with its own folder of manifests. */
function chartOf(name: string, platform: Platform): Chart {
  const app = new App({ outdir: join(process.env.CDK8S_OUTDIR ?? 'dist', name) });
  platform.applyTo(app);
  return new Chart(app, 'shop', { namespace: 'shop' });
}

/** The database, its users and their grants, for both sites. */
function declareShop(chart: Chart, site: PostgresSite): void {
  const db = new PostgresCluster(chart, 'db', {
    site,
    version: PostgresVersion.V17,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(20)),
    resources: { cpu: { request: Cpu.millis(500) }, memory: { limit: Size.gibibytes(2) } },
    guarantees: { survives: Failure.ZONE, recoveryPoint: Duration.minutes(2) },
    operator: CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] }),
    metrics: Metrics.ofSystem(),
  });

  // The application runs where it can write.
  const shop = new Deployment(chart, 'shop', {
    metadata: { name: 'shop' },
    replicas: site.isPrimary ? 2 : 0,
    containers: [
      { name: 'shop', image: 'registry.example.com/shop:1.0', imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT },
    ],
  });
  db.addDatabase('orders').grantReadWrite(shop);

  PodSecurity.restrict(shop);
}

const aws = chartOf(
  'aws',
  Platform.eks({
    region: 'eu-central-1',
    zones: ['eu-central-1a', 'eu-central-1b', 'eu-central-1c'],
    kubernetesVersion: '1.34',
    storageClass: 'gp3',
  }),
);
const azure = chartOf(
  'azure',
  Platform.aks({ region: 'westeurope', zones: ['1', '2', '3'], kubernetesVersion: '1.34' }),
);
declareShop(aws, sites.site('aws'));
declareShop(azure, sites.site('azure'));

// Workers on Azure copy the events of AWS, and the position of the group that reads them.
const kafka = {
  version: KafkaVersion.V4_3_1,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(100)),
  guarantees: { survives: Failure.ZONE },
};
const events = new KafkaCluster(aws, 'events', {
  ...kafka,
  externalAccess: KafkaExternalAccess.loadBalancer({
    bootstrapHost: 'kafka.aws.example.com',
    brokerHost: 'broker-{ordinal}.kafka.aws.example.com',
    allowedSourceRanges: ['10.20.0.0/16'],
  }),
});
events.addTopic('orders', { partitions: 12 });
const connect = new KafkaConnect(azure, 'connect', {
  kafka: new KafkaCluster(azure, 'events', kafka),
  replicas: 2,
  metrics: Metrics.ofSystem(),
});
connect.addMirror('from-aws', {
  source: KafkaMirrorSource.otherSite(events, { user: events.addUser('mirror'), secretName: 'aws-kafka' }),
  topics: ['orders'],
  groups: ['billing'],
});

for (const chart of [aws, azure]) App.of(chart).synth();
