import { KubeflowTrainerProps } from './props';
import { refuse } from '../../../../core/guarantees/message';
import {
  apartByAffinity,
  notInChart,
  podValues,
  pullSecrets,
  unlessEmpty,
  variables,
} from '../../../../operators/install/helm';
import { Asked } from '../../../../operators/install/installation';
import { Quantities } from '../../../../operators/vendor/controller';

/** Returns the values for the chart: charts/kubeflow-trainer/values.yaml at the tag v2.3.0. */
export function trainerValues(
  asked: Asked,
  { pods, imageRegistry, jobSet }: KubeflowTrainerProps,
  release: string,
  resources: Quantities | undefined,
): Record<string, any> {
  if (imageRegistry !== undefined && jobSet === undefined) {
    refuse({
      path: asked.path,
      what: 'imageRegistry',
      got: `'${imageRegistry}'`,
      expected: 'no value without jobSet, because it does not apply to the JobSet controller in the chart',
      change: 'write jobSet: new JobSetController(...)',
    });
  }
  notInChart(asked.path, pods, 'priorityClass');
  const several = asked.replicas !== undefined && asked.replicas > 1;
  return {
    ...(jobSet ? { jobset: { install: false } } : {}),
    ...unlessEmpty('image', {
      ...(imageRegistry === undefined ? {} : { registry: imageRegistry }),
      ...unlessEmpty('pullSecrets', pullSecrets(pods).imagePullSecrets),
    }),
    ...unlessEmpty('manager', {
      ...(asked.replicas === undefined ? {} : { replicas: asked.replicas }),
      ...(several
        ? {
            affinity: apartByAffinity(
              { 'app.kubernetes.io/instance': release, 'app.kubernetes.io/component': 'manager' },
              asked.site,
            ),
          }
        : {}),
      ...(resources ? { resources } : {}),
      ...podValues(asked.path, pods),
      ...unlessEmpty('labels', pods?.labels),
      ...unlessEmpty('podAnnotations', pods?.annotations),
      ...unlessEmpty('env', variables(pods)),
    }),
  };
}
