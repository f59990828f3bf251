import { Fabric, FabricRequest } from './fabric';
import { GpuDirectOptions } from './options';
import { refuse } from '../../../core/guarantees/message';
import { formatValue } from '../../../core/props/values';

/*
 * GPUDirect RDMA on GKE. Sources: gpudirect-rdma/nccl-test-a4.yaml and nccl-rdma-installer.yaml of
 * https://github.com/GoogleCloudPlatform/container-engine-accelerators; for the variables, ai-ml/nemo-rl-on-gke of
 * https://github.com/GoogleCloudPlatform/kubernetes-engine-samples
 */

const PATH = 'Network.gpuDirect';
/** For each machine type, its GPUs and the name of its file for NCCL's tuner. */
const MACHINES: Record<string, { readonly model: string; readonly tuner: string }> = {
  'a3-ultragpu-8g': { model: 'nvidia-h200-141gb', tuner: 'a3u' },
  'a4-highgpu-8g': { model: 'nvidia-b200', tuner: 'a4' },
};
/** Each of these machines has eight GPUs, and an adapter for each. */
const ADAPTERS = 8;
const DEFAULT_NETWORKS = Array.from({ length: ADAPTERS }, (_, at) => `rdma-${at}`);
const PLUGIN_PATH = '/usr/local/gib',
  DRIVER_PATH = '/usr/local/nvidia';

/** The values of Google's examples that don't run its script set_nccl_env.sh. */
const TUNING = {
  NCCL_CROSS_NIC: '0',
  NCCL_IB_ADAPTIVE_ROUTING: '1',
  NCCL_IB_FIFO_TC: '84',
  NCCL_IB_QPS_PER_CONNECTION: '4',
  NCCL_IB_TC: '52',
  NCCL_NET_GDR_LEVEL: 'PIX',
  NCCL_NVLS_CHUNKSIZE: '524288',
  NCCL_P2P_NET_CHUNKSIZE: '131072',
};

/** Checks the options, and returns the function that configures a job. */
export function gpuDirectFabric({
  machineType,
  networks = DEFAULT_NETWORKS,
}: GpuDirectOptions): (request: FabricRequest) => Fabric {
  if (!Object.hasOwn(MACHINES, machineType)) {
    const expected = Object.keys(MACHINES).join(' or ');
    refuse({
      path: PATH,
      what: 'machineType',
      got: formatValue(machineType),
      expected,
      change: 'write network: Network.tcp() if your nodes have another type',
    });
  }
  const { model, tuner } = MACHINES[machineType];
  if (
    new Set(networks).size !== ADAPTERS ||
    networks.length !== ADAPTERS ||
    networks.some((name) => !/^[a-z0-9][-a-z0-9.]*$/.test(name))
  ) {
    refuse({
      path: PATH,
      what: 'networks',
      got: formatValue(networks),
      expected: `the names of ${ADAPTERS} networks, one for each GPU`,
      change: 'write those that `kubectl get networks` shows for RDMA',
    });
  }
  // eth1 is the name of the machines' second ordinary interface
  const interfaces = [
    { interfaceName: 'eth0', network: 'default' },
    ...networks.map((network, at) => ({ interfaceName: `eth${at + 2}`, network })),
  ];
  return ({ path, site, acceleratorCount, usesGpus, needsNccl }) => {
    if (site.platform !== 'gke') {
      refuse({
        path,
        what: 'network',
        problem: `Network.gpuDirect configures GKE, but the platform is ${site.platform}`,
        change: `declare Platform.gke({ ... }), or write network: Network.${site.platform === 'eks' ? 'efa' : 'rdma'}({ ... })`,
      });
    }
    if (!usesGpus || acceleratorCount !== ADAPTERS) {
      refuse({
        path,
        what: 'network',
        problem: `a worker gets all adapters of its ${machineType}, so it must have all ${ADAPTERS} GPUs, but it has ${usesGpus ? acceleratorCount : 'none'}`,
        change: `write accelerators: Accelerator.nvidia({ perWorker: ${ADAPTERS} })`,
      });
    }
    const ncclVariables = {
      ...TUNING,
      NCCL_NET: 'gIB',
      NCCL_SOCKET_IFNAME: 'eth0',
      NCCL_TUNER_CONFIG_PATH: `${PLUGIN_PATH}/configs/tuner_config_${tuner}.txtpb`,
    };
    return {
      // Google's manifests request the adapters only through the annotations.
      resources: {},
      annotations: {
        'networking.gke.io/default-interface': 'eth0',
        'networking.gke.io/interfaces': JSON.stringify(interfaces),
      },
      hostPaths: [
        { name: 'nvidia', source: '/home/kubernetes/bin/nvidia', path: DRIVER_PATH },
        { name: 'gib', source: '/home/kubernetes/bin/gib', path: PLUGIN_PATH },
      ],
      environment: { LD_LIBRARY_PATH: `${DRIVER_PATH}/lib64`, ...(needsNccl && ncclVariables) },
      nodeSelector: { 'cloud.google.com/gke-accelerator': model, 'node.kubernetes.io/instance-type': machineType },
      // a network for RDMA belongs to one zone
      affinityTopologyKey: site.zoneLabel,
    };
  };
}
