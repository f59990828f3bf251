// Negative controls: manifests with one defect each. The experiments must detect them, or they prove nothing.
import { KubeObject } from '../../harness/kubernetes/api';

type Break = (object: KubeObject) => KubeObject | undefined;

const workload =
  (change: (spec: KubeObject['spec']) => void): Break =>
  (object) => {
    if (object.kind !== 'StatefulSet') {
      return object;
    }
    const copy = structuredClone(object);
    change(copy.spec);
    return copy;
  };

/**
 * Members are Ready as soon as they start, and stop without waiting. They don't see the record that the cluster had
 * data: it is written once a broker is Ready, so here it could keep all new brokers waiting for each other.
 */
export const withoutReadinessProbe: Break = workload((spec) => {
  const [member] = spec.template.spec.containers;
  delete member.readinessProbe;
  delete member.lifecycle;
  delete spec.minReadySeconds;
  member.volumeMounts = member.volumeMounts.filter(({ name }: { name: string }) => name !== 'cdk8s-data-initialized');
});

export const withoutBudget: Break = (object) => (object.kind === 'PodDisruptionBudget' ? undefined : object);

/** Pods are started one after the other, although the first needs the others to start. */
export const oneAfterTheOther: Break = workload((spec) => {
  spec.podManagementPolicy = 'OrderedReady';
});

/** Placement is only a preference. */
export const softPlacement: Break = workload((spec) => {
  const pod = spec.template.spec;
  const terms = pod.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution;
  pod.affinity.podAntiAffinity = {
    preferredDuringSchedulingIgnoredDuringExecution: terms.map((podAffinityTerm: unknown) => ({
      weight: 100,
      podAffinityTerm,
    })),
  };
  for (const constraint of pod.topologySpreadConstraints) {
    constraint.whenUnsatisfiable = 'ScheduleAnyway';
    delete constraint.minDomains;
  }
});

/** The rebalance task never checks whether its throttles were removed. */
export const withoutLifting: Break = (object) => {
  const script = object.data?.['rebalance.sh'];
  if (!script) {
    return object;
  }
  const kept = script
    .replace('reassign --verify ', 'reassign --verify --preserve-throttles ')
    .replace('lift_throttles && unregister', 'unregister');
  if (kept.includes('lift_throttles &&') || !kept.includes('--preserve-throttles')) {
    throw new Error('rebalance.sh has changed: this defect has no effect');
  }
  return { ...object, data: { ...object.data, 'rebalance.sh': kept } };
};

/** Combines several defects. */
export function all(...breaks: Break[]): Break {
  return (object) => breaks.reduce<KubeObject | undefined>((o, b) => o && b(o), object);
}
