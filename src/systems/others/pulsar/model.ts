import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { singleFolderFamily, ServerIdentity, OFFICIAL_IMAGE } from '../../../support/model/data-definition';
import { mergedSettings, SystemDefinition } from '../../../support/model/definition';
import { PodNames } from '../../../support/model/read/identity';
import { explainMissingConfig, Settings } from '../../../support/model/read/settings';
import { decidingFields, poolsWithRole } from '../../../support/model/system';

/** The settings of a bookie's id, in the order of their precedence. */
const ID_SETTINGS = ['bookieId', 'advertisedAddress', 'useHostNameAsBookieID'];

export const PULSAR: SystemDefinition = {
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
