import { memberImages } from './images';
import { internalBootstrap, usesMutualTls, PORTS, certificateSecretName } from './listeners';
import { exporterSpec } from './monitoring';
import { serverSettings } from './settings';
import type * as k8s from '../../../../core/manifests/k8s';
import { Fields } from '../../../../core/manifests/value';
import { ComponentPlan, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { NO_PRUNE_ANNOTATIONS } from '../../../../operators/vendor/no-prune';
import { UNPROVEN_ANNOTATION } from '../../../../render/builtin/annotations/accepted-risks';
import { guaranteesAnnotation } from '../../../../render/builtin/annotations/declared-guarantees';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { scrapeAnnotationsForPort } from '../../../../render/builtin/monitoring/pod-monitor';
import { partName, selectorLabels, serviceAccountName } from '../../../../render/builtin/names';
import { addedVariables } from '../../../../render/builtin/pods/environment';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { withNodeSelector } from '../../../../render/builtin/pods/node-affinity';
import { affinity, topologySpread } from '../../../../render/builtin/pods/placement';
import { resourceRequirements } from '../../../../render/builtin/pods/pod';
import { mergePodAnnotations, mergePodLabels, podSpecAdditions } from '../../../../render/builtin/pods/pod-additions';
import { podSecurity } from '../../../../render/builtin/pods/pod-security';
import { byteQuantity } from '../../../../render/builtin/quantity';
import { addedMounts, addedVolumes } from '../../../../render/builtin/volumes/pod-mounts';
import { BROKER } from '../../identity';
import { withStartChecks } from '../../server/start-checks';
import { certificatePrincipal } from '../../server/subjects';
import { GROUP } from '../release';

export const API_VERSION = `${GROUP}/v1beta1`;

/** The script that runs Kafka's tools in a broker. */
export const MEMBER_FUNCTIONS = 'confluent-member.sh';

/** The installation that runs a cluster. */
export interface ConfluentInstallation {
  /** Its name and version, for messages. */
  readonly name: string;
  readonly version: string;
  readonly namespaceName: string;
  readonly globalLicense: boolean;
}

/**
 * Renders a Kafka or a KRaftController, with the fields that both kinds have. The operator names its StatefulSet and
 * headless Service after the resource. With the name `<cluster>-<component>`, the pods therefore have the DNS names in
 * the library's certificates.
 */
export function memberResource(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  operator: ConfluentInstallation,
  kind: string,
  extraSpec: Fields,
): Manifest {
  const {
    name,
    replicas,
    resources: { heapBytes },
  } = component;
  const pod = withStartChecks(path, plan, withToolLogin(plan, component), internalBootstrap(plan), MEMBER_FUNCTIONS);
  const [volume] = component.volumes!;
  const storageClass = volume.storageClass ?? plan.site.storageClass;
  const pdb = plan.pdbs.find(({ components }) => components.includes(name));
  const secured = usesMutualTls(plan);
  // the operator deletes the claims with the resource, so retaining them means that GitOps tools must not delete the
  // resource
  const annotations = {
    [UNPROVEN_ANNOTATION]: operator.name,
    ...guaranteesAnnotation(plan),
    ...(volume.retain !== false && NO_PRUNE_ANNOTATIONS),
  };
  return {
    apiVersion: API_VERSION,
    kind,
    metadata: objectMetadata(plan, partName(plan, name), name, annotations),
    spec: {
      authorization: secured ? { superUsers: plan.certificates.map(certificatePrincipal), type: 'simple' } : undefined,
      configOverrides: {
        jvm:
          heapBytes === undefined
            ? undefined
            : ['-Xms', '-Xmx'].map((option) => `${option}${Math.floor(heapBytes / 2 ** 20)}m`),
        server: serverSettings(path, plan, component),
      },
      dataVolumeCapacity: byteQuantity(volume.bytes!),
      image: {
        ...memberImages(plan, operator.version),
        pullPolicy: pod.pullImages,
        pullSecretRef: orNone(pod.imagePullSecrets),
      },
      k8sClusterDomain: plan.site.clusterDomain,
      license: operator.globalLicense ? { globalLicense: true } : undefined,
      metrics: exporterSpec(plan),
      mountedVolumes: { volumeMounts: addedMounts(pod), volumes: addedVolumes(pod) },
      pdb: { enabled: pdb !== undefined, maxUnavailable: pdb?.maxUnavailable },
      podTemplate: podTemplate(path, plan, { ...component, pod }),
      replicas,
      storageClass: storageClass === undefined ? undefined : { name: storageClass },
      tls: secured ? { secretRef: certificateSecretName(plan, name) } : undefined,
      ...extraSpec,
    },
  };
}

/** Mounts the certificate of the brokers where their `MEMBER_FUNCTIONS` read it. */
function withToolLogin(plan: WorkloadPlan, component: ComponentPlan): ComponentPlan {
  const { name, pod } = component;
  if (name !== BROKER || !usesMutualTls(plan)) return component;
  const login = { path: '/mnt/cdk8s-data/tls/admin', secretName: certificateSecretName(plan, name) };
  return { ...component, pod: { ...pod, mounts: [...(pod?.mounts ?? []), login] } };
}

/** Whether the brokers or the controllers keep running when the cluster is removed from the program. */
export function keepsMembers({ components }: WorkloadPlan): boolean {
  return components.some(({ volumes }) => volumes![0].retain !== false);
}

function podTemplate(path: string, plan: WorkloadPlan, component: ComponentPlan): Fields {
  const { name, pod, termination, runAsUser } = component;
  const { nodeSelector, priorityClassName, tolerations } = podSpecAdditions(pod);
  return {
    affinity: withNodeSelector(affinity(plan, component), nodeSelector),
    annotations: mergePodAnnotations(path, name, scrapeAnnotationsForPort(plan, PORTS.metrics), pod),
    envVars: orNone(addedVariables(pod)),
    labels: mergePodLabels(path, name, selectorLabels(plan, name), pod),
    podSecurityContext: podSecurity(plan.site, runAsUser),
    priorityClassName,
    resources: withContainerLimits(plan.site, resourceRequirements(component.resources)),
    // it is not known whether the image works with a read-only root file system
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } } satisfies k8s.SecurityContext,
    serviceAccountName: serviceAccountName(plan, name),
    terminationGracePeriodSeconds: termination?.gracePeriodSeconds,
    tolerations,
    topologySpreadConstraints: topologySpread(plan, component),
  };
}
