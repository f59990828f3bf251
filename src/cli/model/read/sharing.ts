/*
 * Finds servers that use one folder at the same time. ReadWriteOnce limits a volume to one node, not to one pod.
 * Source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
 */

import { posix } from 'path';
import { RecognizedServer } from './recognize';
import { objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys } from '../../../core/manifests/lookups';
import { at } from '../../../core/manifests/value';
import { DecidingField } from '../../../support/model/verdict';
import { kindAndName } from '../../../support/model/words';

export interface FolderSharing {
  /** Whether the servers overlap only while a Deployment replaces its pod. */
  readonly onlyDuringRestart: boolean;
  readonly reason: string;
  readonly change: string;
  readonly fields: readonly DecidingField[];
}

export const SEPARATE_CLAIMS_ADVICE = 'give each server its own PVC, with a StatefulSet and volumeClaimTemplates';
export const RECREATE_ADVICE = 'set strategy.type: Recreate';

/** Returns the durable volume of a server, and the path of its data in that volume. */
function findDataLocation({ data, pool }: RecognizedServer): { volume: string; path: string } | undefined {
  if (!data?.mount || pool.storage.value === 'pod') return undefined;
  const { volumeId, subPath, path } = data.mount;
  return {
    volume: volumeId,
    path: posix.join('/', subPath, data.folders[0]?.path.slice(path.length) ?? '').replace(/(?<=.)\/$/, ''),
  };
}

/** Returns the servers that share their folder, each with the cause. */
export function folderSharingByServer(servers: readonly RecognizedServer[]): Map<RecognizedServer, FolderSharing> {
  const keyOf = (server: RecognizedServer) => {
    const place = server.data?.mount?.isSharedByPods ? findDataLocation(server) : undefined;
    return place
      ? [[objectNameOf(server.pool.source).namespace, server.system.engine, place.volume, place.path].join('\n')]
      : [];
  };
  const serversByFolder = groupByKeys(servers, keyOf);
  return new Map(
    servers.flatMap((server) => {
      const other = serversByFolder.get(keyOf(server)[0])?.find(({ pool }) => pool.source !== server.pool.source);
      const sharing = findFolderSharing(server, other);
      return sharing ? [[server, sharing]] : [];
    }),
  );
}

function findFolderSharing(server: RecognizedServer, other: RecognizedServer | undefined): FolderSharing | undefined {
  const {
    pool: { source, replicas, replicasField, storage, restartBatchSize },
    data,
  } = server;
  const volume = findDataLocation(server)?.volume;
  if (volume === undefined) return undefined;
  if (other) {
    const reason = `${kindAndName(other.pool.source)} keeps its data in the same folder of ${volume}`;
    return {
      onlyDuringRestart: false,
      reason,
      change: 'give each server its own PVC',
      fields: [storage.field, other.pool.storage.field],
    };
  }
  // a folder such as /data/$(POD_NAME) is another one in each pod
  if (data?.folders.some(({ path }) => path.includes('$'))) return undefined;
  if (replicas > 1 && data?.mount?.isSharedByPods) {
    const reason = `${replicas} pods keep their data in the same folder of ${volume}`;
    return { onlyDuringRestart: false, reason, change: SEPARATE_CLAIMS_ADVICE, fields: [storage.field, replicasField] };
  }
  if (source.kind !== 'Deployment' || at(source, 'spec', 'strategy', 'type') === 'Recreate') return undefined;
  return {
    onlyDuringRestart: true,
    reason: `the new pod starts while the old one still uses ${volume}`,
    change: RECREATE_ADVICE,
    fields: [restartBatchSize.field, storage.field],
  };
}

/** Returns what happens to the second server on a folder. */
export function describeSharingEffect({ system }: RecognizedServer): string {
  return system.data.lacksFolderLock
    ? 'on one node both servers write to the same files'
    : 'the second server cannot start';
}
