import { majorityOf } from '../../../core/guarantees/arithmetic';
import { majorOf } from '../../../core/props/version';
import { bitnami, family, official, setting } from '../data-definition';
import { Servers, splitBy, SystemDefinition } from '../definition';
import { OpenPart, Part, Pool, sizeOf, withRole } from '../model';
import { failover, fixedPrimary } from '../parts/primary';
import { quorum } from '../parts/quorum';
import { anyOf } from '../parts/stateless';

export const MONGODB: SystemDefinition = {
  engine: 'mongodb',
  title: 'MongoDB',
  sources: ['https://mongodb.com/docs/manual/reference/mongodb-defaults/'],
  images: /^(mongo|mongodb(-sharded|-community-server|-enterprise-server)?|percona-server-mongodb)$/,
  signs: { name: /mongo/, ports: [27017], command: /(^|[\s/])mongo[ds](\s|$)/, variable: /^MONGODB_REPLICA_SET_MODE$/ },
  data: {
    folders: [{ variables: ['MONGODB_DATA_DIR'], written: setting('db[pP]ath') }],
    families: [
      official(['library/mongo'], '/data/db'),
      family("MongoDB's image", ['mongodb/mongodb-community-server', 'mongodb/mongodb-enterprise-server'], '/data/db'),
      family("Percona's image", ['percona/percona-server-mongodb'], '/data/db'),
      bitnami(['mongodb', 'mongodb-sharded'], '/bitnami/mongodb/data/db'),
    ],
    firstStart:
      /^(MONGO_INITDB_(ROOT_USERNAME|ROOT_PASSWORD|DATABASE)|MONGODB_(ROOT_USER|ROOT_PASSWORD|USERNAME|PASSWORD|DATABASE))(_FILE)?$/,
  },
  peers: ['initial.primary.host', 'cfg.primary.host', 'mongos.host', 'configdb'],
  stateless: ['arbiter', 'router'],

  roleOf({ names, command, settings }) {
    if (
      settings.variable('sharding.mode')?.value === 'mongos' ||
      /(^|[\s/])mongos(\s|$)/.test(command) ||
      /\bmongos\b/.test(names)
    ) {
      return 'router';
    }
    return settings.variable('replica.set.mode')?.value === 'arbiter' || /\barb(iter)?\b/.test(names)
      ? 'arbiter'
      : 'member';
  },

  design(servers) {
    const routers = withRole(servers, 'router');
    const sets = splitBy(
      withRole(servers, 'member', 'arbiter'),
      (pool) => setOf(pool) ?? `workload ${pool.name}`,
    ).filter((pools) => withRole(pools, 'member').length > 0);
    const parts = sets.map((pools) =>
      setOf(pools[0]) === undefined && sizeOf(pools) > 1 ? unnamed(pools) : replicaSet(pools, versionOf(pools)),
    );
    return { parts: [...parts, ...(routers.length > 0 ? [anyOf(routers)] : [])] };
  },
};

function setOf({ settings, sidecars }: Servers): string | undefined {
  return (
    settings.get('replica.set.name', 'replSet', 'replSetName')?.value ??
    (settings.find(/--replSet\b/) || /mongo.*sidecar/.test(sidecars) ? '' : undefined)
  );
}

/** An image with another name has its own versions. */
function versionOf([{ image, version }]: readonly Servers[]): string | undefined {
  return MONGODB.images.test(image) ? version : undefined;
}

function alone(pools: readonly Pool[]): Part {
  return fixedPrimary(pools, { change: 'run a replica set of three members' });
}

function unnamed(pools: readonly Servers[]): OpenPart {
  return {
    missing: 'no setting in the input names a replica set',
    change: 'add the configuration to the input, or start the members with --replSet',
    cases: [
      { when: 'as separate servers', part: alone(pools) },
      { when: 'as a replica set', part: replicaSet(pools, versionOf(pools)) },
    ],
  };
}

/** The first major version whose default write concern is a majority. */
const MAJORITY_SINCE = 5;

/**
 * The default write concern is a majority. It is 1 in old versions, and if there is an arbiter and the members with data are no more than a majority.
 * `concern` is the default that an operator sets instead.
 */
export function replicaSet(pools: readonly Pool[], version: string | undefined, concern?: string): Part {
  const members = pools.filter(({ role }) => role !== 'arbiter');
  if (sizeOf(members) === 1) return alone(members);
  const [majority, hasArbiter] = [majorityOf(sizeOf(pools)), members.length < pools.length];
  const withoutMajority = (change: string) => failover(members, { voters: { pools }, change });
  if (concern !== undefined) {
    if (Number(concern) < majority) return withoutMajority('set the default write concern to majority');
  } else if (majorOf(version ?? '') < MAJORITY_SINCE) {
    return withoutMajority(
      `upgrade to version ${MAJORITY_SINCE} or later, where the default write concern is a majority`,
    );
  } else if (hasArbiter && sizeOf(members) <= majority) {
    return withoutMajority(`${MORE_DATA}, so that the default write concern is a majority`);
  }
  if (!hasArbiter) return quorum(pools);
  return failover(members, { voters: { pools }, synchronous: majority - 1, required: majority - 1, change: MORE_DATA });
}

const MORE_DATA = 'replace the arbiter by a member with data';
