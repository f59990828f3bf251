/*
 * Follows the advice of `survives` by editing manifests, as a reader would. bench/survives-advice.ts does that for any
 * folder.
 */

import { NODE, resource, ZONE } from './manifests';
import { isWorseVerdict } from '../../../src/cli/model/judge/explain';
import { findSystems } from '../../../src/cli/model/read/find';
import { Inventory } from '../../../src/cli/model/read/inventory';
import { EVENTS, Verdict } from '../../../src/cli/model/report';
import { surveyManifests } from '../../../src/cli/model/survey';
import { Pool, System } from '../../../src/cli/model/system';
import { plural } from '../../../src/cli/model/words';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';

const FOLLOWERS = ['arbiter', 'replica'];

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

  /** Returns the pools with a role in the plural. `members` are all but the proxies. */
  public pools(roles: string = 'members'): Pool[] {
    const named = this.system.pools.filter(({ role }) => roles !== 'members' && plural(role) === roles);
    return named.length > 0 ? named : this.system.pools.filter(({ role }) => role !== 'proxy');
  }

  public container({ source, readiness }: Pool): Fields {
    return fieldAt(source, readiness.field.path.replace('.readinessProbe', ''));
  }

  public setVariables(variables: Record<string, string>): void {
    for (const container of this.pools().map((pool) => this.container(pool))) {
      container.env = [
        ...(container.env ?? []),
        ...Object.entries(variables).map(([name, value]) => ({ name, value })),
      ];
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
    const labels = Object.entries(pools[0].labels).filter(([key, value]) =>
      pools.every((pool) => pool.labels[key] === value),
    );
    const labelSelector = { matchLabels: Object.fromEntries(labels) };
    for (const { source, scheduling } of pools) {
      const spec = fieldAt(source, scheduling.path);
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
  if (pool.source.kind === 'KafkaNodePool') return set(pool.source, 'spec.storage', { type: 'persistent-claim' });
  const container = editor.container(pool);
  const name = /volumes\[(.*)\]/.exec(pool.storage.field.path)?.[1] ?? 'added';
  const path = mountPath ?? /^none for (.*)/.exec(pool.storage.field.value ?? '')?.[1] ?? '/data';
  if (name === 'added') container.volumeMounts = [...(container.volumeMounts ?? []), { name, mountPath: path }];
  pool.source.spec.volumeClaimTemplates = [
    ...(pool.source.spec.volumeClaimTemplates ?? []),
    { metadata: { name }, spec: {} },
  ];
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
        const required = { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values }] }] };
        fieldAt(source, `${scheduling.path}.affinity.nodeAffinity`).requiredDuringSchedulingIgnoredDuringExecution =
          required;
      }
      editor.keepApart(editor.pools(roles), [ZONE]);
    },
  ],
  [
    /^define three racks/,
    (editor) =>
      editor
        .pools()[0]
        .source.spec.racks.forEach(
          (rack: Fields, i: number) => (rack.nodeAffinityLabels = { [ZONE]: `zone-${i + 1}` }),
        ),
  ],
  [/^spread the (.*) by /, (editor, roles) => editor.keepApart(editor.pools(roles), [ZONE])],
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
      for (const { source } of pools) source.spec.template.metadata.labels.budget = roles;
      const budget = resource('policy/v1/PodDisruptionBudget', roles, {
        maxUnavailable: Number(most),
        selector: { matchLabels: { budget: roles } },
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
    (editor) => editor.pools().forEach(({ source }) => (source.spec.updateStrategy = { type: 'OnDelete' })),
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
        addClaim(editor, pool);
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
  [/^run (\d+) ([a-z-]+)/, (editor, replicas, roles) => scale(editor.pools(roles)[0], Number(replicas))],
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
    (editor) => editor.threeAlike().source.spec.template.spec.containers.push({ name: 'sentinel' }),
  ],
  [
    /^run three members with Galera/,
    (editor) => (editor.container(editor.threeAlike()).ports = [{ containerPort: 4567 }]),
  ],
  [
    /^run a replica set of three members|^replace the arbiter/,
    (editor) => {
      editor.threeAlike();
      editor.setVariables({ MONGODB_REPLICA_SET_NAME: 'rs0' });
    },
  ],
  [/set appendonly yes/, (editor) => editor.setVariables({ REDIS_AOF_ENABLED: 'yes' })],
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
    (editor) => set(editor.pools()[0].source, 'spec.patroni.synchronous_mode', true),
  ],
  [
    /^set ((?:affinity\.\w+|primaryUpdateMethod): .*)/,
    (editor, list) => {
      for (const [path, value] of list.split(' and ').map((pair) => pair.split(': '))) {
        for (const { source, scheduling } of editor.system.pools) set(source, `${scheduling.path}.${path}`, value);
      }
    },
  ],
];

/** A Deployment may become a StatefulSet. */
const nameIn = (reference: string) => reference.split('/')[1];

/** Advice that changes no manifest. */
const FOR_PEOPLE = /(^|; )(accept this|check that|add (ConfigMap|Secret) )/;

interface Followed {
  readonly system: string;
  readonly event: string;
  readonly change: string;
  readonly was: Verdict;
  /** Undefined if no action knows a step of the advice. */
  readonly is?: Verdict;
  readonly improves: boolean;
}

/** Follows each piece of advice for the manifests, in a copy of them. */
export function followAll(objects: KubeObject[]): Followed[] {
  return surveyManifests({ objects, notes: [] }).systems.flatMap(({ name, objects: references, events }) =>
    EVENTS.flatMap((event): Followed[] => {
      const { verdict: was, change } = events[event];
      if (change === undefined || FOR_PEOPLE.test(change)) return [];
      const editor = new Editor(JSON.parse(JSON.stringify(objects)), references.map(nameIn));
      const actions = change.split('; ').map((step) =>
        ACTIONS.filter(([pattern]) => pattern.test(step)).map(
          ([pattern, act]) =>
            () =>
              act(editor, ...pattern.exec(step)!.slice(1)),
        ),
      );
      if (actions.some((some) => some.length === 0)) return [{ system: name, event, change, was, improves: false }];
      for (const act of actions.flat()) act();
      const is = surveyManifests({ objects: editor.objects, notes: [] }).systems.find((system) =>
        system.objects.some((one) => references.map(nameIn).includes(nameIn(one))),
      )!.events[event].verdict;
      return [{ system: name, event, change, was, is, improves: isWorseVerdict(was, is) }];
    }),
  );
}
