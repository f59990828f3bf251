import { compareMinors } from '../../core/props/version';
import { replicatedDataCondition } from '../../support/model/conditions/replicated-data';
import { statelessCondition } from '../../support/model/conditions/stateless';
import { singleFolderFamily, ServerIdentity, OFFICIAL_IMAGE } from '../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../support/model/definition';
import { SystemSteps } from '../../support/model/procedure';
import { PodNames } from '../../support/model/read/identity';
import { explainMissingConfig, Settings } from '../../support/model/read/settings';
import { decidingFields, poolsWithRole } from '../../support/model/system';
import { ON_IS_SAFER } from '../../support/settings/comparisons';
import { lowersDurability, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { github } from '../../support/versions/feature';

/** The settings of a bookie's id, in the order of their precedence. */
const ID_SETTINGS = ['bookieId', 'advertisedAddress', 'useHostNameAsBookieID'];

const PULSAR: SystemDefinition = {
  engine: 'pulsar',
  title: 'Pulsar',
  sources: ['https://github.com/apache/pulsar/blob/master/conf/broker.conf'],
  images: /^pulsar(-all)?$/,
  signs: { name: /pulsar/, ports: [3181, 6650, 6651], command: /\bpulsar (bookie|broker|proxy|standalone)\b/ },
  data: {
    folders: [
      { variables: ['PULSAR_PREFIX_journalDirectories', 'journalDirectories', 'journalDirectory'] },
      { variables: ['PULSAR_PREFIX_ledgerDirectories', 'ledgerDirectories'] },
    ],
    families: [singleFolderFamily(OFFICIAL_IMAGE, ['apachepulsar/pulsar', 'apachepulsar/pulsar-all'], '/pulsar/data')],
    identity: { variables: ID_SETTINGS.flatMap(variableNames), read: readBookieId },
  },
  statelessRoles: ['broker', 'proxy'],

  roleOf({ names, command }) {
    const role =
      /\bpulsar (bookie|broker|proxy|standalone)\b/.exec(command)?.[1] ??
      /\b(bookie|bookkeeper|broker|proxy)\b/.exec(names)?.[1];
    return role === 'bookkeeper' || role === 'standalone' ? 'bookie' : role;
  },

  /**
   * By default a ledger is written to two bookies, and both confirm. A new ledger needs as many bookies as its
   * ensemble.
   */
  design(servers) {
    const [bookies, brokers, proxies] = ['bookie', 'broker', 'proxy'].map((role) => poolsWithRole(servers, role));
    const settings = mergedSettings(brokers);
    const [ackQuorum, ensemble] = ['managedLedgerDefaultAckQuorum', 'managedLedgerDefaultEnsembleSize'].map((name) =>
      settings.findNumber(name),
    );
    const ledgersCondition = (number: number) =>
      replicatedDataCondition(bookies, {
        unit: 'ledger',
        copies: number,
        change: 'set the ensemble, the write quorum and the ack quorum to 2',
        fields: decidingFields(ackQuorum),
      });
    const missingConfig = ackQuorum ? undefined : explainMissingConfig('the number of copies', settings);
    const storageCondition = missingConfig
      ? {
          ...missingConfig,
          cases: [
            { when: 'with one copy', condition: ledgersCondition(1) },
            { when: 'with two', condition: ledgersCondition(2) },
          ],
        }
      : ledgersCondition(ackQuorum?.value ?? 2);
    const stateless = [brokers, proxies].filter((pools) => pools.length > 0).map((pools) => statelessCondition(pools));
    return { conditions: [storageCondition, statelessCondition(bookies, ensemble?.value ?? 2), ...stateless] };
  },
};

function variableNames(setting: string): string[] {
  return [`PULSAR_PREFIX_${setting}`, setting];
}

/**
 * Returns the id of a bookie, by default its IP address. It writes that id into its folders, and does not start with
 * another one.
 * Source: https://github.com/apache/bookkeeper/blob/master/conf/bk_server.conf
 */
function readBookieId(names: PodNames, settings: Settings): ServerIdentity | undefined {
  const bookieCommand = settings.findMatch(/\bpulsar bookie\b/);
  if (!bookieCommand || settings.missingSources.length > 0) return undefined;
  const [id, address, useHostname] = ID_SETTINGS.map(
    (setting) => variableNames(setting).flatMap((name) => names.variable(name) ?? [])[0] ?? settings.get(setting),
  );
  const byDefault =
    useHostname?.value === 'true' ? names.hostname : { value: names.address, field: bookieCommand.field };
  const configured = [id, address].find((setting) => setting?.value);
  // a script may compute either
  if (!configured && settings.findMatch(/\b(bookieId|advertisedAddress)=["']?\$/)) return undefined;
  return {
    ...(configured ?? byDefault),
    title: 'bookie id',
    effectOfRename: 'refuses to start',
    change: 'use a StatefulSet with useHostNameAsBookieID=true, and decommission the bookies with the former ids',
  };
}

/** The bookies and standalone servers of Pulsar, which hold its data. */
const PULSAR_SETTINGS: SettingsTable = {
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

/**
 * Sources: https://pulsar.apache.org/docs/administration-zk-bk/
 * https://bookkeeper.apache.org/docs/admin/decomission
 */
const PULSAR_STEPS: SystemSteps = {
  procedures: [
    {
      clause: /^set the ensemble/,
      steps: ({ clause }) => ({
        settings: [
          `when the bookies run, ${clause}, also in namespaces with their own values (pulsar-admin namespaces set-persistence)`,
          'wait until the existing ledgers have expired, because they keep their one copy',
        ],
      }),
    },
    {
      clause: /^use a StatefulSet with useHostNameAsBookieID/,
      steps: () => ({
        members: [
          'add a second workload of bookies: a StatefulSet with useHostNameAsBookieID=true and new PVCs',
          'decommission one former bookie at a time, if its ledgers have other copies, and then remove their workload',
        ],
      }),
    },
  ],
};

export const PULSAR_SUPPORT: SystemSupport = {
  server: {
    model: PULSAR,
    settings: PULSAR_SETTINGS,
    steps: PULSAR_STEPS,
    features: {
      features: [
        {
          name: 'bookieId',
          program: 'BookKeeper',
          since: '4.12',
          source: github('apache/bookkeeper/blob/release-4.12.0/conf/bk_server.conf'),
        },
      ],
      inAllVersions:
        'useHostNameAsBookieID advertisedAddress managedLedgerDefaultAckQuorum managedLedgerDefaultEnsembleSize',
    },
  },
  software: {
    pulsar: {
      // from 3.0 on, it supports downgrades even to the previous long-term release
      patchDowngrade: {
        outcome: (_, to) => (compareMinors(to, '3.0') < 0 ? 'unknown' : 'starts'),
        source: 'https://pulsar.apache.org/contribute/release-policy/#compatibility-between-releases',
      },
    },
  },
};
