import { Fabric, FabricRequest } from './fabric';
import { EfaOptions } from './options';
import { refuse } from '../../../core/guarantees/message';
import { suggestValidSpelling } from '../../../core/props/hint-code';
import { formatValue, checkWholeNumber } from '../../../core/props/values';
import { byteQuantity } from '../../../render/builtin/quantity';

const INSTANCE_TYPE = /^(?:ml\.)?([a-z][-a-z0-9]*)\.([-a-z0-9]+)$/;

const PATH = 'Network.efa';

/**
 * The instance families with accelerators. For each size with EFA: its accelerators and its interfaces. The other sizes
 * of these families have no EFA.
 * Source: website/content/en/preview/reference/instance-types.md of https://github.com/aws/karpenter-provider-aws,
 * August 2026.
 */
const FAMILIES: Record<string, Record<string, [accelerators: number, interfaces: number]>> = {
  'g4ad': {},
  'g4dn': { '8xlarge': [1, 1], '12xlarge': [4, 1], '16xlarge': [1, 1], 'metal': [8, 1] },
  'g5': { '8xlarge': [1, 1], '12xlarge': [4, 1], '16xlarge': [1, 1], '24xlarge': [4, 1], '48xlarge': [8, 1] },
  'g5g': {},
  'g6': { '8xlarge': [1, 1], '12xlarge': [4, 1], '16xlarge': [1, 1], '24xlarge': [4, 1], '48xlarge': [8, 1] },
  'g6e': { '8xlarge': [1, 1], '12xlarge': [4, 1], '16xlarge': [1, 1], '24xlarge': [4, 2], '48xlarge': [8, 4] },
  'g6f': {},
  'g7': { '8xlarge': [1, 1], '12xlarge': [2, 1], '24xlarge': [4, 1], '48xlarge': [8, 2] },
  'g7e': { '8xlarge': [1, 1], '12xlarge': [2, 1], '24xlarge': [4, 2], '48xlarge': [8, 4] },
  'gr6': { '8xlarge': [1, 1] },
  'inf1': { '24xlarge': [16, 1] },
  'inf2': {},
  'p3dn': { '24xlarge': [8, 1] },
  'p4d': { '24xlarge': [8, 4] },
  'p4de': { '24xlarge': [8, 4] },
  'p5': { '4xlarge': [1, 1], '48xlarge': [8, 32] },
  'p5e': { '48xlarge': [8, 32] },
  'p5en': { '48xlarge': [8, 16] },
  'p6-b200': { '48xlarge': [8, 8] },
  'p6-b300': { '48xlarge': [8, 16] },
  'trn1': { '32xlarge': [16, 8] },
  'trn1n': { '32xlarge': [16, 16] },
  'trn2': { '48xlarge': [16, 16] },
};

/** The families with Trainium or Inferentia. The others have GPUs. */
const NEURON_FAMILY = /^(ml\.)?(inf|trn)/;

/**
 * The huge pages that AWS's manifests request for a whole node:
 * https://docs.aws.amazon.com/eks/latest/userguide/node-efa.html
 */
const HUGE_PAGES_PER_NODE = 2560;
const PAGE_KIB = 2048;

/** Checks the options, and returns the function that configures a job. */
export function efaFabric({ instanceType, interfaces, hugePages }: EfaOptions): (request: FabricRequest) => Fabric {
  const instance = findInstanceDevices(instanceType, interfaces);
  const pages = hugePages && Math.ceil(hugePages.toKibibytes() / PAGE_KIB);
  return ({ path, site, acceleratorCount, usesGpus, needsNccl }) => {
    if (['aks', 'gke'].includes(site.platform)) {
      refuse({
        path,
        what: 'network',
        problem: `EFA exists only on AWS, but the platform is ${site.platform}`,
        change: `write network: Network.${site.platform === 'aks' ? 'rdma' : 'gpuDirect'}({ ... })`,
      });
    }
    if (instance && acceleratorCount > 0 && usesGpus === NEURON_FAMILY.test(instanceType)) {
      refuse({
        path,
        what: 'network',
        problem: `${instanceType} has no ${usesGpus ? 'GPUs' : 'Neuron devices'}`,
        change: 'write another instanceType, or other accelerators',
      });
    }
    if (instance && acceleratorCount > instance.accelerators) {
      refuse({
        path,
        what: 'network',
        problem: `a worker needs ${acceleratorCount} accelerators, but ${instanceType} has ${instance.accelerators}`,
        change: `write perWorker: ${instance.accelerators}, or another instanceType`,
      });
    }
    const share = instance && acceleratorCount > 0 ? acceleratorCount / instance.accelerators : 1;
    const requestedPages = pages ?? Math.floor(HUGE_PAGES_PER_NODE * share);
    return {
      resources: {
        'vpc.amazonaws.com/efa': String(interfaces ?? Math.max(1, Math.floor(instance!.interfaces * share))),
        ...(requestedPages > 0 && { 'hugepages-2Mi': byteQuantity(requestedPages * PAGE_KIB * 1024) }),
      },
      environment: {
        FI_PROVIDER: 'efa',
        ...(!(requestedPages > 0) && { FI_EFA_USE_HUGE_PAGE: '0' }),
        // With the name of a network, NCCL fails instead of falling back to TCP. All versions of the plugin accept this
        // name: src/nccl_ofi_interface_nvidia.cpp of https://github.com/aws/aws-ofi-nccl
        ...(needsNccl && { NCCL_NET: 'AWS Libfabric' }),
      },
      nodeSelector: { 'node.kubernetes.io/instance-type': instanceType },
      // https://docs.aws.amazon.com/eks/latest/userguide/device-management-efa.html: EFA connects only the nodes of one
      // zone
      affinityTopologyKey: site.zoneLabel,
    };
  };
}

/** Returns the devices of an instance type. Undefined for a type that is not listed, which needs `interfaces`. */
function findInstanceDevices(
  instanceType: string,
  declaredInterfaces?: number,
): { accelerators: number; interfaces: number } | undefined {
  const location = { path: PATH, what: 'instanceType' };
  // nodes of SageMaker HyperPod have the prefix ml
  const [, family, size] =
    INSTANCE_TYPE.exec(String(instanceType)) ??
    refuse({
      ...location,
      got: formatValue(instanceType),
      expected: 'an instance type of EC2',
      change: `write instanceType: ${suggestValidSpelling(instanceType, INSTANCE_TYPE, 'p5.48xlarge')}`,
    });
  if (declaredInterfaces !== undefined) checkWholeNumber(PATH, 'interfaces', declaredInterfaces, 1);
  if (!Object.hasOwn(FAMILIES, family)) {
    if (declaredInterfaces !== undefined) return undefined;
    refuse({
      ...location,
      problem: `the library does not know whether ${instanceType} has EFA`,
      change: `write the number that \`aws ec2 describe-instance-types --instance-types ${family}.${size}\` shows as MaximumEfaInterfaces in interfaces`,
    });
  }
  const sizes = FAMILIES[family];
  if (!Object.hasOwn(sizes, size)) {
    const others = Object.keys(sizes)
      .map((each) => `${family}.${each}`)
      .join(', ');
    refuse({
      ...location,
      problem: `${instanceType} has no EFA`,
      change: `${others === '' ? '' : `use one of ${others}, or `}write network: Network.tcp()`,
    });
  }
  const [accelerators, interfaces] = sizes[size];
  if (declaredInterfaces !== undefined && declaredInterfaces > interfaces) {
    refuse({
      path: PATH,
      what: 'interfaces',
      got: String(declaredInterfaces),
      expected: `at most the ${interfaces} of ${instanceType}`,
      change: 'remove interfaces',
    });
  }
  return { accelerators, interfaces };
}
