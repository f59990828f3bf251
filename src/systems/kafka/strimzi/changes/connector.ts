import { Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, labelOf, nameOf } from '../../../../core/manifests/kube-object';
import { at, Fields, mapOf } from '../../../../core/manifests/value';
import { changedSettings, isRenamed, REMOVED_CONNECTOR, renamedTo } from '../../connect/changes';
import { CLUSTER_LABEL } from '../render/names';

/** The effects of changes to a KafkaConnector. */
export const CONNECTOR: KnownKind = {
  gone: REMOVED_CONNECTOR,
  consequences: (before, after, { previous, next }) => {
    if (before) {
      return changedSettings(settingsOf(before), settingsOf(after)).map((change) => ({
        ...change,
        path: ['spec', 'config', ...change.path],
      }));
    }
    const kept = connectorsBeside(after, next).map((connector) => nameOf(connector).name);
    const removed = connectorsBeside(after, previous).filter((connector) => !kept.includes(nameOf(connector).name));
    const renamed = removed.some((connector) => isRenamed(settingsOf(connector), settingsOf(after)));
    return renamed ? [{ effect: Effect.STATE_LOST, path: [], todo: renamedTo(nameOf(after).name) }] : [];
  },
};

function settingsOf(connector: KubeObject): Fields {
  return { ...mapOf(at(connector, 'spec', 'config')), 'connector.class': at(connector, 'spec', 'class') };
}

/** Returns the connectors of the same workers. */
function connectorsBeside(connector: KubeObject, objects: KubeObject[]): KubeObject[] {
  const workersOf = (object: KubeObject) =>
    `${object.kind} ${nameOf(object).namespace} ${labelOf(object, CLUSTER_LABEL)}`;
  return objects.filter((object) => workersOf(object) === workersOf(connector));
}
