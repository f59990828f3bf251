/*
 * Describes the pods that an operator creates for a custom resource.
 */

import { readBudget } from './read/budgets';
import { Inventory } from './read/inventory';
import { toLabels } from './read/selectors';
import { Settings } from './read/settings';
import { readClaimVolume, readPodVolume, DataVolume, unboundVolume } from './read/storage';
import { parseCount } from './read/workload';
import {
  PlacementAdvice,
  DisruptionBudget,
  PodDemand,
  SourcedValue,
  HelperPods,
  Pool,
  Readiness,
  totalReplicas,
} from './system';
import { DecidingField } from './verdict';
import { decidingField } from './words';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { at, Fields, isMap, asMap, asMaps, scalarText } from '../../core/manifests/value';
import { hasBuildTag } from '../../core/props/image';

export const HOSTNAME_KEY = 'kubernetes.io/hostname';

/** A field of a custom resource, with its path. Fields that are missing or have another type read as empty. */
export class SpecField {
  public static of(source: KubeObject, inventory: Inventory): SpecField {
    return new SpecField(source, inventory, 'spec', at(source, 'spec'));
  }

  private constructor(
    public readonly source: KubeObject,
    private readonly inventory: Inventory,
    public readonly path: string,
    public readonly value: unknown,
  ) {}

  public get resourceName(): string {
    return objectNameOf(this.source).name;
  }

  /** The whole spec of the resource. */
  public get root(): SpecField {
    return SpecField.of(this.source, this.inventory);
  }

  /** The object, path and value of this field, for a report. */
  public get field(): DecidingField {
    return decidingField(this.source, this.path, this.value);
  }

  public get isSet(): boolean {
    return this.value !== undefined;
  }

  public get text(): string | undefined {
    return scalarText(this.value);
  }

  public get map(): Fields {
    return asMap(this.value);
  }

  public get items(): SpecField[] {
    return asMaps(this.value).map(
      (item, i) => new SpecField(this.source, this.inventory, `${this.path}[${scalarText(item.name) ?? i}]`, item),
    );
  }

  public get texts(): string[] {
    return [this.value].flat().flatMap((item) => scalarText(item) ?? []);
  }

  public get settings(): Settings {
    return Settings.ofField(this.source, this.path, this.value);
  }

  /** Returns the field at a path with dots. */
  public at(path: string): SpecField {
    return new SpecField(this.source, this.inventory, `${this.path}.${path}`, at(this.value, ...path.split('.')));
  }

  /** Returns this field if it is set, and otherwise the other one. */
  public or(other: SpecField): SpecField {
    return this.isSet || !other.isSet ? this : other;
  }

  /** Reads the field as a number of pods: `fallback` if it is not set, and NaN if it is not a whole number. */
  public count(fallback: number): SourcedValue<number> {
    return { value: parseCount(this.value, fallback), field: this.field };
  }

  /** Reads the field as the spec of a PVC, and returns the volume of that PVC. */
  public claimVolume(spec: unknown = this.value): DataVolume {
    return readClaimVolume(this.source, this.path, spec, this.inventory);
  }

  /** Reads the field as the name of a StorageClass, and returns the volume of a PVC of that class. */
  public volumeOfClass(): DataVolume {
    return this.claimVolume({ storageClassName: this.value });
  }

  /** Reads the field as the size of a claim, and returns the spec of that claim. */
  public sizedClaim(storageClass?: SpecField): Fields {
    return { resources: { requests: { storage: this.value } }, storageClassName: storageClass?.value };
  }

  /** Reads the field as an entry of a pod's `volumes`. */
  public volume(): DataVolume {
    return readPodVolume(this.source, this.path, this.map, this.inventory);
  }

  /** Returns the volume of pods that lose their data when they are deleted. */
  public ephemeralVolume(): DataVolume {
    return unboundVolume(this.source, this.path, 'pod', this.isSet ? (this.text ?? 'emptyDir') : undefined);
  }

  /** Reads the field as the spec of a budget. */
  public budget(pods: number, fallback?: Fields): DisruptionBudget {
    const hasLimit = this.map.minAvailable !== undefined || this.map.maxUnavailable !== undefined;
    const budget = readBudget(this.source, this.path, hasLimit || !fallback ? this.value : fallback, pods);
    return hasLimit
      ? budget
      : { ...budget, field: { ...budget.field, value: `${budget.field.value}, the operator's default` } };
  }
}

interface PoolOptions {
  readonly name: string;
  readonly role: string;
  readonly replicas: SourcedValue<number>;
  /** The labels of the operator and of the resource. */
  readonly labels: readonly unknown[];
  /** The field with `affinity`, `nodeSelector` and `topologySpreadConstraints`. */
  readonly scheduling: SpecField;
  /** The scheduling fields, if the operator writes others than those in `scheduling`. */
  readonly effectiveScheduling?: Fields;
  readonly advice?: PlacementAdvice;
  /** The volume with the data. By default the pods have no data. */
  readonly volume?: DataVolume;
  /** What it means that a pod is Ready. The default is `member`. */
  readonly readiness?: Readiness;
  /**
   * Whether Kubernetes restarts the pods, independently of other pools. By default the operator restarts one pod at a
   * time.
   */
  readonly restartsIndependently?: boolean;
  readonly budget?: DisruptionBudget;
  readonly demand: PodDemand;
  readonly memberNames?: readonly string[];
}

/** Returns a pool of pods that an operator creates. */
export function operatorPool(options: PoolOptions): Pool {
  const {
    name,
    role,
    replicas,
    labels,
    scheduling,
    effectiveScheduling,
    advice,
    volume,
    readiness = 'member',
    restartsIndependently,
    budget,
    demand,
    memberNames,
  } = options;
  const { source } = scheduling;
  return {
    source,
    name,
    role,
    replicas: replicas.value,
    replicasField: replicas.field,
    labels: toLabels(...labels),
    scheduling: { spec: effectiveScheduling ?? scheduling.map, path: scheduling.path, advice },
    ...(volume ?? unboundVolume(source, 'spec', 'none')),
    readiness: { value: readiness, field: decidingField(source, 'readiness probe', 'set by the operator') },
    restartBatchSize: {
      value: restartsIndependently ? 1 : 'operator',
      field: decidingField(source, 'update strategy', 'set by the operator'),
    },
    budgets: budget ? [budget] : [],
    demand,
    memberNames,
  };
}

/** Returns the demand of a pod from the `resources` of its server, and those of its other containers by their names. */
export function podDemand(resources: SpecField, claims: readonly Fields[] = [], sidecars: Fields = {}): PodDemand {
  const containers = Object.entries({ server: resources.value, ...sidecars }).map(([name, containerResources]) => ({
    name,
    resources: containerResources,
  }));
  return { pod: { containers }, claims };
}

/** Returns the sidecar of a field with `enabled` and `resources`, for `podDemand`. */
export function exporterSidecar(exporter: SpecField, isEnabledByDefault: boolean = false): Fields {
  return (exporter.at('enabled').value ?? isEnabledByDefault) ? { exporter: exporter.map.resources } : {};
}

/** Returns the pods of an optional component with the field `resources`. */
export function helperPods(
  component: SpecField,
  name: string,
  replicas: number = 1,
  claims: readonly Fields[] = [],
): HelperPods[] {
  return component.isSet
    ? [{ name: `${component.resourceName}-${name}`, replicas, demand: podDemand(component.at('resources'), claims) }]
    : [];
}

/** Omits the pools without pods. */
export function withoutEmptyPools(pools: readonly Pool[]): Pool[] {
  return pools.filter(({ replicas }) => replicas !== 0);
}

/** Returns the pools that have pods, covered by one PDB. */
export function withSharedBudget(
  pools: readonly Pool[],
  budgetFor: (pods: number) => DisruptionBudget | undefined,
): Pool[] {
  const budget = budgetFor(totalReplicas(pools));
  return withoutEmptyPools(pools).map((pool) => (budget ? { ...pool, budgets: [budget] } : pool));
}

/** Returns scheduling fields with one more required anti-affinity. */
export function withAntiAffinity(rules: Fields, topologyKey: string, matchLabels: Fields): Fields {
  const key = 'requiredDuringSchedulingIgnoredDuringExecution';
  const terms = [
    ...asMaps(at(rules, 'affinity', 'podAntiAffinity', key)),
    { topologyKey, labelSelector: { matchLabels } },
  ];
  return { ...rules, affinity: { ...asMap(rules.affinity), podAntiAffinity: { [key]: terms } } };
}

/** Returns scheduling fields with one more required spread constraint. */
export function withSpreadConstraint(rules: Fields, topologyKey: string, matchLabels: Fields): Fields {
  const constraint = { topologyKey, maxSkew: 1, labelSelector: { matchLabels } };
  return { ...rules, topologySpreadConstraints: [...asMaps(rules.topologySpreadConstraints), constraint] };
}

/** Returns scheduling fields that also require one of some values of a node label. */
export function withNodeAffinity(rules: Fields, key: string, values: readonly string[]): Fields {
  if (values.length === 0) return rules;
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values }] }],
    },
  };
  return { ...rules, affinity: { ...(isMap(rules.affinity) && rules.affinity), nodeAffinity } };
}

/** Returns the tag of an image without a leading `v`, if it begins with a version. */
export function findVersionTag(image: SpecField): string | undefined {
  const reference = image.text ?? '';
  return hasBuildTag(reference) ? undefined : /:v?(\d[^:/@]*)(@.*)?$/.exec(reference)?.[1];
}

/** Returns 0, 1, ... for a count. A count that is no number, or too large to judge, gives one index. */
export function poolIndices({ value }: SourcedValue<number>): number[] {
  return Array.from({ length: value <= MAX_POOLS ? value : 1 }, (_, i) => i);
}

const MAX_POOLS = 100;

/** Returns a pool that is a Deployment, which starts a new pod before it stops an old one. */
export function withSurgeRollout(pool: Pool): Pool {
  return { ...pool, restartBatchSize: { ...pool.restartBatchSize, value: 0 } };
}
