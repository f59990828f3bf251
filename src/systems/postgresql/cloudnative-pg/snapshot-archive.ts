import { contentHash } from '../../../render/builtin/content-hash';

/* A snapshot can only be restored with the WAL archive of its cluster, so it has a record of that archive. */

/** The label of a VolumeSnapshot with the ID of its archive. Clusters of the same name never share an archive. */
export const ARCHIVE_LABEL = 'cdk8s-data/wal-archive';

/** The annotation of a VolumeSnapshot with the number of days for which that archive keeps the WAL. */
export const WAL_DAYS_ANNOTATION = 'cdk8s-data/wal-keep-days';

/** Returns the ID of an archive, from the `destinationPath` of its ObjectStore and the plugin's `serverName`. */
export function archiveId(destinationPath: string, serverName: string): string {
  return contentHash(`${destinationPath}/${serverName}`, 16);
}
