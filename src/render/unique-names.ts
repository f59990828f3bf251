import { ApiObject, Chart, App, YamlOutputType } from 'cdk8s';
import { IConstruct } from 'constructs';
import { secretRegister } from './secret-register';
import { InvalidValue, formatMessage, Problem } from '../core/guarantees/message';
import { addValidation } from '../core/guarantees/validation';
import type * as k8s from '../core/manifests/k8s';
import type { PlannedObject } from '../core/manifests/write/planned-object';
import { enableSafeYamlQuoting } from '../core/manifests/write/yaml-quoting';
import { Platform } from '../core/platform/platform';

/** The declaration from which the names of a workload's objects follow, for messages. */
export interface Naming {
  /** The prop with its value: `processorName 'totals'`. */
  readonly prop: string;
  /** A hint how to change it: `give one of them another processorName`. */
  readonly change: string;
  /**
   * The objects that it shares with other runs of the same work.
   * @default - it has no runs
   */
  readonly shared?: SharedNaming;
}

/** Objects that several runs share: claims and ServiceAccounts. */
interface SharedNaming {
  /** The name of the work. */
  readonly workName: string;
  /** How a run refers to a claim that another run creates: `Checkpoints.claim('mnist-checkpoints', { ... })`. */
  readonly existingClaimCode: (name: string) => string;
  /** A hint how two runs get different identities. */
  readonly identityRemedy: string;
}

/** Two objects with the same name. */
interface NameCollision {
  readonly first: ApiObject;
  readonly second: ApiObject;
  readonly name: string;
}

/** The errors, by the construct that reports them. */
type ErrorsByConstruct = Map<IConstruct, string[]>;

const validatedApps = new WeakSet<IConstruct>();
const namings = new WeakMap<IConstruct, Naming>();
/** The errors of an app, and its number of top-level constructs when they were found. */
const errorCache = new WeakMap<IConstruct, { readonly constructCount: number; readonly errors: ErrorsByConstruct }>();

/**
 * Finds objects with the same kind, namespace and name. They would overwrite each other when they are applied, and
 * cdk8s does not notice. The check runs once for the whole app, because a check per workload would make synthesis
 * quadratic. `naming`: the declaration that must change if all objects of a workload have conflicting names.
 */
export function addUniqueNameValidation(scope: IConstruct, naming?: Naming): void {
  const root = scope.node.root;
  enableSafeYamlQuoting(scope);
  if (naming) {
    namings.set(scope, naming);
    errorCache.delete(root);
    // cdk8s validates the app before its workloads, so they need not count its objects again
    addValidation(scope, () => (errorCache.get(root)?.errors ?? cachedCollisionErrors(root)).get(scope) ?? []);
  }
  if (validatedApps.has(root)) return;
  validatedApps.add(root);
  addValidation(root, () => cachedCollisionErrors(root).get(root) ?? []);
}

/**
 * Returns the errors for an app's colliding names, output files and node ports. cdk8s validates it several times, so
 * they are reused until constructs are added directly to a chart.
 */
function cachedCollisionErrors(root: IConstruct): ErrorsByConstruct {
  const constructCount = countTopLevelConstructs(root);
  let cached = errorCache.get(root);
  if (cached?.constructCount !== constructCount) {
    cached = { constructCount, errors: findCollisionErrors(root) };
    errorCache.set(root, cached);
  }
  return cached!.errors;
}

/** Counts the charts and the constructs directly below them. Each declaration adds some. */
function countTopLevelConstructs(scope: IConstruct): number {
  return scope.node.children.reduce(
    (sum, child) => sum + 1 + (Chart.isChart(child) ? countTopLevelConstructs(child) : 0),
    0,
  );
}

/** Returns the errors for objects with the same name, output file, node port or Secret. */
function findCollisionErrors(root: IConstruct): ErrorsByConstruct {
  const seen = new Map<string, ApiObject>();
  const errors: ErrorsByConstruct = new Map();
  const addError = (scope: IConstruct, text: string) =>
    errors.set(scope, [...new Set([...(errors.get(scope) ?? []), text])]);
  const ports = new NodePorts();
  for (const node of root.node.findAll()) {
    if (!ApiObject.isApiObject(node)) continue;
    if (node.kind === 'Service' && node.apiGroup === 'core') ports.add(node);
    // a late name ends with a hash, which is slow to calculate and not needed to compare objects
    const name = (node as Partial<PlannedObject>).nameWithoutHash ?? node.metadata.name ?? node.name;
    const key = `${node.apiGroup}/${node.kind} ${node.metadata.namespace ?? ''}/${name}`;
    const first = seen.get(key);
    if (first) {
      const collision = { first, second: node, name };
      const owner = findOwningWorkload(node);
      if (owner) {
        addError(owner, formatMessage({ path: owner.node.path, ...describeWorkloadCollision(owner, collision) }));
      } else {
        addError(root, formatMessage({ path: node.node.path, ...duplicateNameComplaint(collision) }));
      }
    } else {
      seen.set(key, node);
    }
  }
  // workloads with the same name also share all their Secrets
  const secretCollisions = errors.size === 0 ? secretRegister(root).findCollisions([...seen.values()]) : [];
  for (const collision of secretCollisions) addError(root, formatMessage(collision));
  const reported = new Set<IConstruct>();
  for (const { second, complaint } of findFileCollisions(root, [...seen.values()])) {
    const owner = findOwningWorkload(second) ?? second;
    if (reported.has(owner)) continue;
    reported.add(owner);
    addError(root, formatMessage({ path: owner.node.path, ...complaint }));
  }
  for (const { owner, complaint } of ports.complaints()) {
    addError(namings.has(owner) ? owner : root, formatMessage({ path: owner.node.path, ...complaint }));
  }
  return errors;
}

interface ServiceWithPorts {
  readonly service: ApiObject;
  readonly owner: IConstruct;
  readonly ports: readonly number[];
}

interface OwnedComplaint {
  readonly owner: IConstruct;
  readonly complaint: Omit<InvalidValue, 'path'>;
}

/**
 * Finds Services with the same node port. Kubernetes assigns each port to only one Service of all namespaces, and
 * rejects the second.
 * https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport
 * Parts of an app with different Platforms may be deployed to different Kubernetes clusters, so they are not compared.
 */
class NodePorts {
  private readonly services = new Map<Platform | undefined, ServiceWithPorts[]>();

  public add(service: ApiObject): void {
    const { spec }: Partial<k8s.Service> = service.toJson();
    const ports: number[] = (spec?.ports ?? [])
      .map(({ nodePort }) => nodePort)
      .filter((port) => typeof port === 'number');
    if (ports.length === 0) return;
    const platform = Platform._appliedTo(service);
    // a Service may use the same port for several protocols
    const entry = { service, owner: findOwningWorkload(service) ?? service, ports: [...new Set(ports)] };
    this.services.set(platform, [...(this.services.get(platform) ?? []), entry]);
  }

  /** Reports one error for each workload, because overlapping port ranges are a single mistake. */
  public complaints(): OwnedComplaint[] {
    return [...this.services.values()].flatMap((services) => {
      const highest = Math.max(...services.flatMap(({ ports }) => ports));
      const ownerByPort = new Map<number, IConstruct>();
      const complaints = new Map<IConstruct, OwnedComplaint>();
      for (const { service, owner, ports } of services) {
        for (const port of ports) {
          const other = ownerByPort.get(port);
          if (!other) {
            ownerByPort.set(port, owner);
          } else if (!complaints.has(owner)) {
            complaints.set(owner, { owner, complaint: nodePortComplaint(port, other, highest, owner !== service) });
          }
        }
      }
      return [...complaints.values()];
    });
  }
}

function nodePortComplaint(
  port: number,
  other: IConstruct,
  highest: number,
  belongsToWorkload: boolean,
): Omit<InvalidValue, 'path'> {
  return {
    what: `node port ${port}`,
    got: `a port that ${other.node.path} already uses`,
    expected: 'a port that no other Service of the Kubernetes cluster uses',
    change: `use ports from ${highest + 1} on${belongsToWorkload ? ' (firstNodePort)' : ''}, or apply a Platform to each if they are in different Kubernetes clusters`,
  };
}

function duplicateNameComplaint({ first, second: { kind, metadata }, name }: NameCollision) {
  return {
    what: 'name',
    got: `${kind} ${metadata.namespace ?? '(no namespace)'}/${name}, which already exists as ${first.node.path}`,
    expected: 'unique names for objects of the same kind in a namespace',
    change: 'give one of them another ID, or its chart another namespace',
  };
}

/** Returns the workload that declared an object. */
function findOwningWorkload({ node }: IConstruct): IConstruct | undefined {
  return [...node.scopes].reverse().find((scope) => namings.has(scope));
}

/**
 * Returns the error for an object of a workload. If two workloads have the same name, all their objects conflict and
 * get the same text, so it is reported once.
 */
function describeWorkloadCollision(owner: IConstruct, collision: NameCollision): Omit<InvalidValue, 'path'> {
  const {
    first,
    second: { kind, metadata },
    name,
  } = collision;
  const { prop, change, shared } = namings.get(owner)!;
  const other = findOwningWorkload(first);
  if (!other || other === owner) return duplicateNameComplaint(collision);
  const { prop: otherProp, shared: otherShared } = namings.get(other)!;
  if (otherProp === prop) {
    const got = `${prop} in ${metadata.namespace ?? '(no namespace)'}, which ${other.node.path} already has`;
    return {
      what: 'name',
      got,
      expected: 'a unique name, because the names of all objects begin with it',
      change,
    };
  }
  // names that consist of several parts can be equal by coincidence
  if (shared === undefined || shared.workName !== otherShared?.workName) {
    return { ...duplicateNameComplaint(collision), change };
  }
  if (kind === 'PersistentVolumeClaim') {
    return {
      what: `PVC ${name}`,
      got: `different properties than in ${other.node.path}`,
      expected: 'the same size and class, or a PVC that is created only once',
      change: `use the same values here, or ${shared.existingClaimCode(name)}`,
    };
  }
  return {
    what: `${kind} ${name}`,
    got: `a different cloud identity than in ${other.node.path}`,
    expected: 'the same identity, because the pods of both use the same ServiceAccount',
    change: shared.identityRemedy,
  };
}

/** An object that replaces another one in a file that cdk8s writes. */
interface FileCollision {
  readonly second: ApiObject;
  readonly complaint: Omit<Problem, 'path'>;
}

/**
 * Finds objects that overwrite each other in the output. With a file for each resource, cdk8s names the file after the
 * kind and the name alone, without the namespace and the API group: https://github.com/cdk8s-team/cdk8s/issues/2821
 */
function findFileCollisions(root: IConstruct, objects: readonly ApiObject[]): FileCollision[] {
  const { yamlOutputType } = root as Partial<App>;
  const inOneFolder = yamlOutputType === YamlOutputType.FILE_PER_RESOURCE;
  if (!inOneFolder && yamlOutputType !== YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE) return [];

  const owners = new Map<string, ApiObject>();
  return objects.flatMap((second) => {
    const file = `${second.kind}.${second.metadata.name ?? second.name}`.replace(/[^-\w.]/g, '');
    const key = inOneFolder ? file : `${Chart.of(second).node.path} ${file}`;
    const first = owners.get(key);
    if (first === undefined) {
      owners.set(key, second);
      return [];
    }
    const complaint = {
      what: 'yamlOutputType',
      problem: `${YamlOutputType[yamlOutputType]} writes the file ${file} twice, so ${first.node.path} would be missing from the output`,
      change: `write yamlOutputType: YamlOutputType.${first.chart === second.chart ? 'FILE_PER_CHART' : 'FOLDER_PER_CHART_FILE_PER_RESOURCE'} in the App`,
    };
    return [{ second, complaint }];
  });
}
