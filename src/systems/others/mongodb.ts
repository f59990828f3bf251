import { majorityOf } from '../../core/guarantees/arithmetic';
import { majorOf } from '../../core/props/version';
import { failoverCondition, fixedPrimaryCondition } from '../../support/model/conditions/primary';
import { quorumCondition } from '../../support/model/conditions/quorum';
import { statelessCondition } from '../../support/model/conditions/stateless';
import { bitnamiFamily, singleFolderFamily, officialFamily, settingPattern } from '../../support/model/data-definition';
import { OperatorDefinition, ServerPool, splitBy, SystemDefinition } from '../../support/model/definition';
import { operatorPool, withoutEmptyPools, SpecField } from '../../support/model/operator-pools';
import { moreOf, SystemSteps } from '../../support/model/procedure';
import { UncertainCondition, ServingCondition, Pool, totalReplicas, poolsWithRole } from '../../support/model/system';
import { isWithin, OFF_IS_SAFER, ON_IS_SAFER } from '../../support/settings/comparisons';
import { Comparison, lowersDurability, needsReview, refusesToStart, SettingsTable } from '../../support/settings/table';
import { SystemSupport } from '../../support/system-support';
import { firstAfter, nextSeries, Series, UpgradePath, upgradePathValidator } from '../../support/versions/upgrade-path';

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

/** The operator creates no budget and no anti-affinity. */
const MONGODB_COMMUNITY: OperatorDefinition = {
  kinds: ['mongodbcommunity.mongodb.com/MongoDBCommunity'],
  sources: ['https://github.com/mongodb/mongodb-kubernetes-operator/blob/master/docs/architecture.md'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const set = spec.at('statefulSet.spec');
    const claims = ['data-volume', 'logs-volume'].map(
      (name) =>
        set
          .at('volumeClaimTemplates')
          .items.find((one) => one.at('metadata.name').text === name)
          ?.at('spec').map ?? {},
    );
    const common = {
      labels: [
        { app: set.at('serviceName').text ?? `${spec.resourceName}-svc` },
        set.at('template.metadata.labels').value,
      ],
      scheduling: set.at('template.spec'),
      demand: { pod: set.at('template.spec').map, claims, hasSidecars: true },
    };
    const claim =
      set.at('volumeClaimTemplates').items.find((one) => one.at('metadata.name').text === 'data-volume') ??
      set.at('volumeClaimTemplates');
    const pools = withoutEmptyPools([
      operatorPool({
        ...common,
        name: spec.resourceName,
        role: 'member',
        replicas: spec.at('members').count(1),
        volume: claim.at('spec').claimVolume(),
      }),
      operatorPool({
        ...common,
        name: `${spec.resourceName}-arb`,
        role: 'arbiter',
        replicas: spec.at('arbiters').count(0),
      }),
    ]);
    return [
      {
        system: MONGODB,
        version: spec.map.version,
        pools,
        conditions: [replicaSetCondition(pools, spec.at('version').text)],
      },
    ];
  },
};

const cacheFitsInMemory: Comparison = ({ next, memoryBytes = Infinity }) =>
  next === undefined || Number(next) * 2 ** 30 < memoryBytes;

const COPY_ALTERNATIVE = 'restore a dump into a new server';

const MONGODB_SETTINGS: SettingsTable = {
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

/**
 * Sources: https://www.mongodb.com/docs/manual/tutorial/convert-standalone-to-replica-set/
 * https://www.mongodb.com/docs/manual/reference/method/rs.reconfig/
 */
const ADD_MEMBERS = 'add each new member with rs.add(), and wait until it is SECONDARY';

const MONGODB_STEPS: SystemSteps = {
  copyTool: 'mongodump and mongorestore',

  procedures: [
    {
      clause: /^upgrade to version/,
      steps: () => ({
        prepare: [
          'upgrade to the next release series, the secondaries first',
          'raise the featureCompatibilityVersion to it, and repeat both steps up to version 5',
        ],
      }),
    },
  ],

  withoutOperator: [
    {
      clause: /^run a replica set of three members/,
      steps: ({ clause }) => ({
        prepare: ['restart the server with --replSet, and run rs.initiate() on it, and on no other member'],
        members: [clause, ADD_MEMBERS, 'name the replica set and its members in the connection strings'],
      }),
    },
    {
      clause: /^replace the arbiter/,
      steps: () => ({
        members: [
          'start one more member with data',
          ADD_MEMBERS,
          'set the default write concern to majority with setDefaultRWConcern, without which the next step is refused',
          'remove the arbiter with rs.remove(), and then its workload',
        ],
      }),
    },
    { clause: moreOf('members|voters'), steps: ({ clause }) => ({ members: [clause, ADD_MEMBERS] }) },
  ],
};

/**
 * https://www.mongodb.com/docs/manual/release-notes/8.3-upgrade-from-8.0-replica-set/: a major release such as 8.0
 * leads to its minor releases and to the next major release, and a minor release only to the release after it. Before
 * 5.0, 4.0, 4.2 and 4.4 are major releases.
 */
const MONGODB_EARLY_MAJORS: Series[] = [
  [3, 2],
  [3, 4],
  [3, 6],
  [4, 0],
  [4, 2],
  [4, 4],
  [5, 0],
];
const MONGODB_UPGRADES: UpgradePath = {
  title: 'MongoDB',
  // the minor releases before 8.2 have no images
  newestMinors: { 3: 6, 4: 4, 8: 3 },
  furthestStep(from) {
    if (from[0] < 5) return firstAfter(from, MONGODB_EARLY_MAJORS);
    return from[1] === 0 ? [from[0] + 1, 0] : nextSeries(from, { 5: 3, 6: 3, 7: 3, 8: 3 });
  },
  beforeEachStep: 'set featureCompatibilityVersion to the version that runs',
  rollback: (to) =>
    `follow the manual's downgrade, which sets featureCompatibilityVersion to ${to} first, and then let this rule through`,
};

export const MONGODB_SUPPORT: SystemSupport = {
  server: {
    model: MONGODB,
    settings: MONGODB_SETTINGS,
    steps: MONGODB_STEPS,
    features: {
      features: [
        {
          name: 'setDefaultRWConcern',
          since: '4.4',
          source: 'https://www.mongodb.com/docs/v4.4/reference/command/setDefaultRWConcern/',
        },
        {
          name: 'featureCompatibilityVersion',
          since: '3.4',
          source: 'https://www.mongodb.com/docs/v4.4/reference/command/setFeatureCompatibilityVersion/',
        },
      ],
      inAllVersions: `
      --replSet replSet replSetName rs.initiate rs.add rs.remove SECONDARY configdb affinity.antiAffinityTopologyKey
      replica.set.name replica.set.mode sharding.mode initial.primary.host cfg.primary.host mongos.host`,
    },
  },
  software: {
    mongodb: {
      upgrade: upgradePathValidator(MONGODB_UPGRADES),
      patchDowngrade: { outcome: 'starts', source: 'https://www.mongodb.com/docs/manual/reference/versioning/' },
    },
  },
  operators: [MONGODB_COMMUNITY],
  resources: {
    'mongodbcommunity.mongodb.com/MongoDBCommunity': {
      settings: { engine: 'mongodb', config: 'additionalMongodConfig' },
      versions: [{ path: 'spec.version', system: 'mongodb' }],
    },
  },
  withoutProfile: [{ names: ['mongodb', 'mongo'], title: 'MongoDB', operator: 'the operators of MongoDB and Percona' }],
};
