/*
 * Checks the version of Kubernetes, the kinds that it serves, and the operators behind them.
 */

import { findApiResource } from './access';
import {
  objectReferences,
  PreflightCheck,
  PreflightFinding,
  formatDistinctNames,
  findingsOrPassed,
  unreadableFinding,
} from './finding';
import { initAndMainContainers, CRD_KIND, RequiredPodSet, ManifestRequirements } from './requirements';
import { OPERATOR_CATALOGUE } from '../../catalogue/operators';
import { CONSTRUCTS } from '../../catalogue/systems';
import { formatCount } from '../../core/guarantees/words';
import { isStandardKind } from '../../core/manifests/kinds';
import { groupKindOf, KubeObject, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { at, asMaps } from '../../core/manifests/value';
import {
  MIN_KUBERNETES_MINOR,
  MINOR_WITH_NATIVE_SIDECARS,
  MINOR_WITH_SUCCESS_POLICY,
  MINOR_WITH_ZONE_ON_POD,
} from '../../core/platform/kubernetes-version';
import { ZONE_LABEL } from '../../core/platform/site';
import { CERT_MANAGER } from '../../operators/cert-manager/release';
import { PROMETHEUS_OPERATOR } from '../../operators/prometheus/release';
import { CatalogueEntry, isVersion, findVersionProblem } from '../../operators/vendor/entry';
import { MINOR_WITH_LIMIT_PER_INDEX } from '../../render/builtin/jobs/sweep';
import { NAME_LABEL } from '../../render/builtin/names';
import { groupOfVersion } from '../cluster/lists';
import {
  findControllers,
  findOperatorOfGroup,
  findRefusedOperator,
  findVersionedImage,
  isController,
} from '../cluster/operators';

/** Returns 34 for `v1.34.2-gke.1500`. */
export function parseKubernetesMinor(version: string): number {
  return Number(/^v?1\.(\d+)/.exec(version)?.[1]);
}

function jobSpecOf({ source }: RequiredPodSet): unknown {
  return at(source, 'spec', 'jobTemplate', 'spec') ?? source.spec;
}

/** Whether the pods read the zone label from their own metadata. */
function readsZoneOfPod({ spec, labels }: RequiredPodSet): boolean {
  const variables = initAndMainContainers(spec).flatMap(({ env }) => asMaps(env));
  return (
    variables.some((variable) => String(at(variable, 'valueFrom', 'fieldRef', 'fieldPath')).includes(ZONE_LABEL)) ||
    CONSTRUCTS.get(labels[NAME_LABEL])?.readsZoneOfPod?.(variables.map(({ name }) => name)) === true
  );
}

/** The features that an older API server drops or lacks without an error. */
const VERSIONED_FEATURES: readonly [name: string, minor: number, isUsedBy: (pods: RequiredPodSet) => boolean][] = [
  [
    'sidecar containers',
    MINOR_WITH_NATIVE_SIDECARS,
    ({ spec }) => asMaps(spec.initContainers).some((one) => one.restartPolicy === 'Always'),
  ],
  [
    'backoffLimitPerIndex',
    MINOR_WITH_LIMIT_PER_INDEX,
    (pods) => at(jobSpecOf(pods), 'backoffLimitPerIndex') !== undefined,
  ],
  ['successPolicy', MINOR_WITH_SUCCESS_POLICY, (pods) => at(jobSpecOf(pods), 'successPolicy') !== undefined],
  ['the zone label on pods', MINOR_WITH_ZONE_ON_POD, readsZoneOfPod],
];

export const checkVersion: PreflightCheck = ({ podSets }, { version }) => {
  if ('failure' in version) return [unreadableFinding('the version', version)];
  const minor = parseKubernetesMinor(version.value);
  if (minor < MIN_KUBERNETES_MINOR) {
    return [
      {
        outcome: 'failed',
        text: `Kubernetes 1.${minor} is too old`,
        fix: `upgrade the cluster to 1.${MIN_KUBERNETES_MINOR} or later`,
      },
    ];
  }
  const findings = VERSIONED_FEATURES.flatMap(([name, since, isUsedBy]): PreflightFinding[] => {
    const users = minor < since ? podSets.filter(isUsedBy).map(({ source }) => source) : [];
    const text = `Kubernetes 1.${minor} lacks ${name}, which came with 1.${since}`;
    const fix = `write kubernetesVersion: '1.${minor}' in the platform`;
    return users.length === 0 ? [] : [{ outcome: 'failed', text, objects: objectReferences(...users), fix }];
  });
  return findingsOrPassed(findings, `Kubernetes ${version.value}`);
};

function installHint(operator: CatalogueEntry): string {
  const step = `install ${operator.name}, or add the construct ${operator.constructName} (docs/gitops.md#install-operators)`;
  if (operator === CERT_MANAGER) return `${step}, or bring your own with Certificates.secrets()`;
  return operator === PROMETHEUS_OPERATOR ? `${step}, or choose another scrape in metrics (docs/metrics.md)` : step;
}

function hasCrdInManifests({ inventory }: ManifestRequirements, object: KubeObject): boolean {
  return inventory
    .ofKind(CRD_KIND)
    .some(({ spec }) => `${spec?.group}/${at(spec, 'names', 'kind')}` === groupKindOf(object));
}

export const checkKinds: PreflightCheck = (requirements, { resources, versionsByGroup }) => {
  const { objects } = requirements.inventory;
  const missing = objects.filter(
    (object) => !findApiResource(object, resources) && !hasCrdInManifests(requirements, object),
  );
  const findings = [...groupByKeys(missing, ({ apiVersion }) => [apiVersion])].map(
    ([apiVersion, unserved]): PreflightFinding => {
      const read = resources.get(apiVersion);
      if (read && 'failure' in read) return unreadableFinding(`the kinds of ${apiVersion}`, read);
      const group = groupOfVersion(apiVersion);
      const operator = findOperatorOfGroup(group);
      const others = (versionsByGroup.get(group) ?? []).filter((one) => one !== apiVersion);
      const text = `the cluster has no ${formatDistinctNames(unserved.map(({ kind }) => kind))} in ${apiVersion}${others.length > 0 ? `; it serves ${formatDistinctNames(others)}` : ''}`;
      if (!operator && isStandardKind(groupKindOf(unserved[0]))) {
        return {
          outcome: 'failed',
          text,
          fix: "write the cluster's version as kubernetesVersion in the platform, or upgrade it",
        };
      }
      const fix = operator ? installHint(operator) : `install the CRDs of ${group}`;
      if (requirements.hasReleases) {
        return { outcome: 'warning', text, fix: `${fix}, unless a release of these manifests does` };
      }
      return { outcome: 'failed', text, fix };
    },
  );
  const kinds = new Set(objects.map(groupKindOf)).size;
  return findingsOrPassed(findings, `${formatCount(kinds, 'kind')}, which the cluster serves or the manifests define`);
};

function operatorFindings(
  operator: CatalogueEntry,
  namespaces: readonly string[],
  deployments: readonly KubeObject[],
): PreflightFinding[] {
  const { name } = operator;
  const controllers = deployments.filter((deployment) => isController(operator, deployment));
  if (controllers.length === 0) {
    // without known images, its Deployment may only have another name
    const outcome = operator.versionedImages ? 'failed' : 'warning';
    return [
      { outcome, text: `the cluster has the CRDs of ${name}, but no Deployment of it`, fix: installHint(operator) },
    ];
  }
  const unwatched = namespaces.filter((one) => findControllers(operator, controllers, one).length === 0);
  const responsible = [...new Set(namespaces.flatMap((one) => findControllers(operator, controllers, one)))];
  const findings = responsible.flatMap((deployment): PreflightFinding[] => {
    const place = `${namespaceOf(deployment)}/${objectNameOf(deployment).name}`;
    if (!(deployment.status?.availableReplicas > 0)) {
      const fix = `start it; cdk8s-data status -n ${namespaceOf(deployment)} names the cause`;
      return [{ outcome: 'failed', text: `${name} does not run: the Deployment ${place} has no available pod`, fix }];
    }
    const version = /:v?([\d.]+)(@.*)?$/.exec(findVersionedImage(operator, deployment) ?? '')?.[1] ?? '';
    const problem = isVersion(version) ? findVersionProblem(operator, version) : undefined;
    if (!problem) return [];
    const text = `${name} has the version ${version}; expected ${problem.expected}`;
    return [{ outcome: operator.minVersionReason ? 'failed' : 'warning', text, fix: `upgrade ${name}` }];
  });
  if (unwatched.length === 0) return findings;
  const fix = `add the namespace to those of ${name} (docs/gitops.md#install-operators)`;
  return [...findings, { outcome: 'failed', text: `${name} does not watch ${formatDistinctNames(unwatched)}`, fix }];
}

export const checkOperators: PreflightCheck = (requirements, { deployments, resources }) => {
  const declared = requirements.inventory.ofKind('apps/Deployment');
  // checkKinds reports missing CRDs. The Prometheus operator is not required, because other collectors also read its
  // resources.
  const operated = requirements.inventory.objects.filter((object) => findApiResource(object, resources));
  const byGroup = groupByKeys(operated, ({ apiVersion }) =>
    [findOperatorOfGroup(groupOfVersion(apiVersion))?.name ?? []].flat(),
  );
  const needed = OPERATOR_CATALOGUE.filter(
    (operator) =>
      byGroup.has(operator.name) &&
      operator !== PROMETHEUS_OPERATOR &&
      !declared.some((one) => isController(operator, one)),
  );
  if (needed.length === 0) return [];
  const names = formatDistinctNames(needed.map(({ name }) => name));
  if ('failure' in deployments) return [unreadableFinding(`the Deployments of ${names}`, deployments)];
  const findings = needed.flatMap((operator) =>
    operatorFindings(operator, [...new Set(byGroup.get(operator.name)?.map(namespaceOf))], deployments.value),
  );
  const refusals = operated.flatMap((resource): PreflightFinding[] => {
    const refused = findRefusedOperator(resource, requirements.inventory, deployments.value);
    if (!refused) return [];
    const { policy, text, fix } = refused;
    return [{ outcome: 'failed', text: `a NetworkPolicy ${text}`, objects: objectReferences(policy), fix }];
  });
  const adjusted = [...findings, ...refusals].map((one): PreflightFinding =>
    requirements.hasReleases ? { ...one, outcome: 'warning' } : one,
  );
  return findingsOrPassed(adjusted, `running: ${names}`);
};
