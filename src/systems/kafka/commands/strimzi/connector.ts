import { Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, labelOf, objectNameOf } from '../../../../core/manifests/kube-object';
import { at, Fields, asMap } from '../../../../core/manifests/value';
import { STRIMZI_CLUSTER_LABEL } from '../../strimzi/identity';
import {
  connectorSettingChanges,
  isRenamedConnector,
  isSameCapture,
  REMOVED_CONNECTOR_EFFECT,
  describeConnectorRename,
} from '../changes/connect';

/** The effects of changes to a KafkaConnector. */
export const CONNECTOR_KIND: KnownKind = {
  deletionEffect: REMOVED_CONNECTOR_EFFECT,
  consequences: (before, after, { previous, next }) => {
    if (before) {
      return connectorSettingChanges(readConnectorSettings(before), readConnectorSettings(after)).map((change) => ({
        ...change,
        path: ['spec', 'config', ...change.path],
      }));
    }
    const nextNames = connectorsOfSameWorkers(after, next).map((connector) => objectNameOf(connector).name);
    const removed = connectorsOfSameWorkers(after, previous).filter(
      (connector) => !nextNames.includes(objectNameOf(connector).name),
    );
    const settings = readConnectorSettings(after);
    const predecessor = removed.map(readConnectorSettings).find((each) => isSameCapture(each, settings));
    if (predecessor) {
      // An added object has only one finding. The remedy names all changed settings.
      return connectorSettingChanges(predecessor, settings)
        .slice(0, 1)
        .map((change) => ({ ...change, path: [] }));
    }
    const renamed = removed.some((connector) => isRenamedConnector(readConnectorSettings(connector), settings));
    return renamed
      ? [{ effect: Effect.STATE_LOST, path: [], remedy: describeConnectorRename(objectNameOf(after).name) }]
      : [];
  },
};

function readConnectorSettings(connector: KubeObject): Fields {
  return { ...asMap(at(connector, 'spec', 'config')), 'connector.class': at(connector, 'spec', 'class') };
}

/** Returns the connectors of the same workers. */
function connectorsOfSameWorkers(connector: KubeObject, objects: KubeObject[]): KubeObject[] {
  const workersKey = (object: KubeObject) =>
    `${object.kind} ${objectNameOf(object).namespace} ${labelOf(object, STRIMZI_CLUSTER_LABEL)}`;
  return objects.filter((object) => workersKey(object) === workersKey(connector));
}
