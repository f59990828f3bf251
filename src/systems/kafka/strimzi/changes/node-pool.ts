import { clusterKey, clusterOf, isBeside, kafkaOf, rebalances } from './belonging';
import { Beside, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { annotationOf, kindOf, KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { at, Fields, keysOf, mapsOf, same } from '../../../../core/manifests/value';
import { parseQuantity } from '../../../../render/builtin/quantity';

/**
 * The effects of changes to a KafkaNodePool. Sources: con-config-node-pool-roles.adoc, proc-scaling-down-node-pools.adoc,
 * con-skipping-scale-down-checks.adoc and proc-managing-storage-node-pools.adoc in documentation/modules/configuring; KafkaClusterCreator,
 * StorageDiff and NodePoolUtils in cluster-operator.
 */
export const NODE_POOL: KnownKind = {
  lost: (pool) =>
    `its nodes are deleted immediately, and Strimzi does not check ${hasRole(pool, 'controller') ? 'whether the others can vote without them' : 'whether they hold partitions'}; ` +
    `PVCs ${volumesOf(pool).some(({ fields }) => fields.deleteClaim === true) ? 'are deleted with them' : 'stay, but no node uses them any more'}: keep it. ` +
    'To move brokers to another pool, add that pool, move the partitions (KafkaRebalance, mode remove-brokers), and remove this pool when it is empty',
  identity: (pool) => `${clusterKey(pool)} ${rolesOf(pool)}`,
  consequences: (before, after, beside) =>
    before
      ? [
          ...number(before, after, beside),
          ...roles(before, after),
          ...storage(before, after),
          ...restarts(before, after),
        ]
      : [...firstPool(after, beside), ...added(after, beside)],
};

function rolesOf(pool: KubeObject): string[] {
  const said = at(pool, 'spec', 'roles');
  return Array.isArray(said) ? [...said].map(String).sort() : [];
}

function hasRole(pool: KubeObject, role: string): boolean {
  return rolesOf(pool).includes(role);
}

const QUORUM =
  'the quorum of controllers is static: with another number of controllers, there could be two majorities, or one without the metadata. Strimzi does not support this change, but does not refuse it';

/** The name that a pool needs to take over the nodes of a cluster without pools, because their pods and claims are named `<cluster>-kafka-<id>`. */
const FIRST_POOL = 'kafka';

/**
 * Returns the effect of adding the first pool to a cluster without pools. Pods and claims are named after their pool:
 * https://github.com/strimzi/proposals/blob/main/050-Kafka-Node-Pools.md, Resource naming.
 */
function firstPool(pool: KubeObject, { previous, next }: Beside): Consequence[] {
  const pools = next.filter((other) => kindOf(other) === kindOf(pool) && isBeside(other, pool));
  const hadNodes =
    at(kafkaOf(pool, previous), 'spec', 'kafka', 'replicas') !== undefined &&
    !previous.some((other) => kindOf(other) === kindOf(pool) && isBeside(other, pool));
  if (!hadNodes || !hasRole(pool, 'broker') || pools.some((other) => nameOf(other).name === FIRST_POOL)) return [];
  return [
    {
      effect: Effect.MEMBERS_GONE,
      path: [],
      todo: `the pool ${nameOf(pool).name} creates new brokers with empty volumes, and the brokers with the data are deleted: name the pool ${FIRST_POOL} to keep their pods and volumes`,
    },
  ];
}

/** Returns the effect of adding another pool of controllers. */
function added(pool: KubeObject, { previous }: Beside): Consequence[] {
  const others = previous.some(
    (other) => kindOf(other) === kindOf(pool) && isBeside(other, pool) && hasRole(other, 'controller'),
  );
  return hasRole(pool, 'controller') && others
    ? [{ effect: Effect.VOTERS, path: [], todo: `${QUORUM}: add no controllers to ${clusterOf(pool)}` }]
    : [];
}

const REPLICAS = ['spec', 'replicas'];

function number(before: KubeObject, after: KubeObject, { next }: Beside): Consequence[] {
  const [was, is] = [before, after].map((pool) => at(pool, ...REPLICAS));
  if (typeof was !== 'number' || typeof is !== 'number' || was === is) return [];
  const told = (effect: Effect, todo: string) => [{ effect, path: REPLICAS, todo }];
  if (hasRole(before, 'controller')) return told(Effect.VOTERS, `${QUORUM}: write ${was} again`);
  const kafka = kafkaOf(after, next);
  if (is > was) {
    return told(
      Effect.MOVED,
      rebalances(kafka, 'add-brokers')
        ? 'Cruise Control moves partitions to the new brokers'
        : 'the new brokers start empty: move partitions to them with a KafkaRebalance of mode add-brokers',
    );
  }
  if (annotationOf(kafka, SKIPS) === 'true') {
    return told(
      Effect.MEMBERS_GONE,
      `with the annotation ${SKIPS}, Strimzi removes brokers even if they hold partitions: remove the annotation first, in a separate change`,
    );
  }
  if (leavesNoPlace(before, after, was)) {
    return told(
      Effect.MEMBERS_HELD,
      'Strimzi restarts brokers before it drains any. With the lower maxSkew a restarted broker stays Pending, ' +
        'and the drain never starts: lower maxSkew in a later change',
    );
  }
  const held = 'Strimzi removes no broker as long as one of those to remove holds partitions';
  return rebalances(kafka, 'remove-brokers')
    ? told(Effect.MOVED, `Cruise Control moves partitions away from the brokers to remove; ${held}`)
    : told(
        Effect.MEMBERS_HELD,
        `${held}: drain them first with a KafkaRebalance of mode remove-brokers, or write remove-brokers in autoRebalance of the Kafka resource; then let this rule through`,
      );
}

/** Whether a limit of pods per domain becomes too low for the running brokers. `maxSkew` is such a limit with fewer domains than `minDomains`. */
function leavesNoPlace(before: KubeObject, after: KubeObject, running: number): boolean {
  const [was, is] = [before, after].map((pool) =>
    mapsOf(at(pool, 'spec', 'template', 'pod', 'topologySpreadConstraints')),
  );
  return is.some(
    ({ topologyKey, maxSkew, minDomains }) =>
      minDomains > 1 &&
      maxSkew * (minDomains - 1) < running &&
      was.some((old) => old.topologyKey === topologyKey && old.minDomains === minDomains && old.maxSkew > maxSkew),
  );
}

const SKIPS = 'strimzi.io/skip-broker-scaledown-check';

function roles(before: KubeObject, after: KubeObject): Consequence[] {
  const path = ['spec', 'roles'];
  const [was, is] = [before, after].map(rolesOf);
  if (was.includes('controller') !== is.includes('controller')) {
    return [{ effect: Effect.VOTERS, path, todo: `${QUORUM}: keep the role` }];
  }
  if (!was.includes('broker') || is.includes('broker')) return [];
  return [
    {
      effect: Effect.MEMBERS_HELD,
      path,
      todo: 'Strimzi does not remove the role from nodes that hold partitions: drain them first with a KafkaRebalance of mode remove-brokers, then let this rule through',
    },
  ];
}

interface Volume {
  readonly name: string;
  readonly path: string[];
  readonly fields: Fields;
}

const STORAGE = ['spec', 'storage'];

/** Returns the volumes with their IDs, or the only volume if the pool has no list of volumes. */
function volumesOf(pool: KubeObject): Volume[] {
  const said = at(pool, ...STORAGE) ?? {};
  if (said.type !== 'jbod') return [{ name: '', path: STORAGE, fields: said }];
  return mapsOf(said.volumes).map((fields, i) => ({
    name: String(fields.id),
    path: [...STORAGE, 'volumes', `[${i}]`],
    fields,
  }));
}

/** The fields that Strimzi can change: IGNORABLE_PATHS in StorageDiff. It can also increase a size. */
const MAY_CHANGE = ['deleteClaim', 'kraftMetadata', 'volumeAttributesClass'];

function storage(before: KubeObject, after: KubeObject): Consequence[] {
  const [type, now] = [before, after].map((pool) => at(pool, ...STORAGE, 'type'));
  if (type !== now) return [ignored([...STORAGE, 'type'], `type ${type} -> ${now}`)];
  const is = volumesOf(after);
  return volumesOf(before).flatMap((volume): Consequence[] => {
    const other = is.find(({ name }) => name === volume.name);
    if (!other) {
      return [
        {
          effect: Effect.VOLUME_GONE,
          path: volume.path,
          todo: `the brokers lose the data on volume ${volume.name}, and Strimzi does not check for it: move it first with a KafkaRebalance of mode remove-disks, then let this rule through`,
        },
      ];
    }
    const { fields } = volume;
    const changed = keysOf(fields, other.fields).filter(
      (key) => !same(fields[key], other.fields[key]) && !mayChange(key, fields, other.fields),
    );
    return [
      ...changed.map((key) =>
        ignored([...other.path, key], `${key} ${fields[key] ?? 'none'} -> ${other.fields[key] ?? 'none'}`),
      ),
      ...(changed.length === 0 && !same(fields.size, other.fields.size)
        ? [
            {
              effect: Effect.CONTENTS,
              path: [...other.path, 'size'],
              todo: 'Strimzi enlarges the PVCs, if their StorageClass allows it',
            },
          ]
        : []),
      ...(fields.deleteClaim !== true && other.fields.deleteClaim === true
        ? [
            {
              effect: Effect.KEPT_NO_MORE,
              path: [...other.path, 'deleteClaim'],
              todo: 'from now on PVCs are deleted with their nodes and with the Kafka resource, also when these are deleted by mistake: keep false, and delete PVCs by hand when they are no longer needed',
            },
          ]
        : []),
    ];
  });
}

function mayChange(key: string, was: Fields, is: Fields): boolean {
  if (MAY_CHANGE.includes(key)) return true;
  const [before, after] = [parseQuantity(was[key]), parseQuantity(is[key])];
  return key === 'size' && before !== undefined && after !== undefined && after >= before;
}

function ignored(path: string[], what: string): Consequence {
  return {
    effect: Effect.IGNORED,
    path,
    todo:
      `Strimzi can't change ${what}. It leaves all storage of the pool unchanged, and only adds a warning to the status of the Kafka resource: keep the old value. For other volumes, ` +
      'add a pool, move the partitions (KafkaRebalance, mode remove-brokers), and remove this pool when it is empty',
  };
}

function restarts(before: KubeObject, after: KubeObject): Consequence[] {
  const volumes = [before, after].map((pool) =>
    volumesOf(pool).map(({ name, fields }) => ({ name, kraftMetadata: fields.kraftMetadata })),
  );
  const paths = ['jvmOptions', 'resources', 'template', 'roles']
    .map((field) => ['spec', field])
    .filter((path) => !same(at(before, ...path), at(after, ...path)));
  return [...paths, ...(same(volumes[0], volumes[1]) ? [] : [[...STORAGE, 'volumes']])].map((path) => ({
    effect: Effect.RESTARTED,
    path,
    todo: `nodes of ${nameOf(after).name} restart one at a time, and a broker only while all of its partitions keep min.insync.replicas`,
  }));
}
