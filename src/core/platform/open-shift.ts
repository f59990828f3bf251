import { onPremFacts, OnPremProps } from './on-prem';
import { buildSitePlan } from './site';
import { SitePlan } from '../plan';

/**
 * Red Hat OpenShift or OKD, on your own machines or in a cloud.
 */
export interface OpenShiftProps extends OnPremProps {}

/**
 * In a cloud, a load balancer is public unless it has the annotation of that cloud. Each cloud ignores those of the
 * others.
 * https://kubernetes.io/docs/concepts/services-networking/service/#internal-load-balancer
 */
const INTERNAL_LB_ANNOTATIONS = {
  'networking.gke.io/load-balancer-type': 'Internal',
  'service.beta.kubernetes.io/aws-load-balancer-internal': 'true',
  'service.beta.kubernetes.io/azure-load-balancer-internal': 'true',
};

/** The description of OpenShift. */
export function openShiftSite(props: OpenShiftProps): SitePlan {
  return buildSitePlan(
    {
      ...onPremFacts('Platform.openShift', props),
      platform: 'openshift',
      loadBalancers: { internalAnnotations: INTERNAL_LB_ANNOTATIONS },
      // The default constraint restricted-v2 takes the user and fsGroup from a range of the namespace:
      // https://github.com/openshift/cluster-kube-apiserver-operator/tree/main/bindata/bootkube/scc-manifests
      admission: { assignsUsers: true },
      defaults: { checkSharedVolumes: true },
    },
    props,
  );
}
