import { Judgement, RuleDefinition } from './rule-definition';
import { jsonText } from '../../../core/manifests/json-text';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, mapsOf } from '../../../core/manifests/value';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { Difference } from '../difference';
import { claimMountsOf } from '../mounts';
import { Path } from '../path';
import { templateOf, templatePath } from '../workload';

export const CLAIM_REFERENCE: RuleDefinition = {
  id: 'change/claim-reference',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Pods keep using the same PVCs, and the same folders in them. With another PVC or `subPath`, or without the mount, they start without their data.',
  source:
    'Kubernetes, Persistent Volumes, Claims As Volumes: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#claims-as-volumes; ' +
    'Kubernetes, Volumes, Using subPath: https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath',
  judge: ({ kind, before, after }, open) => {
    const path = templatePath(kind);
    if (!path || !before || !after) return [];
    const ofClaims = otherClaims(before, after, under(open, [...path, 'spec', 'volumes']));
    return ofClaims.length > 0 ? ofClaims : otherMounts(before, after, open, path);
  },
};

function otherClaims(before: KubeObject, after: KubeObject, volumes: Difference[]): Judgement[] {
  const [was, is] = [before, after].map((object) => claims(templateOf(object)));
  const left = was.filter((claim) => !is.includes(claim));
  const todo = `pods no longer use PVC ${left.join(', ')}: copy the data that they need first, in a separate change; the PVC itself is kept`;
  return volumes.filter((field) => names(field.was, left)).map((field) => ({ ...field, todo }));
}

/** Another `mountPath` alone is not reported, because the settings of the program usually change with it. */
function otherMounts(before: KubeObject, after: KubeObject, open: Difference[], template: Path): Judgement[] {
  const mounts = claimMountsOf(after);
  // pods have written nothing to a read-only mount, such as one version of a model
  return claimMountsOf(before)
    .filter(({ readOnly }) => !readOnly)
    .flatMap(({ container, volume, claim, mountPath, subPath }) => {
      const ofClaim = mounts.filter((mount) => mount.claim === claim);
      const successor = ofClaim.find((mount) => mount.container === container && mount.mountPath === mountPath);
      if (successor ? successor.subPath === subPath : ofClaim.length > 0) return [];
      const todo = successor
        ? `${mountPath} shows another folder of PVC ${claim}, so the pods start without their data: keep the subPath, or move the data first`
        : `no container mounts PVC ${claim}, so the pods start without their data: keep the mount at ${mountPath}`;
      const list = [...template, 'spec', 'containers', `[${container}]`, 'volumeMounts'];
      // mounts are compared by their position if a volume is mounted twice
      const named = under(open, [...list, `[${volume}]`]);
      return (named.length > 0 ? named : under(open, list)).map((field) => ({ ...field, todo }));
    });
}

function claims(template: Fields | undefined): string[] {
  return mapsOf(at(template, 'spec', 'volumes'))
    .map((volume) => at(volume, 'persistentVolumeClaim', 'claimName'))
    .filter((name) => typeof name === 'string');
}

function names(value: unknown, claimNames: string[]): boolean {
  const text = jsonText(value ?? null);
  return claimNames.some((name) => text.includes(jsonText(name)));
}
