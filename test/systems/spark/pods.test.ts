import { Size } from 'cdk8s';
import { Cpu } from 'cdk8s-plus-27';
import { driverOf, EKS, find, gibibytes, manifestsOf, python, report, shop } from './declare';
import { Platform, SparkApplication, SparkPythonOptions, SparkVersion } from '../../../src';

const withOptions = (options: Partial<SparkPythonOptions>) => report({ application: python(options) });
const JAR = {
  version: SparkVersion.V4_3_0,
  image: 'registry.example.com/report:1',
  jar: 'local:///app/report.jar',
  entryClass: 'shop.Report',
};

test('the driver may only manage pods, and executors get no token', () => {
  const job = report();
  expect(
    manifestsOf(job)
      .filter(({ kind }) => kind.endsWith('Role'))
      .map(({ rules }) => rules),
  ).toEqual([
    [{ apiGroups: [''], resources: ['pods'], verbs: ['create', 'delete', 'deletecollection', 'get', 'list', 'watch'] }],
  ]);
  const { spec } = driverOf(job).executor;
  expect(spec).toMatchObject({ automountServiceAccountToken: false, serviceAccountName: 'report-executor' });
  expect(JSON.stringify(spec.volumes)).not.toContain('serviceAccountToken');
});

test('a driver that keeps ended executors may label them, and deletes none at its start', () => {
  const job = withOptions({ config: { 'spark.kubernetes.executor.deleteOnTermination': 'false' } });
  expect(find(job, 'Role').rules[0].verbs).toContain('patch');
  expect(driverOf(job).command[2]).not.toContain('DELETE');
});

test('the network policy of the executors selects the pods that the driver creates', () => {
  const job = report();
  expect(driverOf(job).executor.metadata.labels).toMatchObject(
    find(job, 'NetworkPolicy', 'report-r3-executor').spec.podSelector.matchLabels,
  );
});

test('the class, the jar and the arguments follow the settings', () => {
  const { command } = driverOf(report({ application: SparkApplication.jar({ ...JAR, arguments: ['--master', 'a'] }) }));
  expect(command.slice(-4)).toEqual(['--class=shop.Report', 'local:///app/report.jar', '--master', 'a']);
});

test('with spot, the executors select spot nodes and the driver avoids them', () => {
  const job = report({ application: python({ spot: true }) }, shop(Platform.gke({ region: 'europe-west1' })));
  const { pod, executor } = driverOf(job);
  expect(executor.spec).toMatchObject({
    nodeSelector: { 'cloud.google.com/gke-spot': 'true' },
    tolerations: [{ key: 'cloud.google.com/gke-spot' }],
  });
  expect([pod.spec.nodeSelector, pod.spec.tolerations]).toEqual([undefined, undefined]);
  expect(pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms).toEqual([
    {
      matchExpressions: [
        { key: 'cloud.google.com/gke-spot', operator: 'NotIn', values: ['true'] },
        { key: 'karpenter.sh/capacity-type', operator: 'NotIn', values: ['spot'] },
      ],
    },
  ]);
});

test('executorPods are added to the executors only', () => {
  const { pod, executor } = driverOf(
    report({
      pods: { nodeSelector: { pool: 'small', team: 'a' } },
      application: python({ executorPods: { nodeSelector: { pool: 'large' } } }),
    }),
  );
  expect([pod.spec.nodeSelector, executor.spec.nodeSelector]).toEqual([
    { pool: 'small', team: 'a' },
    { pool: 'large', team: 'a' },
  ]);
});

test('a local disk is a volume that is deleted with its executor, under a name that Spark uses for shuffle data', () => {
  expect(driverOf(withOptions({ localDisk: { size: Size.gibibytes(100) } })).executor.spec.volumes).toContainEqual({
    name: 'spark-local-dir-0',
    ephemeral: {
      volumeClaimTemplate: {
        spec: {
          accessModes: ['ReadWriteOnce'],
          resources: { requests: { storage: '100Gi' } },
          storageClassName: 'gp3',
          volumeMode: 'Filesystem',
        },
      },
    },
  });
});

test('maxExecutors enables dynamic allocation with shuffle tracking', () => {
  const { settings } = driverOf(report({ executors: 0, maxExecutors: 5 }));
  expect(settings).toMatchObject({
    'spark.dynamicAllocation.enabled': 'true',
    'spark.dynamicAllocation.minExecutors': '0',
    'spark.dynamicAllocation.maxExecutors': '5',
    'spark.dynamicAllocation.shuffleTracking.enabled': 'true',
  });
  expect(settings['spark.executor.instances']).toBeUndefined();
});

test('a CPU request does not change the number of tasks', () => {
  const executorResources = { cpu: { request: Cpu.millis(3500), limit: Cpu.units(4) } };
  expect(driverOf(withOptions({ coresPerExecutor: 4, executorResources })).settings).toMatchObject({
    'spark.executor.cores': '4',
    'spark.kubernetes.executor.request.cores': '3500m',
    'spark.kubernetes.executor.limit.cores': '4000m',
  });
});

test.each<[string, SparkApplication, string[]]>([
  ['a jar', SparkApplication.jar(JAR), ['3712m', '384m']],
  ['a large jar', SparkApplication.jar({ ...JAR, executorResources: gibibytes(11) }), ['10240m', '1024m']],
  ['Python', python(), ['2925m', '1171m']],
  [
    'Python with memory off the heap',
    python({ memory: { offHeap: Size.gibibytes(1), overheadFactor: 0.5 } }),
    ['2048m', '1024m', '1024m'],
  ],
])('heap, overhead and off-heap memory of %s add up to the memory of the pod', (_, application, parts) => {
  const { settings } = driverOf(report({ application }));
  expect(
    ['executor.memory', 'executor.memoryOverhead', 'memory.offHeap.size'].flatMap(
      (key) => settings[`spark.${key}`] ?? [],
    ),
  ).toEqual(parts);
});

test('an executor that is larger than all declared nodes is an error', () => {
  const chart = shop(Platform.eks({ ...EKS, nodeSizes: [{ cores: 7.5, memory: Size.gibibytes(28) }] }));
  expect(() => manifestsOf(report({ application: python({ executorResources: gibibytes(32) }) }, chart))).toThrow(
    'each executor pod requests 1 core and 32 GiB, so it stays pending: the nodes have 7.5 cores and 28 GiB [placement/node-size]',
  );
});

test('a default can be changed in config, and a secret can refer to a variable', () => {
  const config = { 'spark.network.crypto.enabled': 'false', 'spark.hadoop.fs.s3a.secret.key': '${env.KEY}' };
  expect(driverOf(withOptions({ config })).settings).toMatchObject(config);
});

test('Spark 3.5 gets no settings that it lacks, and is marked as untested', () => {
  const { _plan: plan } = withOptions({ version: SparkVersion.of('3.5.8') });
  expect(plan.unproven).toBe('spark 3.5');
  expect(
    Object.keys(plan.components[1].settings!).filter((key) => /cipher|terminationGrace|callSystemExit/.test(key)),
  ).toEqual([]);
});

test.each<[string, Partial<SparkPythonOptions>, string]>([
  [
    'a master URL',
    { config: { 'spark.master': 'spark://other:7077' } },
    "config['spark.master']: the driver runs in a pod",
  ],
  [
    'dynamic allocation without shuffle tracking',
    { config: { 'spark.dynamicAllocation.shuffleTracking.enabled': 'false' } },
    'dynamic allocation needs shuffle tracking',
  ],
  [
    'dynamic allocation in config',
    { config: { 'spark.dynamicAllocation.enabled': 'true' } },
    'fix: write executors and maxExecutors',
  ],
  [
    'memory in config',
    { config: { 'spark.executor.memory': '8g' } },
    'fix: write driverResources or executorResources',
  ],
  [
    'a setting of the driver pod, which client mode ignores',
    { config: { 'spark.kubernetes.driver.label.team': 'a' } },
    'fix: write pods or executorPods',
  ],
  [
    'a secret in config',
    { config: { 'spark.hadoop.fs.s3a.secret.key': 'hunter2' } },
    'its value would be in the manifests',
  ],
  [
    'a secret in a variable of the executors',
    { config: { 'spark.executorEnv.AWS_SECRET_ACCESS_KEY': 'hunter2' } },
    'fix: write pods.environment, pods.secretVariables',
  ],
  [
    'a token in config',
    { config: { 'spark.hadoop.fs.azure.sas.fixed.token': 'hunter2' } },
    'its value would be in the manifests',
  ],
  [
    'packages that are downloaded',
    { config: { 'spark.jars.packages': 'org.apache.hadoop:hadoop-aws:3.5.0' } },
    'fix: add the jars to /opt/spark/jars',
  ],
  [
    'a heap in the options of the JVM',
    { config: { 'spark.executor.extraJavaOptions': '-ea -Xmx8g' } },
    'Spark rejects -Xmx',
  ],
  [
    'an official image of another version',
    { image: 'apache/spark:3.5.1' },
    'got 4.3.0 with the image apache/spark:3.5.1',
  ],
  ['a setting without the prefix', { config: { 'fs.s3a.endpoint': 'x' } }, 'spark.hadoop.<key> for Hadoop'],
  [
    'too little memory',
    { driverResources: { memory: { limit: Size.mebibytes(800) } } },
    'driverResources.memory: got 800 MiB, expected at least 896 MiB',
  ],
  ['no overhead', { memory: { overheadFactor: 0 } }, 'memory.overheadFactor: got 0'],
  [
    'two kinds of local disk',
    { localDisk: { size: Size.gibibytes(9) }, executorResources: { ephemeralStorage: { limit: Size.gibibytes(9) } } },
    'it has no effect with localDisk',
  ],
  ['a program that is downloaded', { file: 's3a://bucket/report.py' }, 'fix: copy it into the image'],
  ['a program that the volume /tmp hides', { file: 'local:///tmp/report.py' }, 'outside of /tmp'],
  [
    'a variable of the start script',
    { executorPods: { environment: { POD_NAME: 'x' } } },
    'sets the variable POD_NAME',
  ],
])('%s is refused', (_, options, says) => {
  expect(() => withOptions(options)).toThrow(says);
});

test.each([
  ['eks.amazonaws.com/capacityType', 'SPOT'],
  ['karpenter.sh/capacity-type', 'spot'],
])('a driver on spot nodes with %s is refused', (key, value) => {
  expect(() => report({ pods: { nodeSelector: { [key]: value } } })).toThrow('write spot: true in the application');
});
