import { VolcanoProps } from './props';
import { refuse } from '../../../../core/guarantees/message';
import { orNone, withoutUndefined } from '../../../../core/plan/absent';
import { apartByAffinity, notInChart, podValues, pullSecrets } from '../../../../operators/install/helm';
import { Asked } from '../../../../operators/install/installation';
import { namespaceTerms } from '../../../../operators/install/namespace-choice';
import { Quantities } from '../../../../operators/vendor/controller-choice';
import { Watched } from '../../../../operators/vendor/watched';

/** The components of Volcano, by their keys in the values and their pod labels. */
const PARTS = { admission: 'volcano-admission', controller: 'volcano-controller', scheduler: 'volcano-scheduler' };

/** Returns the values for the chart: installer/helm/chart/volcano/values.yaml at the tag v1.15.1. */
export function volcanoValues(
  asked: Asked,
  { pods, imageRegistry }: VolcanoProps,
  never: string[],
  watched: Watched,
  resources: Record<string, Quantities | undefined>,
): Record<string, any> {
  const { path, replicas, site } = asked;
  notInChart(path, pods, 'annotations', 'environment', 'priorityClass');
  const { nodeSelector, tolerations } = podValues(path, pods);
  const secrets = pullSecrets(pods).imagePullSecrets ?? [];
  if (secrets.length > 1) {
    refuse({
      path,
      what: 'pods.imagePullSecrets',
      got: `${secrets.length}`,
      expected: 'only one, because the chart supports no more',
      change: 'put the credentials of all registries into one Secret',
    });
  }
  const each = (values: (part: string, label: string) => Record<string, any>) =>
    Object.assign({}, ...Object.entries(PARTS).map(([part, label]) => values(part, label)));
  return withoutUndefined({
    basic: orNone({
      ...(secrets.length > 0 && { image_pull_secret: secrets[0].name }),
      image_registry: imageRegistry,
    }),
    custom: withoutUndefined({
      ...(replicas !== undefined && each((part) => ({ [`${part}_replicas`]: replicas }))),
      ...(replicas !== undefined &&
        replicas > 1 && {
          leader_elect_enable: true,
          ...each((part, app) => ({ [`${part}_affinity`]: apartByAffinity({ app }, site) })),
        }),
      ...each((part) => (resources[part] ? { [`${part}_resources`]: resources[part] } : {})),
      ...each((part) => withoutUndefined({ [`${part}_podLabels`]: orNone(pods?.labels) })),
      default_ns: orNone(nodeSelector),
      default_tolerations: orNone(tolerations),
      webhooks_namespace_selector_expressions: namespaceTerms(watched, asked.namespaceName, ...never),
    }),
  });
}
