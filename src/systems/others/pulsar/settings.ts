import { ON_IS_SAFER } from '../../../support/settings/comparisons';
import { lowersDurability, SettingsTable } from '../../../support/settings/table';

/** The bookies and standalone servers of Pulsar, which hold its data. */
export const PULSAR_SETTINGS: SettingsTable = {
  manual: 'https://github.com/apache/pulsar/blob/branch-4.0/conf/bookkeeper.conf',
  program: /^(pulsar|bookie|standalone)$/,
  prefix: /^pulsar\.prefix\./,
  folders: 'journalDirectory journalDirectories ledgerDirectories',
  rules: [
    {
      names: 'journalSyncData=true journalWriteData=true',
      isHarmless: ON_IS_SAFER,
      harm: lowersDurability('a crash of several nodes loses acknowledged messages'),
    },
  ],
  harmless: `
    PULSAR_MEM BOOKIE_MEM PULSAR_GC BOOKIE_GC num*Threads dbStorage_*CacheMaxSizeMb dbStorage_rocksDB_blockCacheSize
    zkTimeout *CompactionInterval *CompactionThreshold compactionRate*`,
};
