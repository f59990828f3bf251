import { readObjectsUsage } from '../../../../src/cli/cost/read/usage';
import { KubeObject } from '../../../../src/core/manifests/kube-object';
import { Fields } from '../../../../src/core/manifests/value';
import { deployment, resource, statefulSet } from '../../model/manifests';
import { claim, inEmptyFolder, itemOf, jsonOf, postgres, requests, template, web } from '../command';

inEmptyFolder();

/** `month 3 6 30`: the period, cores, GiB of memory and GiB of volumes. */
function sizesOf(...objects: KubeObject[]): string {
  const {
    period,
    quantities: { cores, memory, volumes },
  } = itemOf(objects);
  return [period, cores, memory, volumes].map((value) => value ?? '-').join(' ');
}

const ONE = requests(1, '2Gi');
const container = (cpu: number, more: Fields = {}) => ({
  name: `c${cpu}`,
  resources: requests(cpu, `${cpu}Gi`),
  ...more,
});
const sidecar = (cpu: number) => container(cpu, { restartPolicy: 'Always' });
const pod = (spec: Fields) => resource('v1/Pod', 'web', spec);

test.each<[string, Fields, string]>([
  [
    'containers and sidecars add up',
    { containers: [container(1), container(2)], initContainers: [sidecar(4)] },
    '7 7 -',
  ],
  ['a larger init container decides', { containers: [container(1)], initContainers: [container(3)] }, '3 3 -'],
  [
    'it runs beside the sidecars before it',
    { containers: [container(1)], initContainers: [sidecar(2), container(8), sidecar(4)] },
    '10 10 -',
  ],
  [
    'a limit is the default of the request',
    { containers: [{ resources: { requests: { cpu: '250m' }, limits: { cpu: 4, memory: '512Mi' } } }] },
    '0.25 0.5 -',
  ],
  [
    'the resources of the pod replace those of its containers',
    { containers: [container(1)], resources: requests(2, '3Gi') },
    '2 3 -',
  ],
  [
    'an ephemeral claim is a volume',
    { containers: [container(1)], volumes: [{ ephemeral: { volumeClaimTemplate: { spec: claim('5Gi') } } }] },
    '1 1 5',
  ],
  ['values that are no quantities are missing', { containers: [{ resources: requests('1.2.3', -5) }] }, '- - -'],
])('%s', (_, spec, sizes) => expect(sizesOf(pod(spec))).toBe(`month ${sizes}`));

test('a container without a request is named', () => {
  expect(itemOf([pod({ containers: [container(1), { name: 'logs' }] })]).notCounted).toMatchObject([
    { kind: 'cores', detail: 'logs' },
    { kind: 'memory', detail: 'logs' },
  ]);
});

describe('custom resources of data systems', () => {
  const of = (type: string, spec: Fields, metadata: Fields = {}) => resource(type, 'db', spec, metadata);
  const PLUGIN = { name: 'barman-cloud.cloudnative-pg.io', parameters: { barmanObjectName: 'db' } };
  const STORE = of('barmancloud.cnpg.io/v1/ObjectStore', { instanceSidecarConfiguration: { resources: ONE } });
  const TEN = claim('10Gi');

  test.each<[string, KubeObject[], string]>([
    [
      'CloudNativePG with volumes for the log and a tablespace',
      [postgres({ walStorage: { pvcTemplate: TEN }, tablespaces: [{ name: 'a', storage: { size: '1Gi' } }] })],
      '6 24 333',
    ],
    ['CloudNativePG with the sidecar for backups', [postgres({ plugins: [PLUGIN] }), STORE], '9 30 300'],
    [
      'a replica of CloudNativePG',
      [postgres({ replica: { source: 'east' }, externalClusters: [{ name: 'east', plugin: PLUGIN }] }), STORE],
      '9 30 300',
    ],
    [
      'a pooler for readers',
      [
        postgres(),
        of('postgresql.cnpg.io/v1/Pooler', {
          cluster: { name: 'db' },
          type: 'ro',
          instances: 2,
          template: template(ONE),
        }),
      ],
      '8 28 300',
    ],
    [
      'Strimzi with two disks and Cruise Control',
      [
        of('kafka.strimzi.io/v1/Kafka', { kafka: {}, cruiseControl: { resources: ONE } }),
        of(
          'kafka.strimzi.io/v1/KafkaNodePool',
          {
            replicas: 3,
            resources: ONE,
            storage: { type: 'jbod', volumes: [{ size: '10Gi' }, { size: '1Gi' }] },
          },
          { labels: { 'strimzi.io/cluster': 'db' } },
        ),
      ],
      '4 8 33',
    ],
    [
      'Confluent',
      [
        of('platform.confluent.io/v1beta1/Kafka', {
          replicas: 3,
          dataVolumeCapacity: '10Gi',
          podTemplate: { resources: ONE },
        }),
      ],
      '3 6 30',
    ],
    [
      'K8ssandra with Medusa and Reaper',
      [
        of('k8ssandra.io/v1alpha1/K8ssandraCluster', {
          cassandra: {
            resources: ONE,
            storageConfig: { cassandraDataVolumeClaimSpec: TEN },
            datacenters: [{ size: 3 }],
          },
          medusa: { containerResources: ONE },
          reaper: { resources: ONE },
        }),
      ],
      '7 14 30',
    ],
    [
      'Scylla',
      [
        of('scylla.scylladb.com/v1/ScyllaCluster', {
          datacenter: { racks: [{ members: 3, resources: ONE, storage: { capacity: '10Gi' } }] },
        }),
      ],
      '3 6 30',
    ],
    [
      'Zalando',
      [
        of('acid.zalan.do/v1/postgresql', {
          numberOfInstances: 3,
          resources: ONE,
          volume: { size: '10Gi' },
          connectionPooler: { resources: ONE },
        }),
      ],
      '5 10 30',
    ],
    [
      'Crunchy',
      [
        of('postgres-operator.crunchydata.com/v1/PostgresCluster', {
          instances: [{ replicas: 3, resources: ONE, dataVolumeClaimSpec: TEN, walVolumeClaimSpec: TEN }],
        }),
      ],
      '3 6 60',
    ],
    [
      'Percona',
      [
        of('pxc.percona.com/v1/PerconaXtraDBCluster', {
          pxc: { resources: ONE, volumeSpec: { persistentVolumeClaim: TEN } },
          haproxy: { enabled: true, resources: ONE },
        }),
      ],
      '6 12 30',
    ],
    [
      'MariaDB',
      [of('k8s.mariadb.com/v1alpha1/MariaDB', { replicas: 3, resources: ONE, storage: { size: '10Gi' } })],
      '3 6 30',
    ],
    [
      'MySQL',
      [
        of('mysql.oracle.com/v2/InnoDBCluster', {
          instances: 3,
          podSpec: template(ONE).spec,
          datadirVolumeClaimTemplate: TEN,
        }),
      ],
      '3 6 30',
    ],
    [
      'MongoDB',
      [
        of('mongodbcommunity.mongodb.com/v1/MongoDBCommunity', {
          members: 3,
          statefulSet: {
            spec: { template: template(ONE), volumeClaimTemplates: [{ metadata: { name: 'data-volume' }, spec: TEN }] },
          },
        }),
      ],
      '3 6 30',
    ],
    [
      'Opstree',
      [
        of('redis.redis.opstreelabs.in/v1beta2/RedisCluster', {
          kubernetesConfig: { resources: ONE },
          storage: { volumeClaimTemplate: { spec: TEN } },
        }),
      ],
      '6 12 60',
    ],
    [
      'Spotahome',
      [
        of('databases.spotahome.com/v1/RedisFailover', {
          redis: { resources: ONE, storage: { persistentVolumeClaim: { spec: TEN } } },
          sentinel: { resources: ONE },
        }),
      ],
      '6 12 30',
    ],
    [
      'Valkey',
      [
        of('valkey.io/v1alpha1/ValkeyCluster', {
          shards: 3,
          replicas: 1,
          resources: ONE,
          exporter: { resources: ONE },
          persistence: { size: '10Gi' },
        }),
      ],
      '12 24 60',
    ],
    [
      'ECK',
      [
        of('elasticsearch.k8s.elastic.co/v1/Elasticsearch', {
          nodeSets: [{ count: 3, podTemplate: template(ONE), volumeClaimTemplates: [{ spec: TEN }] }],
        }),
      ],
      '3 6 30',
    ],
    [
      'OpenSearch',
      [of('opensearch.org/v1/OpenSearchCluster', { nodePools: [{ replicas: 3, resources: ONE, diskSize: '10Gi' }] })],
      '3 6 30',
    ],
    [
      'Altinity',
      [
        of('clickhouse.altinity.com/v1/ClickHouseInstallation', {
          configuration: { clusters: [{ layout: { shardsCount: 2, replicasCount: 2 } }] },
          defaults: { templates: { podTemplate: 'pod', dataVolumeClaimTemplate: 'data' } },
          templates: {
            podTemplates: [{ name: 'pod', ...template(ONE) }],
            volumeClaimTemplates: [
              { name: 'data', spec: TEN },
              { name: 'unused', spec: TEN },
            ],
          },
        }),
      ],
      '4 8 40',
    ],
    [
      'RabbitMQ',
      [of('rabbitmq.com/v1beta1/RabbitmqCluster', { replicas: 3, resources: ONE, persistence: { storage: '10Gi' } })],
      '3 6 30',
    ],
    [
      'ZooKeeper',
      [of('zookeeper.pravega.io/v1beta1/ZookeeperCluster', { pod: { resources: ONE }, persistence: { spec: TEN } })],
      '3 6 30',
    ],
    [
      'etcd',
      [of('operator.etcd.io/v1alpha1/EtcdCluster', { size: 3, storageSpec: { volumeSizeRequest: '10Gi' } })],
      '- - 30',
    ],
  ])('%s', (_, objects, sizes) => expect(sizesOf(...objects)).toBe(`month ${sizes}`));

  test('the sidecar of a store that the input lacks is not counted', () => {
    expect(itemOf([postgres({ plugins: [PLUGIN] })]).notCounted[0]).toMatchObject({
      kind: 'cores',
      detail: 'plugin-barman-cloud',
    });
  });
});

describe('streams and jobs', () => {
  const of = (type: string, spec: Fields) => resource(type, 'work', spec);
  const JOB = { parallelism: 4, completions: 3, template: template(ONE) };
  const SPARK = {
    type: 'Scala',
    driver: { cores: 1, memory: '640m' },
    executor: { cores: 4, coreRequest: '2', instances: 3, memory: '10g' },
  };
  const FLINK = {
    flinkConfiguration: { 'taskmanager.numberOfTaskSlots': '2' },
    job: { parallelism: 5 },
    jobManager: { resource: { cpu: 1, memory: '2048m' } },
    taskManager: { resource: { cpu: 2, memory: '4Gi' } },
  };
  const submit = [
    'spark-submit',
    '--master',
    'k8s://https://kubernetes',
    '--conf',
    'spark.executor.instances=5',
    '--conf',
    'spark.executor.memory=10g',
    'report.py',
  ];

  test.each<[string, KubeObject[], string]>([
    ['a Job runs no more pods than it has completions', [of('batch/v1/Job', JOB)], 'hour 3 6 -'],
    ['a CronJob', [of('batch/v1/CronJob', { jobTemplate: { spec: JOB } })], 'hour 3 6 -'],
    [
      'a JobSet',
      [of('jobset.x-k8s.io/v1alpha2/JobSet', { replicatedJobs: [{ replicas: 2, template: { spec: JOB } }] })],
      'hour 6 12 -',
    ],
    [
      'a TFJob',
      [
        of('kubeflow.org/v1/TFJob', {
          tfReplicaSpecs: { Chief: { template: template(ONE) }, Worker: { replicas: 4, template: template(ONE) } },
        }),
      ],
      'hour 5 10 -',
    ],
    [
      'a TrainJob',
      [
        of('trainer.kubeflow.org/v1alpha1/TrainJob', { runtimeRef: { name: 'work' }, trainer: { numNodes: 5 } }),
        of('trainer.kubeflow.org/v1alpha1/ClusterTrainingRuntime', {
          template: { spec: { replicatedJobs: [{ name: 'node', template: { spec: JOB } }] } },
        }),
      ],
      'hour 5 10 -',
    ],
    ['Spark adds its overhead', [of('sparkoperator.k8s.io/v1beta2/SparkApplication', SPARK)], 'hour 7 34 -'],
    [
      'a Spark stream runs all month',
      [of('sparkoperator.k8s.io/v1beta2/SparkApplication', { ...SPARK, restartPolicy: { type: 'Always' } })],
      'month 7 34 -',
    ],
    [
      'a driver in a Job starts executors',
      [of('batch/v1/Job', { template: { spec: { containers: [{ args: submit, resources: ONE }] } } })],
      'hour 6 72 -',
    ],
    ['Flink has a worker for each two tasks', [of('flink.apache.org/v1beta1/FlinkDeployment', FLINK)], 'month 7 14 -'],
    [
      'Kafka Connect of Strimzi',
      [of('kafka.strimzi.io/v1/KafkaConnect', { replicas: 2, resources: ONE })],
      'month 2 4 -',
    ],
  ])('%s', (_, objects, sizes) => expect(sizesOf(...objects)).toBe(sizes));

  test('an autoscaled workload counts with its minimum, and more pods are not counted', () => {
    const autoscaler = of('autoscaling/v2/HorizontalPodAutoscaler', {
      minReplicas: 4,
      maxReplicas: 9,
      scaleTargetRef: { kind: 'Deployment', name: 'web' },
    });
    expect(itemOf([web(), autoscaler])).toMatchObject({
      quantities: { cores: 2 },
      notCounted: [{ what: 'pods that an autoscaler adds' }],
    });
  });
});

describe('which objects belong together', () => {
  const labels = (name: string) => ({ 'app.kubernetes.io/instance': 'shop', 'app.kubernetes.io/name': name });
  const db = (name: string) => ({
    ...statefulSet('db', 'postgres:17', { container: { resources: ONE }, claim: claim('10Gi') }),
    metadata: { name: 'db', labels: labels(name) },
  });
  const mounts = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'files' } }] };
  const FILES = resource('v1/PersistentVolumeClaim', 'files', claim('7Gi'));

  test('an exporter belongs to its system, but not an application of a chart that gives all its parts one name', () => {
    expect(sizesOf(db('postgresql'), web(2, {}, { labels: labels('postgresql') }))).toBe('month 2 4 10');
    expect(
      jsonOf([db('harbor'), web(2, {}, { labels: labels('harbor') })]).items.map(({ name }: Fields) => name),
    ).toEqual(['db', 'shop']);
  });

  test('a CronJob for backups is priced by the hour, and its system is asked for their size', () => {
    const { items } = jsonOf([
      db('postgresql'),
      resource(
        'batch/v1/CronJob',
        'db-backup',
        { jobTemplate: { spec: { template: template(ONE) } } },
        { labels: labels('postgresql') },
      ),
    ]);
    expect(items).toMatchObject([
      { period: 'month', notCounted: [{ kind: 'backups' }, { kind: 'traffic' }] },
      { period: 'hour' },
    ]);
  });

  test('a claim counts once, however many pods mount it', () => {
    const { items } = jsonOf([deployment('db', 'postgres:17', { volume: mounts.volumes[0] }), web(3, mounts), FILES]);
    expect(items.map(({ quantities }: Fields) => quantities.volumes)).toEqual([7, null]);
  });

  test('the claim of a job costs money all month, and is named if the input lacks it', () => {
    const job = resource('batch/v1/Job', 'train', { template: template(ONE, mounts) });
    expect(jsonOf([job, FILES]).items).toMatchObject([
      { period: 'hour', quantities: { volumes: null } },
      { period: 'month', quantities: { volumes: 7 } },
    ]);
    expect(jsonOf([job]).unknown).toMatchObject([{ name: 'PersistentVolumeClaim/files' }]);
    expect(itemOf([web(1, mounts)]).notCounted).toMatchObject([{ what: 'PVCs that the input lacks' }]);
  });

  test('an export from a cluster counts each pod and claim once', () => {
    const made = (type: string, spec: Fields, kind?: string) =>
      resource(type, 'db-1', spec, { uid: '1', ownerReferences: kind ? [{ kind, name: 'db' }] : [] });
    const job = made('batch/v1/Job', { template: template(ONE) }, 'Cluster');
    expect(
      sizesOf(
        postgres(),
        job,
        made('v1/Pod', template(ONE).spec, 'StrimziPodSet'),
        made('v1/PersistentVolumeClaim', claim('100Gi')),
      ),
    ).toBe('month 6 24 300');
  });
});

test('values of the wrong type in any field are read as missing', () => {
  const job = { template: template(ONE) };
  const samples = [
    web(),
    postgres({ plugins: [{ name: 'a' }] }),
    resource('batch/v1/CronJob', 'a', { jobTemplate: { spec: job } }),
    resource('sparkoperator.k8s.io/v1beta2/SparkApplication', 'a', {
      sparkConf: {},
      driver: { cores: 1, gpu: { name: 'a' } },
      executor: job,
      dynamicAllocation: { enabled: true },
    }),
    resource('flink.apache.org/v1beta1/FlinkDeployment', 'a', {
      job: { parallelism: 2 },
      taskManager: { resource: { memory: '1g' } },
    }),
    resource('trainer.kubeflow.org/v1alpha1/TrainJob', 'a', {
      runtimeRef: { kind: 'a' },
      trainer: { resourcesPerNode: ONE },
    }),
  ];
  const damaged = (value: any): unknown[] => [
    null,
    'x',
    -1,
    [null],
    {},
    ...(typeof value !== 'object'
      ? []
      : Object.keys(value).flatMap((key) =>
          damaged(value[key]).map((part) =>
            Object.assign(Array.isArray(value) ? [...value] : { ...value }, { [key]: part }),
          ),
        )),
  ];
  for (const object of samples.flatMap((sample) => damaged(sample.spec).map((spec) => ({ ...sample, spec })))) {
    const numbers = readObjectsUsage([object])
      .items.flatMap(({ pods }) => pods)
      .flatMap(({ replicas, cores = 0, memory = 0, volumes }) => [
        replicas,
        cores,
        memory,
        ...volumes.map(({ sizeGib }) => sizeGib),
      ]);
    expect(numbers.filter((number) => !(number >= 0 && number < Infinity))).toEqual([]);
  }
});
