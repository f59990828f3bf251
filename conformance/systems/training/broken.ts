// Negative controls: manifests with one defect each.
import { KubeObject } from '../../harness/kubernetes/api';

const INDEX = 'JOB_COMPLETION_INDEX';

/** The index is declared after the variables that refer to it, where Kubernetes would add it. */
export function indexLast(objects: KubeObject[]): KubeObject[] {
  return objects.map((object) => {
    if (object.kind !== 'Job') {
      return object;
    }
    const { template } = object.spec,
      [first, ...others] = template.spec.containers;
    const isIndex = ({ name }: { name: string }) => name === INDEX;
    const env = [...first.env.filter((each: { name: string }) => !isIndex(each)), ...first.env.filter(isIndex)];
    return {
      ...object,
      spec: {
        ...object.spec,
        template: { ...template, spec: { ...template.spec, containers: [{ ...first, env }, ...others] } },
      },
    };
  });
}

/** There is no Service, so pods have no host names. */
export function nameless(objects: KubeObject[]): KubeObject[] {
  return objects.filter(({ kind }) => kind !== 'Service');
}
