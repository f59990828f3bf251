import { majorityOf } from '../../../core/guarantees/arithmetic';
import { majorOf } from '../../../core/props/version';
import { failoverCondition, fixedPrimaryCondition } from '../../../support/model/conditions/primary';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import {
  bitnamiFamily,
  singleFolderFamily,
  officialFamily,
  settingPattern,
} from '../../../support/model/data-definition';
import { ServerPool, splitBy, SystemDefinition } from '../../../support/model/definition';
import {
  UncertainCondition,
  ServingCondition,
  Pool,
  totalReplicas,
  poolsWithRole,
} from '../../../support/model/system';

export const MONGODB: SystemDefinition = {
  engine: 'mongodb',
  title: 'MongoDB',
  sources: ['https://mongodb.com/docs/manual/reference/mongodb-defaults/'],
  images: /^(mongo|mongodb(-sharded|-community-server|-enterprise-server)?|percona-server-mongodb)$/,
  signs: { name: /mongo/, ports: [27017], command: /(^|[\s/])mongo[ds](\s|$)/, variable: /^MONGODB_REPLICA_SET_MODE$/ },
  data: {
    folders: [{ variables: ['MONGODB_DATA_DIR'], pattern: settingPattern('db[pP]ath') }],
    families: [
      { ...officialFamily(['library/mongo'], '/data/db'), user: 999 },
      singleFolderFamily(
        "MongoDB's image",
        ['mongodb/mongodb-community-server', 'mongodb/mongodb-enterprise-server'],
        '/data/db',
      ),
      singleFolderFamily("Percona's image", ['percona/percona-server-mongodb'], '/data/db'),
      bitnamiFamily(['mongodb', 'mongodb-sharded'], '/bitnami/mongodb/data/db'),
    ],
    firstStartVariables:
      /^(MONGO_INITDB_(ROOT_USERNAME|ROOT_PASSWORD|DATABASE)|MONGODB_(ROOT_USER|ROOT_PASSWORD|USERNAME|PASSWORD|DATABASE))(_FILE)?$/,
  },
  peerSettings: ['initial.primary.host', 'cfg.primary.host', 'mongos.host', 'configdb'],
  statelessRoles: ['arbiter', 'router'],

  roleOf({ names, command, settings }) {
    if (
      settings.findVariable('sharding.mode')?.value === 'mongos' ||
      /(^|[\s/])mongos(\s|$)/.test(command) ||
      /\bmongos\b/.test(names)
    ) {
      return 'router';
    }
    return settings.findVariable('replica.set.mode')?.value === 'arbiter' || /\barb(iter)?\b/.test(names)
      ? 'arbiter'
      : 'member';
  },

  design(servers) {
    const routers = poolsWithRole(servers, 'router');
    const sets = splitBy(
      poolsWithRole(servers, 'member', 'arbiter'),
      (pool) => findReplicaSetName(pool) ?? `workload ${pool.name}`,
    ).filter((pools) => poolsWithRole(pools, 'member').length > 0);
    const conditions = sets.map((pools) =>
      findReplicaSetName(pools[0]) === undefined && totalReplicas(pools) > 1
        ? possibleReplicaSetCondition(pools)
        : replicaSetCondition(pools, versionOf(pools)),
    );
    return { conditions: [...conditions, ...(routers.length > 0 ? [statelessCondition(routers)] : [])] };
  },
};

function findReplicaSetName({ settings, sidecars }: ServerPool): string | undefined {
  return (
    settings.get('replica.set.name', 'replSet', 'replSetName')?.value ??
    (settings.findMatch(/--replSet\b/) || /mongo.*sidecar/.test(sidecars) ? '' : undefined)
  );
}

/** Returns the version in the tag of a known image. The tag of another image is not the version of MongoDB. */
function versionOf([{ image, version }]: readonly ServerPool[]): string | undefined {
  return MONGODB.images.test(image) ? version : undefined;
}

function standaloneCondition(pools: readonly Pool[]): ServingCondition {
  return fixedPrimaryCondition(pools, { change: 'run a replica set of three members' });
}

function possibleReplicaSetCondition(pools: readonly ServerPool[]): UncertainCondition {
  return {
    missingInformation: 'no setting in the input names a replica set',
    change: 'add the configuration that names the replica set to the input',
    cases: [
      { when: 'as separate servers', condition: standaloneCondition(pools) },
      { when: 'as a replica set', condition: replicaSetCondition(pools, versionOf(pools)) },
    ],
  };
}

/** The first major version whose default write concern is a majority. */
const FIRST_MAJORITY_VERSION = 5;

/**
 * Returns the condition for a replica set, which depends on its default write concern. That is a majority, but 1 in old
 * versions, and if there is an arbiter and the members with data are no more than a majority. `concern` is the default
 * that an operator sets instead.
 */
export function replicaSetCondition(
  pools: readonly Pool[],
  version: string | undefined,
  concern?: string,
): ServingCondition {
  const members = pools.filter(({ role }) => role !== 'arbiter');
  if (totalReplicas(members) === 1) return standaloneCondition(members);
  const [majority, hasArbiter] = [majorityOf(totalReplicas(pools)), members.length < pools.length];
  const withoutMajority = (change: string) => failoverCondition(members, { voters: { pools }, change });
  if (concern !== undefined) {
    if (Number(concern) < majority) return withoutMajority('set the default write concern to majority');
  } else if (majorOf(version ?? '') < FIRST_MAJORITY_VERSION) {
    return withoutMajority(
      `upgrade to version ${FIRST_MAJORITY_VERSION} or later, where the default write concern is a majority`,
    );
  } else if (hasArbiter && totalReplicas(members) <= majority) {
    return withoutMajority(`${REPLACE_ARBITER_ADVICE}, so that the default write concern is a majority`);
  }
  if (!hasArbiter) return quorumCondition(pools);
  return failoverCondition(members, {
    voters: { pools },
    synchronousReplicas: majority - 1,
    requiredReplicas: majority - 1,
    // another member would raise the majority, too
    adviceForMissingReplicas: REPLACE_ARBITER_ADVICE,
    change: REPLACE_ARBITER_ADVICE,
  });
}

const REPLACE_ARBITER_ADVICE = 'replace the arbiter by a member with data';
