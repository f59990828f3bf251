/*
 * Describes the pods that an operator creates for a custom resource.
 */

import { KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { at, Fields, isMap, mapOf, mapsOf } from '../../../core/manifests/value';
import { Advice, Budget, Demand, Fact, Helper, Pool, Readiness, sizeOf } from '../model';
import { budgetOf } from '../read/budgets';
import { Inventory } from '../read/inventory';
import { labelsOf, textOf } from '../read/selectors';
import { Settings } from '../read/settings';
import { claimed, mounted, Volume, volumeOf } from '../read/storage';
import { countOf } from '../read/workload';
import { DecidingField } from '../report';
import { fieldOf } from '../words';

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

/** A field of a custom resource, with its path. Fields that are missing or have another type read as empty. */
export class Spec {
  public static of(source: KubeObject, inventory: Inventory): Spec {
    return new Spec(source, inventory, 'spec', at(source, 'spec'));
  }

  private constructor(
    public readonly source: KubeObject,
    private readonly inventory: Inventory,
    public readonly path: string,
    public readonly value: unknown,
  ) {}

  /** The name of the resource. */
  public get name(): string {
    return nameOf(this.source).name;
  }

  /** The whole spec of the resource. */
  public get root(): Spec {
    return Spec.of(this.source, this.inventory);
  }

  public get field(): DecidingField {
    return fieldOf(this.source, this.path, this.value);
  }

  public get isSet(): boolean {
    return this.value !== undefined;
  }

  public get text(): string | undefined {
    return textOf(this.value);
  }

  public get map(): Fields {
    return mapOf(this.value);
  }

  public get items(): Spec[] {
    return mapsOf(this.value).map(
      (item, i) => new Spec(this.source, this.inventory, `${this.path}[${textOf(item.name) ?? i}]`, item),
    );
  }

  public get texts(): string[] {
    return [this.value].flat().flatMap((item) => textOf(item) ?? []);
  }

  public get settings(): Settings {
    return Settings.ofField(this.source, this.path, this.value);
  }

  /** Returns the field at a path with dots. */
  public at(path: string): Spec {
    return new Spec(this.source, this.inventory, `${this.path}.${path}`, at(this.value, ...path.split('.')));
  }

  /** Returns this field if it is set, and otherwise the other one. */
  public or(other: Spec): Spec {
    return this.isSet || !other.isSet ? this : other;
  }

  public count(fallback: number): Fact<number> {
    return { value: countOf(this.value, fallback), field: this.field };
  }

  /** Reads the field as the spec of a claim. */
  public claim(spec: unknown = this.value): Volume {
    return claimed(this.source, this.path, spec, this.inventory);
  }

  /** Reads the field as the name of a storage class. */
  public claimOfClass(): Volume {
    return this.claim({ storageClassName: this.value });
  }

  /** Reads the field as the size of a claim, and returns the spec of that claim. */
  public sizedClaim(storageClass?: Spec): Fields {
    return { resources: { requests: { storage: this.value } }, storageClassName: storageClass?.value };
  }

  /** Reads the field as an entry of a pod's `volumes`. */
  public volume(): Volume {
    return mounted(this.source, this.path, this.map, this.inventory);
  }

  /** Returns the volume of pods that lose their data when they are deleted. */
  public ephemeral(): Volume {
    return volumeOf(this.source, this.path, 'pod', this.isSet ? (this.text ?? 'emptyDir') : undefined);
  }

  /** Reads the field as the spec of a budget. */
  public budget(pods: number, fallback?: Fields): Budget {
    const own = this.map.minAvailable !== undefined || this.map.maxUnavailable !== undefined;
    const budget = budgetOf(this.source, this.path, own || !fallback ? this.value : fallback, pods);
    return own
      ? budget
      : { ...budget, field: { ...budget.field, value: `${budget.field.value}, the operator's default` } };
  }
}

interface PoolOptions {
  readonly name: string;
  readonly role: string;
  readonly replicas: Fact<number>;
  /** The labels of the operator and of the resource. */
  readonly labels: readonly unknown[];
  /** The field with `affinity`, `nodeSelector` and `topologySpreadConstraints`. */
  readonly scheduling: Spec;
  /** The scheduling fields, if the operator writes others than those in `scheduling`. */
  readonly rules?: Fields;
  readonly advice?: Advice;
  /** The default is none. */
  readonly volume?: Volume;
  /** The default is `member`. */
  readonly readiness?: Readiness;
  /** Whether Kubernetes restarts the pods, independently of other pools. By default the operator restarts one pod at a time. */
  readonly rollsAlone?: boolean;
  readonly budget?: Budget;
  readonly demand: Demand;
}

export function poolOf(options: PoolOptions): Pool {
  const {
    name,
    role,
    replicas,
    labels,
    scheduling,
    rules,
    advice,
    volume,
    readiness = 'member',
    rollsAlone,
    budget,
    demand,
  } = options;
  const { source } = scheduling;
  return {
    source,
    name,
    role,
    replicas: replicas.value,
    replicasField: replicas.field,
    labels: labelsOf(...labels),
    scheduling: { spec: rules ?? scheduling.map, path: scheduling.path, advice },
    ...(volume ?? volumeOf(source, 'spec', 'none')),
    readiness: { value: readiness, field: fieldOf(source, 'readiness probe', 'set by the operator') },
    restart: { value: rollsAlone ? 1 : 'operator', field: fieldOf(source, 'update strategy', 'set by the operator') },
    budgets: budget ? [budget] : [],
    demand,
  };
}

/** Returns the demand of a pod from the `resources` of its server, and those of its other containers by their names. */
export function demandOf(resources: Spec, claims: readonly Fields[] = [], sidecars: Fields = {}): Demand {
  const containers = Object.entries({ server: resources.value, ...sidecars }).map(([name, own]) => ({
    name,
    resources: own,
  }));
  return { pod: { containers }, claims };
}

/** Returns the sidecar of a field with `enabled` and `resources`, for `demandOf`. */
export function exporterOf(exporter: Spec, byDefault: boolean = false): Fields {
  return (exporter.at('enabled').value ?? byDefault) ? { exporter: exporter.map.resources } : {};
}

/** Returns the pods of an optional component with the field `resources`. */
export function helperOf(
  component: Spec,
  name: string,
  replicas: number = 1,
  claims: readonly Fields[] = [],
): Helper[] {
  return component.isSet
    ? [{ name: `${component.name}-${name}`, replicas, demand: demandOf(component.at('resources'), claims) }]
    : [];
}

/** Omits the pools without pods. */
export function running(pools: readonly Pool[]): Pool[] {
  return pools.filter(({ replicas }) => replicas !== 0);
}

/** Returns the pools under one budget. */
export function underBudget(pools: readonly Pool[], budgetFor: (pods: number) => Budget | undefined): Pool[] {
  const budget = budgetFor(sizeOf(pools));
  return running(pools).map((pool) => (budget ? { ...pool, budgets: [budget] } : pool));
}

/** Returns scheduling fields with one more required anti-affinity. */
export function keptApart(rules: Fields, topologyKey: string, matchLabels: Fields): Fields {
  const key = 'requiredDuringSchedulingIgnoredDuringExecution';
  const terms = [
    ...mapsOf(at(rules, 'affinity', 'podAntiAffinity', key)),
    { topologyKey, labelSelector: { matchLabels } },
  ];
  return { ...rules, affinity: { ...mapOf(rules.affinity), podAntiAffinity: { [key]: terms } } };
}

/** Returns scheduling fields with one more required spread constraint. */
export function spread(rules: Fields, topologyKey: string, matchLabels: Fields): Fields {
  const constraint = { topologyKey, maxSkew: 1, labelSelector: { matchLabels } };
  return { ...rules, topologySpreadConstraints: [...mapsOf(rules.topologySpreadConstraints), constraint] };
}

/** Returns scheduling fields that also require one of some values of a node label. */
export function confined(rules: Fields, key: string, values: readonly string[]): Fields {
  if (values.length === 0) return rules;
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values }] }],
    },
  };
  return { ...rules, affinity: { ...(isMap(rules.affinity) && rules.affinity), nodeAffinity } };
}

/** Returns the tag of an image. */
export function tagOf(image: Spec): string | undefined {
  return /:v?(\d[^:/@]*)(@.*)?$/.exec(image.text ?? '')?.[1];
}

/** Returns 0, 1, ... for a count. A count that is no number, or too large to judge, gives one index. */
export function indices({ value }: Fact<number>): number[] {
  return Array.from({ length: value <= MOST_POOLS ? value : 1 }, (_, i) => i);
}

const MOST_POOLS = 100;

/** Returns a pool that is a Deployment, which starts a new pod before it stops an old one. */
export function surging(pool: Pool): Pool {
  return { ...pool, restart: { ...pool.restart, value: 0 } };
}
