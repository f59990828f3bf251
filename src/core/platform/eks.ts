import { PlatformOptions } from './options';
import { AUTOSCALER_DRAIN_SECONDS, buildSitePlan, PlatformFacts, resolveLetteredZone } from './site';
import { refuse } from '../guarantees/message';
import { SitePlan } from '../plan';
import { suggestValidSpelling } from '../props/hint-code';
import { KARPENTER_SPOT } from '../props/nodes';
import { registerIfToken } from '../props/tokens';

const REGION = /^[a-z]{2,}(-[a-z]+)+-[0-9]+$/;

/**
 * Amazon Elastic Kubernetes Service.
 */
export interface EksProps extends PlatformOptions {
  /**
   * The region, such as `us-east-1`.
   */
  readonly region: string;

  /**
   * The availability zones of the nodes: `['a', 'b', 'c']`, or `['us-east-1a', ...]`.
   * Use names and not IDs (`use1-az1`), because the node label contains the name.
   *
   * @default - unknown
   */
  readonly zones?: string[];

  /**
   * The storage class of volumes that don't specify one. It is required, because clusters created with Kubernetes 1.30
   * or later have no default class, clusters in Auto Mode have no class at all, and a PVC without a class stays
   * pending.
   *
   * For databases use a class of type `gp3`: unlike with `gp2`, its throughput does not depend on the volume size or on
   * burst credits. Create it with `volumeBindingMode: WaitForFirstConsumer` and `allowVolumeExpansion: true`
   * (provisioner `ebs.csi.aws.com`, in Auto Mode `ebs.csi.eks.amazonaws.com`), or let the EBS CSI driver add-on create
   * it (`defaultStorageClass.enabled`).
   *
   * @see https://docs.aws.amazon.com/eks/latest/userguide/kubernetes-versions-standard.html#kubernetes-1-30
   * @see https://docs.aws.amazon.com/eks/latest/userguide/create-storage-class.html
   * @see https://docs.aws.amazon.com/ebs/latest/userguide/general-purpose.html
   */
  readonly storageClass: string;

  /**
   * Whether the cluster is in Auto Mode. Spot nodes then have Karpenter's label, and `steadyNodes` is on.
   *
   * @default false
   */
  readonly autoMode?: boolean;
}

/**
 * Auto Mode creates nodes with Karpenter, and none for a pod that names a label of managed node groups.
 * https://docs.aws.amazon.com/eks/latest/userguide/create-node-pool.html
 */
const AUTO_MODE: Partial<PlatformFacts> = {
  interruptible: { labels: KARPENTER_SPOT, noticeSeconds: 120 },
  defaults: { checkSharedVolumes: true, steadyNodes: true },
};

/** The description of EKS. */
export function eksSite(props: EksProps): SitePlan {
  const path = 'Platform.eks';
  const { region, zones = [] } = props;
  if (!registerIfToken(region) && !REGION.test(region)) {
    refuse({
      path,
      what: 'region',
      got: `'${region}'`,
      expected: "the region's code",
      change: `write region: ${suggestValidSpelling(region, REGION, 'us-east-1', String(region).replace(/-?(\d+)[a-z]?$/, '-$1'))}`,
    });
  }
  return buildSitePlan(
    {
      path,
      platform: 'eks',
      region,
      // The label contains the zone's name: the region and a letter. Local zones add a place (us-west-2-lax-1a).
      // https://docs.aws.amazon.com/eks/latest/userguide/create-node-pool.html (us-west-2a, us-west-2b)
      zones: zones.map((zone) => resolveLetteredZone(path, zone, region, region, /^([a-z]|-[-a-z0-9]*[a-z0-9])$/)),
      storageClass: props.storageClass,
      // EBS volumes: https://docs.aws.amazon.com/eks/latest/userguide/ebs-csi.html. Their classes can have any name;
      // these are common ones.
      storage: {
        oneNode: ['ebs-sc', 'auto-ebs-sc', 'gp2', 'gp3'],
        manyNodes:
          'the name of a class of the EFS driver: https://docs.aws.amazon.com/eks/latest/userguide/efs-csi.html',
      },
      // https://docs.aws.amazon.com/eks/latest/userguide/associate-service-account-role.html
      identityAnnotations: ['eks.amazonaws.com/role-arn'],
      // Cluster autoscaler: 600 s by default. Managed node groups: 15 minutes for each node.
      // https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html
      // https://docs.aws.amazon.com/eks/latest/userguide/managed-node-groups.html
      // Karpenter: the terminationGracePeriod of the NodePool, if set.
      // https://karpenter.sh/docs/concepts/disruption/#terminationgraceperiod
      drainSeconds: AUTOSCALER_DRAIN_SECONDS,
      // The label of managed node groups. They have no taint:
      // https://docs.aws.amazon.com/eks/latest/userguide/managed-node-groups.html#managed-node-group-capacity-types
      // Two minutes: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/spot-instance-termination-notices.html
      interruptible: { labels: { 'eks.amazonaws.com/capacityType': 'SPOT' }, noticeSeconds: 120 },
      // EKS sets no taints. These are common on node pools with accelerators.
      accelerators: ['nvidia.com/gpu', 'aws.amazon.com/neuron'].map((resource) => ({
        resource,
        taints: [{ key: resource, effect: 'NoSchedule' }],
      })),
      loadBalancers: {
        internalAnnotations: loadBalancerAnnotations('internal'),
        internetAnnotations: loadBalancerAnnotations('internet-facing'),
      },
      ...(props.autoMode && AUTO_MODE),
    },
    props,
  );
}

/**
 * A Network Load Balancer of the AWS Load Balancer Controller or of Auto Mode. Without the type, the older controller
 * in Kubernetes creates a Classic one. The targets are nodes, because they stay registered while pods restart. A
 * restarted pod has a new address, whose registration takes minutes. With pods as targets, the client address and the
 * source ranges would also be lost.
 * https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/service/annotations/ (lb-type,
 * nlb-target-type, lb-scheme, lb-source-ranges)
 * https://docs.aws.amazon.com/eks/latest/userguide/auto-configure-nlb.html
 * https://docs.aws.amazon.com/elasticloadbalancing/latest/network/target-group-health-checks.html ("a few minutes")
 */
function loadBalancerAnnotations(scheme: string): Record<string, string> {
  return {
    'service.beta.kubernetes.io/aws-load-balancer-type': 'external',
    'service.beta.kubernetes.io/aws-load-balancer-nlb-target-type': 'instance',
    'service.beta.kubernetes.io/aws-load-balancer-scheme': scheme,
  };
}
