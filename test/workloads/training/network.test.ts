import { Size } from 'cdk8s';
import { declare, gang, objectOf, variablesOf } from './declare';
import { Accelerator, JobSetController, Network, Platform, PyTorch, TensorFlow, TrainingJobProps } from '../../../src';

const EKS = Platform.eks({ region: 'eu-central-1', storageClass: 'gp3', kubernetesVersion: '1.34' });
const AKS = Platform.aks({ region: 'eastus', kubernetesVersion: '1.34' });
const GKE = Platform.gke({ region: 'us-central1', kubernetesVersion: '1.34' });
const A4 = Network.gpuDirect({ machineType: 'a4-highgpu-8g' });
const P5 = Network.efa({ instanceType: 'p5.48xlarge' });
const IB = Network.rdma({ resource: 'rdma/ib', perWorker: 8 });
const props = (change: Partial<TrainingJobProps>) => ({
  ...gang(4),
  platform: EKS,
  accelerators: Accelerator.nvidia({ perWorker: 8 }),
  ...change,
});
const template = (change: Partial<TrainingJobProps>) => objectOf(declare(props(change)), 'Job').spec.template;
const limits = (change: Partial<TrainingJobProps>) => template(change).spec.containers[0].resources.limits;
const together = (change: Partial<TrainingJobProps>) =>
  template(change).spec.affinity?.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey;

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

describe('EFA', () => {
  test('a worker with a whole node gets all interfaces and huge pages, in the zone of the others, and NCCL may not use TCP', () => {
    expect(limits({ network: P5 })).toMatchObject({
      'vpc.amazonaws.com/efa': '32',
      'hugepages-2Mi': '5Gi',
      'nvidia.com/gpu': '8',
    });
    expect(template({ network: P5 }).spec.nodeSelector).toEqual({ 'node.kubernetes.io/instance-type': 'p5.48xlarge' });
    expect(variablesOf(template({ network: P5 }))).toMatchObject({ FI_PROVIDER: 'efa', NCCL_NET: 'AWS Libfabric' });
    expect(together({ network: P5 })).toBe('topology.kubernetes.io/zone');
  });

  test('a worker with a quarter of the GPUs gets a quarter of both', () => {
    expect(limits({ network: P5, accelerators: Accelerator.nvidia({ perWorker: 2 }) })).toMatchObject({
      'vpc.amazonaws.com/efa': '8',
      'hugepages-2Mi': '1280Mi',
    });
  });

  test('interfaces do not count as processes of torchrun', () => {
    const framework = PyTorch.distributed({ nodes: 4 });
    expect(
      variablesOf(template({ network: P5, framework, command: ['torchrun', 'train.py'] })).PET_NPROC_PER_NODE,
    ).toBe('8');
  });

  test('Trainium gets no variable of NCCL, and the user can override the variables', () => {
    const network = Network.efa({ instanceType: 'trn1.32xlarge' });
    const variables = variablesOf(
      template({
        network,
        accelerators: Accelerator.neuron({ perWorker: 16 }),
        pods: { environment: { FI_PROVIDER: 'tcp' } },
      }),
    );
    expect([variables.FI_PROVIDER, variables.NCCL_NET]).toEqual(['tcp', undefined]);
  });

  test('an instance type that is not listed needs its interfaces, and huge pages can be turned off', () => {
    const network = Network.efa({ instanceType: 'p9.48xlarge', interfaces: 12, hugePages: Size.mebibytes(0) });
    expect(limits({ network })).toEqual({ 'vpc.amazonaws.com/efa': '12', 'nvidia.com/gpu': '8', 'memory': '1Gi' });
    expect(variablesOf(template({ network })).FI_EFA_USE_HUGE_PAGE).toBe('0');
  });

  test('a single worker does not depend on the plugin', () => {
    expect(variablesOf(template({ ...gang(1), acceptedRisks: [], network: P5 })).NCCL_NET).toBeUndefined();
  });

  test('the pods of a controller get the same', () => {
    const { spec } = objectOf(
      declare(props({ network: P5, operator: JobSetController.existing({ version: '0.12.0' }) })),
      'JobSet',
    );
    const { affinity, containers } = spec.replicatedJobs[0].template.spec.template.spec;
    expect([affinity, containers[0].resources.limits]).toEqual([
      template({ network: P5 }).spec.affinity,
      limits({ network: P5 }),
    ]);
  });
});

describe('GPUDirect RDMA on GKE', () => {
  const networksOf = (network: Network) =>
    JSON.parse(template({ network, platform: GKE }).metadata.annotations['networking.gke.io/interfaces']);

  test('a worker is attached to a network for each GPU, in the zone of the others, and NCCL may only use the plugin', () => {
    const pod = template({ network: A4, platform: GKE });
    expect(networksOf(A4)).toHaveLength(9);
    expect(networksOf(A4)).toEqual(
      expect.arrayContaining([
        { interfaceName: 'eth0', network: 'default' },
        { interfaceName: 'eth9', network: 'rdma-7' },
      ]),
    );
    expect(pod.spec.nodeSelector).toEqual({
      'cloud.google.com/gke-accelerator': 'nvidia-b200',
      'node.kubernetes.io/instance-type': 'a4-highgpu-8g',
    });
    expect(variablesOf(pod)).toMatchObject({
      NCCL_NET: 'gIB',
      NCCL_TUNER_CONFIG_PATH: '/usr/local/gib/configs/tuner_config_a4.txtpb',
    });
    expect(together({ network: A4, platform: GKE })).toBe('topology.kubernetes.io/zone');
  });

  test('the plugin is mounted read-only, and the pod waits until the installer has created its folder', () => {
    const {
      volumes,
      containers: [{ volumeMounts }],
    } = template({ network: A4, platform: GKE }).spec;
    expect(volumes).toContainEqual({ name: 'gib', hostPath: { path: '/home/kubernetes/bin/gib', type: 'Directory' } });
    expect(volumeMounts).toContainEqual({ name: 'gib', mountPath: '/usr/local/gib', readOnly: true });
  });

  test('parameter servers and their chief run on other nodes, so they mount no folder of the installer', () => {
    const framework = TensorFlow.parameterServer({ workers: 4, parameterServers: 1 }),
      operator = JobSetController.existing({ version: '0.12.0' });
    const { spec } = objectOf(declare(props({ network: A4, platform: GKE, framework, operator })), 'JobSet');
    const mounting = spec.replicatedJobs.filter((job: object) => JSON.stringify(job).includes('hostPath'));
    expect(mounting.map(({ name }: { name: string }) => name)).toEqual(['worker']);
  });

  test('the networks can have other names', () => {
    const networks = [...'abcdefgh'].map((letter) => `roce-${letter}`);
    expect(networksOf(Network.gpuDirect({ machineType: 'a3-ultragpu-8g', networks }))[1]).toEqual({
      interfaceName: 'eth2',
      network: 'roce-a',
    });
  });
});

test('with InfiniBand, workers on AKS stay in one node pool', () => {
  expect(limits({ network: IB, platform: AKS })['rdma/ib']).toBe('8');
  expect(variablesOf(template({ network: IB, platform: AKS })).NCCL_NET).toBe('IB');
  expect(together({ network: IB, platform: AKS })).toBe('kubernetes.azure.com/agentpool');
});

test('with RoCE on own machines, workers are attached to the networks, and stay in one fabric if it has a label', () => {
  const platform = Platform.onPrem(),
    options = { resource: 'rdma/roce', perWorker: 2, networks: ['roce', 'net/roce'] };
  expect(
    template({ platform, network: Network.rdma(options) }).metadata.annotations['k8s.v1.cni.cncf.io/networks'],
  ).toBe('roce,net/roce');
  expect(together({ platform, network: Network.rdma(options) })).toBeUndefined();
  expect(together({ platform, network: Network.rdma({ ...options, fabricLabel: 'example.com/spine' }) })).toBe(
    'example.com/spine',
  );
});

test('several workers with GPUs and no network get a warning, which TCP turns off without changing the pods', () => {
  const accepted = template({ network: Network.tcp() });
  template({ ...gang(1), acceptedRisks: [] });
  template({ accelerators: undefined });
  expect(process.stderr.write).not.toHaveBeenCalled();
  expect(template({})).toEqual(accepted);
  expect(process.stderr.write).toHaveBeenCalledWith(
    expect.stringMatching(/the 4 workers exchange gradients over TCP.*32 GPUs.*\n {2}fix: .*Network\.efa/),
  );
});

test.each<[string, () => unknown, string]>([
  [
    'EFA on a size without it',
    () => Network.efa({ instanceType: 'g5.xlarge' }),
    'g5.xlarge has no EFA\n  fix: use one of g5.8xlarge',
  ],
  [
    'EFA in a family without it',
    () => Network.efa({ instanceType: 'inf2.48xlarge' }),
    'inf2.48xlarge has no EFA\n  fix: network: Network.tcp()',
  ],
  [
    'EFA on an unknown type',
    () => Network.efa({ instanceType: 'p9.48xlarge' }),
    'does not know whether p9.48xlarge has EFA',
  ],
  [
    'too many interfaces',
    () => Network.efa({ instanceType: 'p4d.24xlarge', interfaces: 32 }),
    'at most the 4 of p4d.24xlarge',
  ],
  [
    'more GPUs than the type has',
    () => template({ network: Network.efa({ instanceType: 'g5.12xlarge' }) }),
    'needs 8 accelerators, but g5.12xlarge has 4',
  ],
  [
    'a selector for another type',
    () => template({ network: P5, pods: { nodeSelector: { 'node.kubernetes.io/instance-type': 'g5.xlarge' } } }),
    'p5.48xlarge, as in network',
  ],
  [
    'GPUs on Trainium',
    () => template({ network: Network.efa({ instanceType: 'trn1.32xlarge' }) }),
    'trn1.32xlarge has no GPUs',
  ],
  ['EFA on AKS', () => template({ network: P5, platform: AKS }), 'EFA exists only on AWS'],
  ['InfiniBand on EKS', () => template({ network: IB }), 'AWS has neither InfiniBand nor RoCE'],
  ['RDMA on GKE', () => template({ network: IB, platform: GKE }), 'fix: network: Network.gpuDirect('],
  ['GPUDirect on EKS', () => template({ network: A4 }), 'or:  network: Network.efa('],
  [
    'GPUDirect on another machine',
    () => Network.gpuDirect({ machineType: 'a3-megagpu-8g' }),
    'expected a3-ultragpu-8g or a4-highgpu-8g',
  ],
  [
    'GPUDirect with other GPUs',
    () =>
      template({ network: A4, platform: GKE, accelerators: Accelerator.nvidia({ perWorker: 8, model: 'nvidia-l4' }) }),
    'accelerators.model: got',
  ],
  [
    'GPUDirect with one network',
    () => Network.gpuDirect({ machineType: 'a4-highgpu-8g', networks: ['rdma-0'] }),
    'the names of 8 networks',
  ],
  [
    'GPUDirect for half a node',
    () => template({ network: A4, platform: GKE, accelerators: Accelerator.nvidia({ perWorker: 4 }) }),
    'all 8 GPUs, but it has 4',
  ],
  ['a resource without a domain', () => Network.rdma({ resource: 'ib', perWorker: 1 }), "resource: got 'ib'"],
])('%s is refused', (_, wrong, error) => expect(wrong).toThrow(error));
