import { Judgement, RuleDefinition } from './rule-definition';
import { CLUSTER_ID_VARIABLES } from '../../../catalogue/cluster-ids';
import { KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { at, mapsOf } from '../../../core/manifests/value';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { contentFields } from '../configuration';
import { Difference } from '../difference';
import { counterpartOf } from '../lookup';
import { claimTemplatesOf, templateOf, templatePath, usersOf } from '../workload';
import { World } from '../world';

const KEEP =
  'the volumes contain the old id, and members refuse to start with another one: write the old id again. For a new cluster, use another name';

export const CLUSTER_ID: RuleDefinition = {
  id: 'change/cluster-id',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Members with volumes keep the id of their cluster. Their volumes contain the id too, and members refuse to start with another one.',
  source:
    'Kafka, MetaPropertiesEnsemble ("Invalid cluster.id"): ' +
    'https://github.com/apache/kafka/blob/trunk/metadata/src/main/java/org/apache/kafka/metadata/properties/MetaPropertiesEnsemble.java',
  judge: (change, open, world) => {
    const { kind, before, after } = change;
    const content = contentFields(change, open);
    if (after && content.length > 0) return inContent(after, content, world);
    const path = templatePath(kind);
    if (!path || !before || !after || claimTemplatesOf(before).length === 0) return [];
    const variables = CLUSTER_ID_VARIABLES.map((name) => `[${name}]`);
    return under(open, path)
      .filter(
        (field) =>
          field.path.some((step) => variables.includes(step)) && field.was !== undefined && field.is !== undefined,
      )
      .map((field) => ({ ...field, todo: KEEP }));
  },
};

/** Judges an id that existing members read from a Secret or a ConfigMap. */
function inContent(source: KubeObject, fields: Difference[], world: World): Judgement[] {
  const keys = usersOf(world, source)
    .filter((user) => claimTemplatesOf(counterpartOf(user, world.previous)).length > 0)
    .flatMap((user) => idKeys(user, source));
  const todo = `${KEEP}. If a Helm chart generates a random id each time it is rendered, set the id in its values`;
  return fields
    .filter(({ path, was, is }) => keys.includes(path[1]) && was !== undefined && is !== undefined)
    .map((field) => ({ ...field, todo }));
}

/** Returns the keys of a Secret or a ConfigMap from which a workload reads the id. */
function idKeys(workload: KubeObject, source: KubeObject): unknown[] {
  const prefix = source.kind === 'Secret' ? 'secret' : 'configMap';
  const isSource = (reference: unknown) => at(reference, 'name') === nameOf(source).name;
  const containers = ['containers', 'initContainers'].flatMap((list) => mapsOf(at(templateOf(workload), 'spec', list)));
  return containers.flatMap(({ env, envFrom }) => [
    ...mapsOf(env)
      .filter(({ name }) => CLUSTER_ID_VARIABLES.includes(name))
      .map((variable) => at(variable, 'valueFrom', `${prefix}KeyRef`))
      .filter(isSource)
      .map(({ key }) => key),
    ...(mapsOf(envFrom).some((from) => isSource(from[`${prefix}Ref`])) ? CLUSTER_ID_VARIABLES : []),
  ]);
}
