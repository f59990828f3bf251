import { KubeObject } from '../kubernetes/api';

/** An intentional defect of the manifests, for negative controls. */
export type Defect = (objects: KubeObject[]) => KubeObject[];

export function withDefects(manifests: KubeObject[], defects: readonly Defect[]): KubeObject[] {
  return defects.reduce((objects, defect) => defect(objects), manifests);
}
