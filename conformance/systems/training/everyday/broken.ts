// Negative controls: manifests with one defect each.
import { EVALUATION } from './declared';
import { KubeObject } from '../../../harness/kubernetes/api';

function changed(objects: KubeObject[], kind: string, change: (object: KubeObject) => void): KubeObject[] {
  const copy: KubeObject[] = JSON.parse(JSON.stringify(objects));
  copy.filter((object) => object.kind === kind).forEach(change);
  return copy;
}

export function withoutAffinity(objects: KubeObject[]): KubeObject[] {
  return changed(objects, 'Job', ({ spec }) => delete spec.template.spec.affinity);
}

/**
 * The failures of all trials count against one limit, as in other Jobs. One trial runs at a time, so that the failing
 * one is not overtaken.
 */
export function withSharedLimit(objects: KubeObject[]): KubeObject[] {
  return changed(objects, 'Job', ({ spec }) => {
    if (spec.backoffLimitPerIndex === undefined) {
      return;
    }
    Object.assign(spec, {
      backoffLimit: spec.backoffLimitPerIndex,
      backoffLimitPerIndex: undefined,
      podFailurePolicy: undefined,
      parallelism: 1,
    });
  });
}

/** The evaluation is a Job from the beginning. */
export function notWaiting(objects: KubeObject[]): KubeObject[] {
  return changed(objects, 'CronJob', (object) => {
    if (object.metadata.name.startsWith(EVALUATION)) {
      Object.assign(object, { kind: 'Job', spec: object.spec.jobTemplate.spec });
    }
  });
}

export function withSharedFolder(objects: KubeObject[]): KubeObject[] {
  return changed(objects, 'CronJob', ({ spec }) => {
    const variable = spec.jobTemplate.spec.template.spec.containers[0].env.find(
      ({ name }: { name: string }) => name === 'CHECKPOINT_DIR',
    );
    variable.value = variable.value.replace('$(RUN_ID)', 'shared');
  });
}

export function withoutProbe(objects: KubeObject[]): KubeObject[] {
  return changed(objects, 'Job', ({ spec }) => delete spec.template.spec.containers[0].livenessProbe);
}

/** Evictions don't count, which is the default. */
export function ignoringEvictions(objects: KubeObject[]): KubeObject[] {
  return changed(
    objects,
    'Job',
    ({ spec }) => (spec.podFailurePolicy.rules.find((rule: object) => 'onPodConditions' in rule).action = 'Ignore'),
  );
}

/** Each mount of a claim has its own volume. Before Kubernetes 1.35 such a pod never starts. */
export function withVolumeForEachMount(objects: KubeObject[]): KubeObject[] {
  return changed(objects, 'Job', ({ spec }) => {
    const { volumes, containers } = spec.template.spec;
    const mounts: { name: string }[] = containers[0].volumeMounts;
    for (const volume of volumes.filter((each: object) => 'persistentVolumeClaim' in each)) {
      const [, ...others] = mounts.filter(({ name }) => name === volume.name);
      for (const [at, mount] of others.entries()) {
        mount.name = `${volume.name}-${at}`;
        volumes.push({ ...volume, name: mount.name });
      }
    }
  });
}
