import { CloudNativePgProps } from './props';
import { CHARTS } from './release';
import { refuse } from '../../../core/guarantees/message';
import { Fields } from '../../../core/manifests/value';
import { PodPlan } from '../../../core/plan';
import { orNone, withoutUndefined } from '../../../core/plan/absent';
import { shown } from '../../../core/props/values';
import { withoutPrefix } from '../../../core/props/version';
import { moved, podValues, pullSecrets } from '../../../operators/install/helm';
import { Asked } from '../../../operators/install/installation';
import { apart } from '../../../operators/vendor/controller';
import { Quantities } from '../../../operators/vendor/controller-choice';
import { CatalogueEntry, isVersion } from '../../../operators/vendor/entry';

/** A label of the operator's pods, in the release and in the chart. */
export const OPERATOR_LABELS = { 'app.kubernetes.io/name': 'cloudnative-pg' };

/** Returns the values for the operator's chart: charts/cloudnative-pg/values.yaml 0.29.0. */
export function cloudNativePgValues(
  asked: Asked,
  { version, pods, imageRegistry }: CloudNativePgProps,
  additionalEnv: Fields[],
  resources: Quantities | undefined,
): Fields {
  return withoutUndefined({
    image: { ...moved(imageRegistry, 'cloudnative-pg/cloudnative-pg'), tag: version },
    replicaCount: asked.replicas,
    ...((asked.replicas ?? 1) > 1 && { topologySpreadConstraints: apart(OPERATOR_LABELS, asked.site) }),
    resources,
    ...podsValues(asked.path, pods),
    additionalEnv: orNone(additionalEnv),
  });
}

/** Returns the values for pods that the charts of the operator and of its plugin share. */
export function podsValues(path: string, pods: PodPlan | undefined): Fields {
  return withoutUndefined({
    ...podValues(path, pods),
    ...pullSecrets(pods),
    podLabels: orNone(pods?.labels),
    podAnnotations: orNone(pods?.annotations),
  });
}

/** Checks the version of a chart. The project numbers its charts independently of the releases that they install. */
export function chartVersionOf(
  { path, byHelm }: Asked,
  what: string,
  given: string | undefined,
  { name }: CatalogueEntry,
  appVersion: string,
): string | undefined {
  if (!byHelm && given !== undefined) {
    refuse({
      path,
      what,
      got: shown(given),
      expected: 'no value, because a vendored release has no chart',
      change: 'remove it, or write install: OperatorInstall.argoCd()',
    });
  }
  if (byHelm && !isVersion(withoutPrefix(String(given)))) {
    refuse({
      path,
      what,
      got: given === undefined ? 'none' : shown(given),
      expected: `the version of the chart with the app version ${appVersion}, because the project numbers its charts separately`,
      change: `write the chart version that this lists: helm repo add cnpg ${CHARTS}; helm search repo cnpg/${name} --versions`,
    });
  }
  return given && withoutPrefix(given);
}
