import { isWithin, OFF_IS_SAFER, ON_IS_SAFER } from '../../../support/settings/comparisons';
import {
  Comparison,
  lowersDurability,
  needsReview,
  refusesToStart,
  SettingsTable,
} from '../../../support/settings/table';

const cacheFitsInMemory: Comparison = ({ next, memoryBytes = Infinity }) =>
  next === undefined || Number(next) * 2 ** 30 < memoryBytes;

const COPY_ALTERNATIVE = 'restore a dump into a new server';

export const MONGODB_SETTINGS: SettingsTable = {
  // also https://www.mongodb.com/docs/manual/reference/configuration-file-settings-command-line-options-mapping/
  manual: 'https://www.mongodb.com/docs/manual/reference/configuration-options/',
  program: /^mongod$/,
  prefix: /^(mongodb|set\.parameter)\./,
  aliases: `
    directoryperdb=storage.directoryPerDB enable_directory_per_db=storage.directoryPerDB storageEngine=storage.engine
    wiredTigerDirectoryForIndexes=storage.wiredTiger.engineConfig.directoryForIndexes
    wiredTigerCacheSizeGB=storage.wiredTiger.engineConfig.cacheSizeGB enable_journal=storage.journal.enabled
    replSet=replication.replSetName replica_set_name=replication.replSetName maxConns=net.maxIncomingConnections`,
  folders: 'dbpath dbPath storage.dbPath data_dir',
  rules: [
    {
      names: 'storage.directoryPerDB=false storage.wiredTiger.engineConfig.directoryForIndexes=false',
      harm: refusesToStart('the server refuses data with another layout of folders', COPY_ALTERNATIVE),
    },
    {
      names: 'storage.engine=wiredTiger',
      harm: refusesToStart('the server refuses the files of another storage engine', COPY_ALTERNATIVE),
    },
    {
      names: 'storage.journal.enabled=true',
      isHarmless: ON_IS_SAFER,
      harm: lowersDurability('a crash loses all writes since the last checkpoint'),
    },
    {
      names: 'nojournal=false',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('a crash loses all writes since the last checkpoint'),
    },
    {
      names: 'replication.replSetName',
      harm: needsReview('the server takes no writes until it is a member of a replica set with this name'),
    },
    {
      names: 'storage.wiredTiger.engineConfig.cacheSizeGB',
      isHarmless: cacheFitsInMemory,
      harm: needsReview("it is not below the container's memory limit, so the server may be killed"),
    },
    // the server does not start if it can't write the file
    { names: 'systemLog.path systemLog.destination' },
    { names: 'net.maxIncomingConnections', isHarmless: isWithin(10) },
  ],
  harmless: `
    systemLog.* system_log_verbosity disable_system_log quiet verbose v vv vvv logappend logRotate logLevel
    operationProfiling.* slowms slowOpSampleRate profile diagnosticDataCollection* net.compression.compressors
    networkMessageCompressors cursorTimeoutMillis transactionLifetimeLimitSeconds maxTransactionLockRequestTimeoutMillis
    internalQuery*Bytes wiredTigerConcurrent*Transactions maxIndexBuildMemoryUsageMegabytes connPoolMax*`,
};
