import { Fabric, FabricRequest } from './fabric';
import { RdmaOptions } from './options';
import { refuse } from '../../../core/guarantees/message';
import { formatValue, checkWholeNumber } from '../../../core/props/values';

const PATH = 'Network.rdma';
const NAME = '[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?',
  DOMAIN = '[a-z0-9]([-a-z0-9.]*[a-z0-9])?';

/** The platforms on which a device plugin is not enough. */
const UNSUPPORTED: Record<string, { readonly problem: string; readonly change: string }> = {
  eks: {
    problem: 'AWS has neither InfiniBand nor RoCE',
    change: "write network: Network.efa({ instanceType: 'p5.48xlarge' })",
  },
  gke: {
    problem: 'GKE needs its own networks and its own plugin for NCCL',
    change: "write network: Network.gpuDirect({ machineType: 'a4-highgpu-8g' })",
  },
};

/**
 * On AKS, InfiniBand connects the nodes of one node pool:
 * https://azure.github.io/aks-rdma-infiniband/getting-started/prerequisites
 */
const AKS_POOL_LABEL = 'kubernetes.azure.com/agentpool';

function checkOptionSyntax(what: string, got: string, pattern: string, expected: string, example: string): void {
  if (!new RegExp(`^${pattern}$`).test(got)) {
    refuse({ path: PATH, what, got: formatValue(got), expected, change: `write ${what}: ${example}` });
  }
}

/** Checks the options, and returns the function that configures a job. */
export function rdmaFabric({
  resource,
  perWorker,
  networks = [],
  fabricLabel,
}: RdmaOptions): (request: FabricRequest) => Fabric {
  checkOptionSyntax(
    'resource',
    resource,
    `${DOMAIN}/${NAME}`,
    'an extended resource, as `kubectl describe node` shows it',
    "'rdma/ib'",
  );
  checkWholeNumber(PATH, 'perWorker', perWorker, 1);
  if (fabricLabel !== undefined) {
    checkOptionSyntax(
      'fabricLabel',
      fabricLabel,
      `(${DOMAIN}/)?${NAME}`,
      'the key of a node label',
      "'example.com/fabric'",
    );
  }
  for (const network of networks) {
    checkOptionSyntax(
      'networks',
      network,
      `(${DOMAIN}/)?${DOMAIN}`,
      'names of NetworkAttachmentDefinitions',
      "['roce']",
    );
  }
  return ({ path, site: { platform }, needsNccl }) => {
    if (Object.hasOwn(UNSUPPORTED, platform)) refuse({ path, what: 'network', ...UNSUPPORTED[platform] });
    return {
      resources: { [resource]: String(perWorker) },
      // With the name of a network, NCCL fails instead of falling back to TCP:
      // https://docs.nvidia.com/deeplearning/nccl/user-guide/docs/env.html
      environment: needsNccl ? { NCCL_NET: 'IB' } : undefined,
      annotations: networks.length > 0 ? { 'k8s.v1.cni.cncf.io/networks': networks.join(',') } : undefined,
      affinityTopologyKey: fabricLabel ?? (platform === 'aks' ? AKS_POOL_LABEL : undefined),
    };
  };
}
