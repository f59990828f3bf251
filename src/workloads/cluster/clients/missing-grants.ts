import { ApiObject } from 'cdk8s';
import { INetworkPolicyPeer } from 'cdk8s-plus-27';
import { IConstruct } from 'constructs';
import { ContainerSettings, DataReader, readContainerSettings } from './container-settings';
import { findDisabledTls } from './disabled-tls';
import type { GrantRecorder } from './grant-recorder';
import { checkKeptUserName, checkKeptVariables, ContainerVariables } from './kept-variables';
import { TlsRequirement } from './tls-requirement';
import { Problem, warn } from '../../../core/guarantees/message';
import { addValidation } from '../../../core/guarantees/validation';
import type * as k8s from '../../../core/manifests/k8s';
import { groupByKeys, memoize } from '../../../core/manifests/lookups';
import { selectsLabels } from '../../../core/manifests/node-selection';
import { podTemplatesIn } from '../../../core/manifests/pod-specs';
import { asItems, asMap } from '../../../core/manifests/value';
import { oncePerSynthesis } from '../../../core/manifests/write/single-validation';
import { GrantedValue, Grantee, GranteeContainer } from '../../grantees/grantee';
import { belongsToLibrary, isHelmTest } from '../../grantees/grantees';
import { toKubeLabelSelector } from '../../grantees/label-selector';
import { KINDS_WITHOUT_PODS, objectNamespace } from '../../grantees/pod-templates';

/*
 * A chart gives the same values to all its containers, but a grant reaches only the chosen ones. The others would fail
 * in the cluster, with a missing file or with a timeout.
 */

/** The pods of one template. */
interface TemplatePods {
  readonly object: ApiObject;
  readonly namespaceName: string;
  readonly template: k8s.PodTemplateSpec;
  /** Returns the settings of a container, which are read once for all clusters. */
  settingsOf(container: k8s.Container): ContainerSettings;
}

/** A reference to a key of a Secret, or to all its keys. */
export interface SecretUse {
  readonly name: string;
  readonly key?: string;
  readonly optional?: boolean;
}

/**
 * The files, variables, Secrets and network access that one cluster has given out. Synthesis warns of containers that
 * use them without a grant, and of granted containers that turn TLS off.
 */
export class GrantRecord implements GrantRecorder {
  public readonly namespaces = new Set<string>();
  /** The keys of each Secret, by `<namespace>/<name>`. */
  private readonly secrets = new Map<string, Set<string>>();
  private readonly variables = new Set<string>();
  private readonly peers: INetworkPolicyPeer[] = [];
  private readonly grantedTexts = new Map<
    GranteeContainer,
    { grantee: Grantee } & Pick<ContainerVariables, 'granted' | 'ownPasswords'>
  >();

  constructor(
    private readonly cluster: IConstruct & { readonly namespaceName: string },
    private readonly mountPath: string,
    private readonly hosts: readonly string[],
    private readonly tls: TlsRequirement = { hosts: [], switches: [] },
  ) {
    grantRecordsOfApp(cluster.node.root).push(this);
  }

  public addSecretKey(namespaceName: string, name: string, key: string): void {
    const id = `${namespaceName}/${name}`;
    this.secrets.set(id, (this.secrets.get(id) ?? new Set<string>()).add(key));
  }

  public addVariables(variables: Record<string, GrantedValue>, grantee: Grantee, containers: GranteeContainer[]): void {
    for (const name of Object.keys(variables)) this.variables.add(name);
    const texts = Object.entries(variables).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
    for (const container of containers) {
      const earlier = this.grantedTexts.get(container);
      // The value of an earlier grant stays.
      const granted = new Map([...texts, ...(earlier?.granted ?? [])]);
      const passwords = Object.keys(variables).filter(
        (name) => name.endsWith('PASSWORD') && container.hasVariable(name),
      );
      this.grantedTexts.set(container, { grantee, granted, ownPasswords: earlier?.ownPasswords ?? new Set(passwords) });
    }
  }

  /** Refuses the variables that redirect a grant. `podsOf` returns the written pods of an object of the program. */
  public checkVariables(podsOf: (object: ApiObject) => TemplatePods[]): void {
    const server = { hosts: this.hosts, switches: this.tls.switches };
    for (const [{ name, componentPlan }, { grantee, granted, ownPasswords }] of this.grantedTexts) {
      const call = { path: this.cluster.node.path, what: `grant(${grantee.construct.node.path})` };
      const check = (written: ReadonlyMap<string, string>) => {
        const variables = { name, namespaceName: grantee.namespaceName!, granted, written, ownPasswords };
        checkKeptVariables(call, server, variables);
        checkKeptUserName(call, variables);
      };
      const component = componentPlan?.();
      if (component) check(new Map(Object.entries({ ...component.pod?.environment, ...component.environment })));
      for (const pods of grantee.object ? podsOf(grantee.object) : []) {
        const container = allContainers(pods).find((one) => one.name === name);
        if (container) check(pods.settingsOf(container).variables);
      }
    }
  }

  public addPeer(peer: INetworkPolicyPeer): void {
    this.peers.push(peer);
  }

  /** Returns a warning if containers of these pods, which are in one of `namespaces`, lack a grant that they use. */
  public findMissingGrant(pods: TemplatePods): Problem | undefined {
    const containers = allContainers(pods);
    const ungranted = containers.filter((container) => !this.hasFiles(container));
    const isGranted = ungranted.length < containers.length;
    const uses = ungranted.flatMap((container) => {
      const use = this.describeGrantUse(pods, container, isGranted);
      return use === undefined ? [] : [{ name: container.name, use }];
    });
    if (uses.length === 0) return undefined;
    const { name } = pods.object;
    const location = this.locate(pods);
    const problem = `its container ${uses[0].name} ${uses[0].use}`;
    if (isGranted) {
      return {
        ...location,
        problem: `${problem}, but the grant does not reach that container, so it lacks the files and variables`,
        change: `repeat the grant with containers: [${uses.map((use) => `'${use.name}'`).join(', ')}]`,
      };
    }
    return {
      ...location,
      problem: `${problem}, but the workload has no grant, so it lacks the files and the network policies`,
      change: `give it the grant too. In a chart, add '${name}' to workloads, or write workloads: ['*']`,
    };
  }

  /** Returns a warning for each granted container of these pods that connects without TLS. */
  public findClientsWithoutTls(pods: TemplatePods): Problem[] {
    const { withoutTls } = this.tls;
    const alternative = withoutTls === undefined ? '' : `. If the client has no TLS, ${withoutTls}`;
    return allContainers(pods)
      .filter((container) => this.hasFiles(container))
      .flatMap((container) => {
        const found = findDisabledTls(this.tls, pods.namespaceName, pods.settingsOf(container));
        if (found === undefined) return [];
        return {
          ...this.locate(pods),
          problem: `its container ${container.name} turns TLS off with ${found.off} in ${found.place}, but ${found.host} is declared with TLS only`,
          change: `write ${found.on}, with the files in ${this.mountPath}${alternative}`,
        };
      });
  }

  private locate({ object: { kind, name } }: TemplatePods): Pick<Problem, 'path' | 'what'> {
    return { path: this.cluster.node.path, what: `${kind} ${name}` };
  }

  /** Whether a container mounts the cluster's files, through a grant or because the program has mounted them itself. */
  private hasFiles({ volumeMounts }: k8s.Container): boolean {
    return asItems(volumeMounts).some(({ mountPath }) => `${mountPath}/`.startsWith(`${this.mountPath}/`));
  }

  /** Describes the first granted file, Secret or variable that a container uses, as a clause for the warning. */
  private describeGrantUse(pods: TemplatePods, container: k8s.Container, isGranted: boolean): string | undefined {
    const { words, variables } = pods.settingsOf(container);
    const texts = [...words, ...variables.values()];
    if (texts.some((text) => text.includes(`${this.mountPath}/`))) return `names a file in ${this.mountPath}`;
    const secret = readSecretUses(pods.template.spec, container).find((use) => this.isGrantedSecret(pods, use));
    if (secret && (isGranted || !this.isAdmitted(pods))) return `reads the Secret ${secret.name}`;
    if (!isGranted || asItems(container.envFrom).length > 0) return undefined;
    const defined = asItems(container.env).map(({ name }) => name);
    const variable = [...this.variables].find(
      (name) => !defined.includes(name) && texts.some((text) => text.includes(`$(${name})`)),
    );
    return variable && `refers to $(${variable})`;
  }

  private isGrantedSecret({ namespaceName }: TemplatePods, { name, key }: SecretUse): boolean {
    const keys = this.secrets.get(`${namespaceName}/${name}`);
    return keys !== undefined && (key === undefined || keys.has(key));
  }

  /**
   * Whether an admitted peer selects these pods. The labels of namespaces and the addresses of pods are unknown, so
   * peers with these count as a match.
   */
  private isAdmitted({ namespaceName, template }: TemplatePods): boolean {
    return this.peers.some((peer) => {
      const { podSelector } = peer.toNetworkPolicyPeerConfig();
      if (podSelector === undefined) return true;
      const { names } = podSelector.namespaces ?? { names: [this.cluster.namespaceName] };
      const labels = asMap(template.metadata?.labels);
      return (names?.includes(namespaceName) ?? true) && selectsLabels(toKubeLabelSelector(podSelector), labels);
    });
  }
}

type Namespaced = Pick<GrantRecord, 'namespaces'>;

/** The records of an app's clusters. One validation checks them all, so that each object is written once for it. */
const grantRecordsOfApp = memoize<GrantRecord[], IConstruct>((root) => {
  const records: GrantRecord[] = [];
  const checkClients = () => {
    const clients = findClientPods(root, records);
    const podsByPath = groupByKeys([...new Set(clients.map(({ pods }) => pods))], ({ object }) => [object.node.path]);
    for (const record of records) record.checkVariables(({ node }) => podsByPath.get(node.path) ?? []);
    for (const { record, pods } of clients) {
      const missing = record.findMissingGrant(pods);
      if (missing) warn('grant/missing', missing);
      for (const problem of record.findClientsWithoutTls(pods)) warn('grant/tls-disabled', problem);
    }
  };
  addValidation(root, oncePerSynthesis(checkClients));
  return records;
});

/**
 * Pairs pods only with the grants, ConfigMaps and Secrets of their namespace, so that the time is proportional to
 * the number of stacks.
 */
function findClientPods<T extends Namespaced>(root: IConstruct, records: T[]): { record: T; pods: TemplatePods }[] {
  const recordsByNamespace = groupByKeys(records, (record) => [...record.namespaces]);
  if (recordsByNamespace.size === 0) return [];
  const objects = root.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter((object) => recordsByNamespace.has(objectNamespace(object)) && !belongsToLibrary(object));
  const dataByNamespace = groupByKeys(
    objects.filter(({ kind }) => kind === 'ConfigMap' || kind === 'Secret'),
    (object) => [objectNamespace(object)],
  );
  return objects
    .filter(({ kind }) => !KINDS_WITHOUT_PODS.includes(kind))
    .flatMap((object) => readTemplatePods(object, dataByNamespace.get(objectNamespace(object)) ?? []))
    .flatMap((pods) => recordsByNamespace.get(pods.namespaceName)!.map((record) => ({ record, pods })));
}

/** Returns the references to Secrets in the program's own workloads, for each record with their namespace. */
export function findSecretUses<T extends Namespaced>(root: IConstruct, records: T[]) {
  return findClientPods(root, records).flatMap(({ record, pods }) =>
    allContainers(pods)
      .flatMap((container) => readSecretUses(pods.template.spec, container))
      .map((use) => ({ record, object: pods.object, use })),
  );
}

/** Returns the pod templates of an object, unless it is a Helm test. `sources`: its ConfigMaps and Secrets. */
function readTemplatePods(object: ApiObject, sources: ApiObject[]): TemplatePods[] {
  const manifest = object.toJson();
  if (isHelmTest(manifest)) return [];
  const namespaceName = objectNamespace(object);
  const readData: DataReader = (kind, name) => {
    const { data, stringData } = sources.find((each) => each.kind === kind && each.name === name)?.toJson() ?? {};
    return kind === 'ConfigMap' ? asMap(data) : { ...decodeValues(asMap(data)), ...asMap(stringData) };
  };
  const settingsOf = memoize((container: k8s.Container) => readContainerSettings(container, readData));
  return podTemplatesIn(manifest).map(({ pod }) => ({ object, namespaceName, template: pod, settingsOf }));
}

function decodeValues(data: Record<string, unknown>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, Buffer.from(String(value), 'base64').toString()]),
  );
}

function allContainers({ template: { spec } }: TemplatePods): k8s.Container[] {
  return [...asItems(spec.initContainers), ...asItems(spec.containers)];
}

function readSecretUses({ volumes }: k8s.PodSpec, { env, envFrom, volumeMounts }: k8s.Container): SecretUse[] {
  const uses: SecretUse[] = [];
  for (const { valueFrom } of asItems(env)) {
    if (valueFrom?.secretKeyRef) uses.push({ ...valueFrom.secretKeyRef, name: valueFrom.secretKeyRef.name! });
  }
  for (const { secretRef } of asItems(envFrom)) {
    if (secretRef) uses.push({ name: secretRef.name! });
  }
  for (const { name, secret } of asItems(volumes)) {
    if (!secret || !asItems(volumeMounts).some((mount) => mount.name === name)) continue;
    const keys = secret.items === undefined ? [undefined] : asItems(secret.items).map(({ key }) => key);
    uses.push(...keys.map((key) => ({ name: secret.secretName!, key, optional: secret.optional })));
  }
  return uses;
}
