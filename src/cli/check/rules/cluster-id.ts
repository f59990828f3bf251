import { ChangeJudgement, ChangeRule } from './rule-definition';
import { SUPPORTED_SYSTEMS } from '../../../catalogue/systems';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { containersOfPod } from '../../../core/manifests/pod-specs';
import { at, asMaps } from '../../../core/manifests/value';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { findCounterpart } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { configDataDifferences } from '../workloads/configuration';
import { findPodTemplate, templatePath, workloadsReading } from '../workloads/workload';

const CLUSTER_ID_VARIABLES = SUPPORTED_SYSTEMS.flatMap((system) => system.clusterIdVariables ?? []);

const KEEP_ID_REMEDY =
  'the volumes contain the old id, and members refuse to start with another one: write the old id again. For a new cluster, use another name';

export const CLUSTER_ID: ChangeRule = {
  id: 'change/cluster-id',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Members with volumes keep the id of their cluster. Their volumes contain the id too, and members refuse to start with another one.',
  source:
    'Kafka, MetaPropertiesEnsemble ("Invalid cluster.id"): ' +
    'https://github.com/apache/kafka/blob/trunk/metadata/src/main/java/org/apache/kafka/metadata/properties/MetaPropertiesEnsemble.java',
  judge: (change, remaining, diff) => {
    const { kind, before, after } = change;
    const dataFields = configDataDifferences(change, remaining);
    if (after && dataFields.length > 0) return judgeIdInConfig(after, dataFields, diff);
    const path = templatePath(kind);
    if (!path || !before || !after || claimTemplatesOf(before).length === 0) return [];
    const variables = CLUSTER_ID_VARIABLES.map((name) => `[${name}]`);
    return differencesUnder(remaining, path)
      .filter(
        (field) =>
          field.path.some((step) => variables.includes(step)) && field.was !== undefined && field.is !== undefined,
      )
      .map((field) => ({ ...field, remedy: KEEP_ID_REMEDY, impossible: true }));
  },
};

/** Judges an id that existing members read from a Secret or a ConfigMap. */
function judgeIdInConfig(source: KubeObject, fields: Difference[], diff: ManifestDiff): ChangeJudgement[] {
  const keys = workloadsReading(diff, source)
    .filter((user) => claimTemplatesOf(findCounterpart(user, diff.previous)).length > 0)
    .flatMap((user) => idKeys(user, source));
  const remedy = `${KEEP_ID_REMEDY}. If a Helm chart generates a random id each time it is rendered, set the id in its values`;
  return fields
    .filter(({ path, was, is }) => keys.includes(path[1]) && was !== undefined && is !== undefined)
    .map((field) => ({ ...field, remedy, impossible: true }));
}

/** Returns the keys of a Secret or a ConfigMap from which a workload reads the id. */
function idKeys(workload: KubeObject, source: KubeObject): unknown[] {
  const prefix = source.kind === 'Secret' ? 'secret' : 'configMap';
  const isSource = (reference: unknown) => at(reference, 'name') === objectNameOf(source).name;
  const containers = containersOfPod(findPodTemplate(workload)?.spec);
  return containers.flatMap(({ env, envFrom }) => [
    ...asMaps(env)
      .filter(({ name }) => CLUSTER_ID_VARIABLES.includes(name))
      .map((variable) => at(variable, 'valueFrom', `${prefix}KeyRef`))
      .filter(isSource)
      .map(({ key }) => key),
    ...(asMaps(envFrom).some((from) => isSource(from[`${prefix}Ref`])) ? CLUSTER_ID_VARIABLES : []),
  ]);
}
