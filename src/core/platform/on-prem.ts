import { PlatformOptions } from './options';
import { PlatformFacts, buildSitePlan } from './site';
import { refuse } from '../guarantees/message';
import { SitePlan } from '../plan';

/**
 * A Kubernetes cluster without a cloud provider's service.
 */
export interface OnPremProps extends PlatformOptions {
  /**
   * The values of the zone label, exactly as on the nodes: `['rack-1', 'rack-2', 'rack-3']`.
   *
   * @default - unknown
   */
  readonly zones?: string[];

  /**
   * The node label that contains the zone.
   *
   * @default 'topology.kubernetes.io/zone'
   */
  readonly zoneLabel?: string;

  /**
   * The node label that contains the host name.
   *
   * @default 'kubernetes.io/hostname'
   */
  readonly hostLabel?: string;

  /**
   * The storage class of volumes that don't specify one.
   *
   * @default - the cluster's default class
   */
  readonly storageClass?: string;
}

/** The description of an on-premises cluster. */
export function onPremSite(props: OnPremProps): SitePlan {
  return buildSitePlan(onPremFacts('Platform.onPrem', props), props);
}

/** The facts of a cluster without provider defaults: its zones, labels and storage class come from the props. */
export function onPremFacts(path: string, props: OnPremProps): PlatformFacts {
  checkNodeLabelKey('zoneLabel', props.zoneLabel, path);
  checkNodeLabelKey('hostLabel', props.hostLabel, path);
  return {
    path,
    platform: 'on-prem',
    zones: props.zones ?? [],
    zoneLabel: props.zoneLabel,
    hostLabel: props.hostLabel,
    storageClass: props.storageClass,
    // The address pool decides which clients can connect: https://metallb.universe.tf/usage/
    loadBalancers: {},
    // The label is set by GPU feature discovery:
    // https://github.com/NVIDIA/k8s-device-plugin/blob/main/docs/gpu-feature-discovery/README.md
    accelerators: [
      {
        resource: 'nvidia.com/gpu',
        taints: [{ key: 'nvidia.com/gpu', effect: 'NoSchedule' }],
        modelLabel: 'nvidia.com/gpu.product',
      },
      { resource: 'amd.com/gpu', taints: [{ key: 'amd.com/gpu', effect: 'NoSchedule' }] },
    ],
    // There is no drain limit, because `kubectl drain` waits for the pod's grace period without a timeout
    // (--grace-period=-1, --timeout=0s).
    // https://kubernetes.io/docs/reference/kubectl/generated/kubectl_drain/
  };
}

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set */
function checkNodeLabelKey(what: string, key: string | undefined, path: string) {
  if (
    key !== undefined &&
    !/^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/.test(key)
  ) {
    refuse({
      path,
      what,
      got: `'${key}'`,
      expected: 'the key of a node label',
      change: 'use a label that `kubectl get nodes --show-labels` shows',
    });
  }
}
