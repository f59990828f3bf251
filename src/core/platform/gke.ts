import { PlatformOptions } from './options';
import { AUTOSCALER_DRAIN_SECONDS, buildSitePlan, PlatformFacts, resolveLetteredZone } from './site';
import { refuse } from '../guarantees/message';
import { SitePlan } from '../plan';
import { GIB } from '../props/bytes';
import { suggestValidSpelling } from '../props/hint-code';
import { registerIfToken } from '../props/tokens';

const REGION = /^[a-z]+-[a-z]+[0-9]+$/;

/**
 * Google Kubernetes Engine.
 */
export interface GkeProps extends PlatformOptions {
  /**
   * The region, such as `us-central1`.
   */
  readonly region: string;

  /**
   * The zones of the nodes: `['a', 'b', 'c']`, or `['us-central1-a', ...]`.
   *
   * @default - unknown
   */
  readonly zones?: string[];

  /**
   * The storage class of volumes that don't specify one.
   *
   * `premium-rwo` provides SSD persistent disks for databases, which are created in the zone of their pod. All clusters
   * with the persistent disk driver have it, and the driver is enabled by default. The default class of the cluster is
   * slower: `standard-rwo` (balanced disks), or in older clusters `standard` (hard disks that are bound immediately to
   * any zone). Machine series that only support Hyperdisk (C4, N4) need a custom class.
   *
   * @see https://cloud.google.com/kubernetes-engine/docs/how-to/persistent-volumes/ssd-pd
   * @see https://cloud.google.com/kubernetes-engine/docs/how-to/persistent-volumes/gce-pd-csi-driver
   * @see https://cloud.google.com/compute/docs/disks/performance
   * @default 'premium-rwo'
   */
  readonly storageClass?: string;

  /**
   * Whether the cluster is in Autopilot mode. All containers then declare their CPU limit and ephemeral storage, pods
   * with anti-affinity request at least 500 millicores, and node affinities use only labels that Autopilot allows.
   *
   * @default false
   */
  readonly autopilot?: boolean;
}

/**
 * Autopilot gives a container without ephemeral storage 1 GiB, and evicts the pod above it. Its rules reject larger
 * pods, and small ones with anti-affinity.
 * https://cloud.google.com/kubernetes-engine/docs/concepts/autopilot-resource-requests
 */
const AUTOPILOT: Partial<PlatformFacts> = {
  admission: { minAntiAffinityCpuMillis: 500, maxEphemeralStorageBytes: 10 * GIB, needsAcceleratorModel: true },
  defaults: { checkSharedVolumes: true, containerLimits: {} },
};

/** The description of GKE. */
export function gkeSite(props: GkeProps): SitePlan {
  const path = 'Platform.gke';
  const { region, zones = [] } = props;
  const { autopilot } = props;
  if (!registerIfToken(region) && !REGION.test(region)) {
    refuse({
      path,
      what: 'region',
      got: `'${region}'`,
      expected: "the region's name, without a zone",
      change: `write region: ${suggestValidSpelling(region, REGION, 'us-central1', String(region).replace(/-?(\d+)(-[a-z])?$/, '$1'))}`,
    });
  }
  return buildSitePlan(
    {
      path,
      platform: 'gke',
      region,
      // https://cloud.google.com/compute/docs/regions-zones: a zone's name is the region, a dash, and a letter
      zones: zones.map((zone) => resolveLetteredZone(path, zone, region, `${region}-`, /^[a-z0-9]+$/)),
      storageClass: props.storageClass ?? 'premium-rwo',
      // https://cloud.google.com/kubernetes-engine/docs/how-to/persistent-volumes/gce-pd-csi-driver,
      // https://cloud.google.com/filestore/docs/csi-driver
      storage: {
        oneNode: ['premium-rwo', 'standard', 'standard-rwo'],
        manyNodes:
          "'standard-rwx', which clusters with the Filestore driver have, and make the root of the volume writable once",
        // https://github.com/kubernetes-sigs/gcp-filestore-csi-driver/issues/786
        ignoringFsGroup: ['enterprise-rwx', 'premium-rwx', 'standard-rwx', 'zonal-rwx'],
      },
      // https://cloud.google.com/kubernetes-engine/docs/how-to/workload-identity
      identityAnnotations: ['iam.gke.io/gcp-service-account'],
      // Scale-down: 10 minutes. Node upgrade: one hour.
      // https://cloud.google.com/kubernetes-engine/docs/how-to/extended-duration-pods (about GKE-initiated eviction)
      drainSeconds: AUTOSCALER_DRAIN_SECONDS,
      // All spot nodes have the label. The taint is used by pools that keep other pods away:
      // https://cloud.google.com/kubernetes-engine/docs/how-to/spot-vms
      // Of the 30 seconds notice, the last 15 are reserved for system pods:
      // https://cloud.google.com/kubernetes-engine/docs/concepts/spot-vms
      interruptible: {
        noticeSeconds: 15,
        ...(autopilot && { onRequest: true }),
        labels: { 'cloud.google.com/gke-spot': 'true' },
        taints: [{ key: 'cloud.google.com/gke-spot', value: 'true', effect: 'NoSchedule' }],
      },
      // https://cloud.google.com/kubernetes-engine/docs/how-to/gpus,
      // https://cloud.google.com/kubernetes-engine/docs/concepts/plan-tpus
      accelerators: [
        {
          resource: 'nvidia.com/gpu',
          taints: [{ key: 'nvidia.com/gpu', effect: 'NoSchedule' }],
          modelLabel: 'cloud.google.com/gke-accelerator',
        },
        {
          resource: 'google.com/tpu',
          taints: [{ key: 'google.com/tpu', effect: 'NoSchedule' }],
          modelLabel: 'cloud.google.com/gke-tpu-accelerator',
          topologyLabel: 'cloud.google.com/gke-tpu-topology',
        },
      ],
      // Load balancers are public by default.
      // https://cloud.google.com/kubernetes-engine/docs/concepts/service-load-balancer-parameters
      loadBalancers: { internalAnnotations: { 'networking.gke.io/load-balancer-type': 'Internal' } },
      ...(autopilot && AUTOPILOT),
    },
    props,
  );
}
