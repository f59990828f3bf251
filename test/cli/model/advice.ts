/*
 * Follows the advice of `survives` by editing manifests, as a reader would. bench/survives-advice.ts does that for any
 * folder.
 */

import { deployment, NODE, resource, spread, ZONE } from './manifests';
import { ChangeFinding, compareManifests } from '../../../src/cli/check/compare';
import { isFailingClass } from '../../../src/cli/check/risk/change-class';
import { isWorseVerdict } from '../../../src/cli/model/judge/explain';
import { findSystems } from '../../../src/cli/model/read/find';
import { EVENTS } from '../../../src/cli/model/report';
import { surveyManifests } from '../../../src/cli/model/survey';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';
import { Inventory } from '../../../src/support/model/read/inventory';
import { Pool, System } from '../../../src/support/model/system';
import { Verdict } from '../../../src/support/model/verdict';
import { plural } from '../../../src/support/model/words';

const FOLLOWERS = ['arbiter', 'replica'];

/** The fields with which operators keep pods apart, if they differ from those of a pod. */
const OWN_PLACEMENT: Record<string, (spec: Fields, topologyKey: string) => unknown> = {
  Cluster: (spec, topologyKey) => (spec.affinity = { podAntiAffinityType: 'required', topologyKey }),
  ClickHouseInstallation: distributeShards,
  ClickHouseKeeperInstallation: distributeShards,
};

function distributeShards(spec: Fields, topologyKey: string): void {
  set(spec, 'defaults.templates.podTemplate', 'apart');
  set(spec, 'templates.podTemplates', [
    { name: 'apart', podDistribution: [{ type: 'ShardAntiAffinity', topologyKey }] },
  ]);
}

/** The fields of custom resources that ask for a PVC. */
const OWN_CLAIMS: Record<string, Fields> = {
  KafkaNodePool: { storage: { type: 'persistent-claim' } },
  Redis: { storage: { volumeClaimTemplate: { spec: {} } } },
  ValkeyCluster: { persistence: { size: '1Gi' } },
  EtcdCluster: { storageSpec: {} },
  ClickHouseInstallation: {
    defaults: { templates: { dataVolumeClaimTemplate: 'data' } },
    templates: { volumeClaimTemplates: [{ name: 'data', spec: {} }] },
  },
};

function commonLabels(pools: readonly Pool[]): Fields {
  return Object.fromEntries(
    Object.entries(pools[0].labels).filter(([key, value]) => pools.every((pool) => pool.labels[key] === value)),
  );
}

/** The manifests that are edited, and one system in them. */
class Editor {
  public constructor(
    public objects: KubeObject[],
    private readonly references: readonly string[],
  ) {}

  public get system(): System {
    return findSystems(new Inventory(this.objects)).systems.find(({ objects }) =>
      objects.some((object) => this.references.includes(object.metadata.name)),
    )!;
  }

  /** Returns the pools with a role in the plural. If none has it, returns all but the proxies. */
  public pools(roles?: string): Pool[] {
    const named = this.system.pools.filter(({ role }) => roles?.split(' and ').includes(plural(role)));
    return named.length > 0 ? named : this.system.pools.filter(({ role }) => role !== 'proxy');
  }

  public container({ source, readiness }: Pool): Fields {
    return fieldAt(source, readiness.field.path.replace('.readinessProbe', ''));
  }

  public setVariables(variables: Record<string, string>): void {
    for (const container of this.pools().map((pool) => this.container(pool))) {
      container.env = [
        ...(container.env ?? []).filter(({ name }: Fields) => !(name in variables)),
        ...Object.entries(variables).map(([name, value]) => ({ name, value })),
      ];
    }
  }

  public setField(path: string, value: unknown): void {
    set(this.pools()[0].source, `spec.${path}`, value);
  }

  public replaceArgument(from: string, to: string): void {
    for (const container of this.pools().map((pool) => this.container(pool))) {
      container.args = container.args.map((word: string) => word.replace(from, to));
    }
  }

  /** Keeps one workload with three pods. */
  public threeAlike(): Pool {
    const [first, ...others] = this.pools().sort(
      (a, b) => Number(FOLLOWERS.includes(a.role)) - Number(FOLLOWERS.includes(b.role)),
    );
    this.objects = this.objects.filter((object) => !others.some(({ source }) => source === object));
    scale(first, 3);
    return first;
  }

  public keepApart(pools: readonly Pool[], keys: readonly string[]): void {
    const labelSelector = { matchLabels: commonLabels(pools) };
    for (const { source, scheduling } of pools) {
      const spec = fieldAt(source, scheduling.path);
      if (source.kind in OWN_PLACEMENT) {
        OWN_PLACEMENT[source.kind](source.spec, keys.at(-1)!);
        continue;
      }
      if (keys.includes(ZONE)) {
        spec.topologySpreadConstraints = [
          ...(spec.topologySpreadConstraints ?? []),
          { topologyKey: ZONE, maxSkew: 1, labelSelector },
        ];
      }
      if (keys.includes(NODE)) {
        fieldAt(spec, 'affinity.podAntiAffinity').requiredDuringSchedulingIgnoredDuringExecution = [
          { topologyKey: NODE, labelSelector },
        ];
      }
    }
  }
}

/** Returns the map at a path such as `spec.nodeSets[data].podTemplate`, and creates it if it is missing. */
function fieldAt(value: Fields, path: string): Fields {
  return [...path.matchAll(/\[([^\]]*)\]|[^.[]+/g)].reduce<Fields>(
    (inner, [key, item]) =>
      item === undefined
        ? (inner[key] ??= {})
        : (inner.find(({ name }: Fields) => name === item) ?? inner[Number(item)]),
    value,
  );
}

function set(value: Fields, path: string, to: unknown): void {
  const dot = path.lastIndexOf('.');
  fieldAt(value, path.slice(0, dot))[path.slice(dot + 1)] = to;
}

function scale({ source, replicasField }: Pool, replicas: number): void {
  set(source, replicasField.path, replicas);
}

function addClaim(editor: Editor, pool: Pool, mountPath?: string): void {
  if (pool.source.kind in OWN_CLAIMS) return void Object.assign(pool.source.spec, OWN_CLAIMS[pool.source.kind]);
  if (pool.source.kind === 'RedisFailover') return set(pool.source, 'spec.redis.storage.persistentVolumeClaim', {});
  const container = editor.container(pool);
  const name = /volumes\[(.*)\]/.exec(pool.storage.field.path)?.[1] ?? 'added';
  const path = mountPath ?? /^none for (.*)/.exec(pool.storage.field.value ?? '')?.[1] ?? '/data';
  if (name === 'added') container.volumeMounts = [...(container.volumeMounts ?? []), { name, mountPath: path }];
  pool.source.spec.volumeClaimTemplates = [
    ...(pool.source.spec.volumeClaimTemplates ?? []),
    { metadata: { name }, spec: {} },
  ];
}

function inZones(values: readonly string[]): Fields {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: ZONE, operator: 'In', values }] }];
  return { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
}

function budgetsOf({ objects }: Editor): KubeObject[] {
  return objects.filter(({ kind }) => kind === 'PodDisruptionBudget');
}

const ACTIONS: [RegExp, (editor: Editor, ...words: string[]) => unknown][] = [
  [
    /^add a readiness probe that passes only when the (.*) has/,
    (editor, role) =>
      editor
        .pools(plural(role))
        .map((pool) => editor.container(pool))
        .forEach(
          (container) => (container.readinessProbe = { ...container.readinessProbe, exec: { command: ['ready'] } }),
        ),
  ],
  [/^require anti-affinity by \S+ between the (.*)/, (editor, roles) => editor.keepApart(editor.pools(roles), [NODE])],
  [
    /^spread the (.*) over (\d+) zones/,
    (editor, roles, zones) => {
      const values = Array.from({ length: Number(zones) }, (_, i) => `zone-${i + 1}`);
      for (const { source, scheduling } of editor.pools(roles)) {
        set(source, `${scheduling.path}.affinity.nodeAffinity`, inZones(values));
      }
      editor.keepApart(editor.pools(roles), [ZONE]);
    },
  ],
  [
    /^define three racks/,
    (editor) => {
      const zones = ['a', 'b', 'c'];
      if (editor.pools()[0].source.kind !== 'ScyllaCluster') {
        return editor.setField(
          'racks',
          zones.map((name) => ({ name, nodeAffinityLabels: { [ZONE]: name } })),
        );
      }
      return editor.setField(
        'datacenter.racks',
        zones.map((name) => ({ name, members: 1, placement: { nodeAffinity: inZones([name]) } })),
      );
    },
  ],
  [/^spread the (.*) by .* a labelSelector/, (editor, roles) => editor.keepApart(editor.pools(roles), [ZONE])],
  [
    /^spread the servers by .* in (override\S+)/,
    (editor, path) => editor.setField(path, spread(ZONE, commonLabels(editor.pools()))),
  ],
  [
    /^keep the pods on different nodes/,
    (editor) => editor.system.pools.forEach((pool) => editor.keepApart([pool], [NODE, ZONE])),
  ],
  [
    /^cover the (.*) with one PodDisruptionBudget with maxUnavailable: (\d+)/,
    (editor, roles, most) => {
      const pools = editor.pools(roles);
      const covered = budgetsOf(editor).filter(({ spec }) =>
        pools.some(({ labels }) =>
          Object.entries(spec.selector.matchLabels).every(([key, value]) => labels[key] === value),
        ),
      );
      const workloads = pools.filter(({ demand }) => !demand);
      for (const { source } of workloads) source.spec.template.metadata.labels.budget = roles;
      const budget = resource('policy/v1/PodDisruptionBudget', roles, {
        maxUnavailable: Number(most),
        selector: { matchLabels: workloads.length > 0 ? { budget: roles } : commonLabels(pools) },
      });
      editor.objects = [...editor.objects.filter((object) => !covered.includes(object)), budget];
    },
  ],
  [
    /^set maxUnavailable: 1 in the PDB/,
    (editor) =>
      budgetsOf(editor).forEach(({ spec }) => Object.assign(spec, { maxUnavailable: 1, minAvailable: undefined })),
  ],
  [
    /^restart the workloads one after the other/,
    (editor) =>
      editor
        .pools()
        .forEach(({ source, demand }) =>
          set(source, `spec${demand ? '.kubernetesConfig' : ''}.updateStrategy`, { type: 'OnDelete' }),
        ),
  ],
  [
    /^set strategy.type: Recreate/,
    (editor) => editor.pools().forEach(({ source }) => (source.spec.strategy = { type: 'Recreate' })),
  ],
  [
    /^set podManagementPolicy: Parallel/,
    (editor) => editor.pools().forEach(({ source }) => (source.spec.podManagementPolicy = 'Parallel')),
  ],
  [
    /^remove the (nodeSelector|nodeName)/,
    (editor, key) => editor.pools().forEach(({ source, scheduling }) => delete fieldAt(source, scheduling.path)[key]),
  ],
  [
    /keep the data on a PVC/,
    (editor) =>
      editor
        .pools()
        .filter(({ storage }) => storage.value === 'pod')
        .forEach((pool) => addClaim(editor, pool)),
  ],
  [
    /^mount (?:a|the) volume at ([^,]+)/,
    (editor, path) => editor.pools().forEach((pool) => addClaim(editor, pool, path)),
  ],
  [
    /^give each server its own PVC/,
    (editor) =>
      editor.pools().forEach((pool) => {
        if (!pool.source.spec.volumeClaimTemplates) addClaim(editor, pool);
        Object.assign(pool.source, { kind: 'StatefulSet' });
      }),
  ],
  [
    /^use a storage class with network disks/,
    (editor) =>
      editor
        .pools()
        .forEach(({ source }) =>
          source.spec.volumeClaimTemplates.forEach(({ spec }: Fields) => (spec.storageClassName = 'network')),
        ),
  ],
  [/^run (\d+) (?!shards)([a-z-]+)/, (editor, replicas, roles) => scale(editor.pools(roles)[0], Number(replicas))],
  [/^run 3 shards/, (editor) => scale(editor.pools()[0], 6)],
  [
    /^run three instances with automatic failover/,
    (editor) => {
      editor.threeAlike();
      editor.setVariables({ PATRONI_SCOPE: 'db', PATRONI_SYNCHRONOUS_MODE: 'true' });
    },
  ],
  [/make any one standby synchronous/, (editor) => editor.setVariables({ POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: '1' })],
  [
    /Sentinel beside each/,
    (editor) => {
      const [{ source }] = editor.pools();
      if (source.kind !== 'Redis') {
        return editor.threeAlike().source.spec.template.spec.containers.push({ name: 'sentinel' });
      }
      return Object.assign(source, {
        kind: 'RedisReplication',
        spec: { ...source.spec, clusterSize: 3, sentinel: {} },
      });
    },
  ],
  [
    /^run three members with Galera/,
    (editor) => {
      const pool = editor.threeAlike();
      if (pool.demand) set(pool.source, 'spec.galera.enabled', true);
      else editor.container(pool).ports = [{ containerPort: 4567 }];
    },
  ],
  [
    /^run a replica set of three members|^replace the arbiter/,
    (editor) => {
      const [{ source, demand }] = editor.pools();
      if (demand) return Object.assign(source.spec.replsets[0], { size: 3, arbiter: undefined });
      editor.threeAlike();
      return editor.setVariables({ MONGODB_REPLICA_SET_NAME: 'rs0' });
    },
  ],
  [
    /set appendonly yes/,
    (editor) =>
      editor
        .pools()
        .map((pool) => editor.container(pool))
        .forEach((container) => (container.args = [...(container.args ?? []), '--appendonly', 'yes'])),
  ],
  [
    /set default.replication.factor=3/,
    (editor) => editor.setVariables({ KAFKA_CFG_DEFAULT_REPLICATION_FACTOR: '3', KAFKA_CFG_MIN_INSYNC_REPLICAS: '2' }),
  ],
  [
    /set offsets.topic.replication.factor=3/,
    (editor) => editor.setVariables({ KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR: '3' }),
  ],
  [/set default_topic_replications: 3/, (editor) => editor.setVariables({ DEFAULT_TOPIC_REPLICATIONS: '3' })],
  [
    /set default_queue_type = quorum/,
    (editor) =>
      editor.pools()[0].source.kind === 'RabbitmqCluster'
        ? set(editor.pools()[0].source, 'spec.rabbitmq.additionalConfig', 'default_queue_type = quorum')
        : editor.setVariables({ DEFAULT_QUEUE_TYPE: 'quorum' }),
  ],
  [
    /create each stream with 3 replicas/,
    (editor) => editor.objects.push(resource('jetstream.nats.io/v1beta2/Stream', 'orders', { replicas: 3 })),
  ],
  [
    /^set synchronous_mode: true in Patroni/,
    (editor) => {
      const [{ source, demand }] = editor.pools();
      const section = source.kind === 'postgresql' ? 'patroni' : 'patroni.dynamicConfiguration';
      if (demand) set(source, `spec.${section}.synchronous_mode`, true);
      else editor.setVariables({ PATRONI_SYNCHRONOUS_MODE: 'true' });
    },
  ],
  [/^set (fsync|synchronous_commit) to on/, (editor, name) => editor.replaceArgument(`${name}=off`, `${name}=on`)],
  [
    /^set postgresql.synchronous to/,
    (editor) => editor.setField('postgresql.synchronous', { method: 'any', number: 1, failoverQuorum: true }),
  ],
  [/^run three servers and three Sentinels/, (editor) => editor.setField('redis.replicas', 3)],
  [/^run more instances/, (editor) => editor.setField('instances', 3)],
  [/^run three masters and two data nodes/, (editor) => scale(editor.pools('masters')[0], 3)],
  [/^run a replica for each shard/, (editor) => scale(editor.pools()[0], 2 * editor.pools()[0].replicas)],
  [/^set the default write concern/, (editor) => editor.setField('defaultRWConcern.writeConcern', 'majority')],
  [/^upgrade to version 5/, (editor) => (editor.container(editor.pools()[0]).image = 'mongo:5.0')],
  [/^set (mysql\.clusterType): (.*)/, (editor, path, value) => editor.setField(path, value)],
  [
    /^add the podDistribution ShardAntiAffinity(?: with topologyKey: (.*))?/,
    (editor, key = NODE) => editor.keepApart(editor.pools(), [key]),
  ],
  [/^add the Strimzi Drain Cleaner/, (editor) => editor.objects.push(deployment('cleaner', 'strimzi/drain-cleaner:1'))],
  [
    /^give the topic 3 replicas/,
    (editor) =>
      editor.objects
        .filter(({ kind }) => kind === 'KafkaTopic')
        .forEach(({ spec }) => Object.assign(spec, { replicas: 3, config: { 'min.insync.replicas': 2 } })),
  ],
  [/^configure auto-unseal/, (editor) => editor.container(editor.pools()[0]).args.push('seal "awskms" {}')],
  [
    /^set the ensemble/,
    (editor) => editor.setVariables({ managedLedgerDefaultAckQuorum: '2', managedLedgerDefaultEnsembleSize: '2' }),
  ],
  [/^use a StatefulSet with useHostNameAsBookieID/, (editor) => editor.setVariables({ useHostNameAsBookieID: 'true' })],
  [/^set a hostname for the pod/, (editor) => editor.setField('template.spec.hostname', 'db')],
  // these change data or defaults that no manifest shows
  [/^(give each (keyspace|queue) 3|use replicated tables|keep (one replica|three replicas) of each)/, () => undefined],
  [
    /^set ((?:affinity\.\w+|primaryUpdateMethod): .*)/,
    (editor, list) => {
      for (const [path, value] of list.split(' and ').map((pair) => pair.split(': '))) {
        for (const { source, scheduling } of editor.system.pools) {
          set(source, `${scheduling.path}.${path}`, value === 'true' || value);
        }
      }
    },
  ],
];

/** A Deployment may become a StatefulSet. */
const nameIn = (reference: string) => reference.split('/')[1];

/** Advice that changes no manifest. */
const FOR_PEOPLE = /accept the finding|(^|; )(accept this|check that|add (ConfigMap|Secret) )/;

/** Steps that leave the running servers unchanged. */
const SECOND_SYSTEM = /^(create a second system|add a second (datacenter|workload))/;

/** The commands that a failing finding of `check` can ask for. */
const COMMANDS = ['CONFIG SET appendonly yes', '--cascade=orphan', 'cruiseControl'];

/** Returns the findings with which `check` fails, except those that ask for a command that is among the steps. */
function objectionsOfCheck(before: KubeObject[], after: KubeObject[], steps: readonly string[]): ChangeFinding[] {
  const second = after.map((object) => ({ ...object, metadata: { ...object.metadata, namespace: 'second' } }));
  const next = steps.some((step) => SECOND_SYSTEM.test(step)) ? [...before, ...second] : after;
  const isAmongSteps = ({ remedy = '' }: ChangeFinding) =>
    COMMANDS.some((command) => remedy.includes(command) && steps.some((step) => step.includes(command)));
  return compareManifests(before, next).filter((finding) => isFailingClass(finding.class) && !isAmongSteps(finding));
}

interface Followed {
  readonly system: string;
  readonly event: string;
  readonly change: string;
  readonly was: Verdict;
  /** Undefined if no action knows a step of the advice. */
  readonly is?: Verdict;
  readonly improves: boolean;
  readonly steps: readonly string[];
  /** The failing findings of `check` that the steps don't answer. */
  readonly objections: readonly string[];
}

/** Follows each piece of advice for the manifests, in a copy of them. */
export function followAll(objects: KubeObject[]): Followed[] {
  return surveyManifests({ objects, notes: [] }).systems.flatMap(({ name, objects: references, events }) =>
    EVENTS.flatMap((event): Followed[] => {
      const { verdict: was, change, steps = [] } = events[event];
      if (change === undefined || FOR_PEOPLE.test(change)) return [];
      const editor = new Editor(JSON.parse(JSON.stringify(objects)), references.map(nameIn));
      // the steps may begin with this change, without which the others would start a second server on the volume
      const clauses = [
        ...steps.filter((step) => step.startsWith('set strategy.type')),
        ...change.replace(/ \(needs [^)]*\)/g, '').split('; '),
      ];
      const actions = clauses.map((step) =>
        ACTIONS.filter(([pattern]) => pattern.test(step)).map(
          ([pattern, act]) =>
            () =>
              act(editor, ...pattern.exec(step)!.slice(1)),
        ),
      );
      if (actions.some((some) => some.length === 0)) {
        return [{ system: name, event, change, steps, was, improves: false, objections: [] }];
      }
      for (const act of actions.flat()) act();
      const is = surveyManifests({ objects: editor.objects, notes: [] }).systems.find((system) =>
        system.objects.some((one) => references.map(nameIn).includes(nameIn(one))),
      )!.events[event].verdict;
      // a second system also needs the advice against the first one's loss at a restart, which is followed on its own
      const restart = events['rolling-restart'];
      const asksForRestartAdvice = (remedy = '') =>
        restart.verdict === 'loses-data' && restart.change !== change && remedy.includes(`: ${restart.change}, or let`);
      const objections = objectionsOfCheck(
        JSON.parse(JSON.stringify(objects)),
        JSON.parse(JSON.stringify(editor.objects)),
        steps,
      )
        .filter(({ remedy }) => !asksForRestartAdvice(remedy))
        .map(({ rule, remedy }) => `${rule}: ${remedy}`);
      return [{ system: name, event, change, steps, was, is, improves: isWorseVerdict(was, is), objections }];
    }),
  );
}
