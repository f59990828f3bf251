import { ApiObject, Chart } from 'cdk8s';
import { INetworkPolicyPeer, Namespaces, Pods } from 'cdk8s-plus-27';
import { GrantedFolder, GrantedValue, Grantee, GranteeContainer } from './grantee';
import { changePodTemplates } from './pod-templates';
import type * as k8s from '../../core/manifests/k8s';
import { containersOfPod, PodTemplate, podTemplatesIn } from '../../core/manifests/pod-specs';
import { asMap, asItems } from '../../core/manifests/value';
import { noteGrantedNames } from '../../core/manifests/write/authors';
import { chartNamespace } from '../../core/props/construct';
import { contentHash } from '../../render/builtin/content-hash';
import { MAX_CA_BYTES } from '../../render/builtin/init-containers/ca-bundle';
import { secretVariable } from '../../render/builtin/pods/environment';
import { escapeDollars } from '../../render/builtin/pods/variable-expansion';
import { byteQuantity } from '../../render/builtin/quantity';
import { secretItems } from '../../render/builtin/volumes/volumes';

/**
 * The label by which policies select pods that have no selector, such as those of a Job. Their other labels often
 * contain a version.
 */
const CLIENT_LABEL = 'cdk8s-data/client';

/**
 * An `ApiObject` with pod templates, such as a Deployment of a Helm chart. The grants are added when the object is
 * written.
 */
export class ManifestGrantee implements Grantee {
  public readonly construct: ApiObject;
  public readonly chart: Chart;
  public readonly namespaceName?: string;
  /** The containers of each template. */
  private readonly containersByTemplate: ManifestContainer[][];
  private readonly podLabels: Record<string, string>;
  private pods?: INetworkPolicyPeer;

  constructor(
    public readonly object: ApiObject,
    public readonly userName: string,
    public readonly sharedUserKey?: string,
  ) {
    this.construct = object;
    this.chart = object.chart;
    this.namespaceName = object.metadata.namespace ?? chartNamespace(object.chart);
    const templates = podTemplatesIn(object.toJson());
    this.containersByTemplate = templates.map(({ pod }) => manifestContainers(object, pod.spec));
    this.podLabels = findSelectorLabels(templates) ?? { [CLIENT_LABEL]: contentHash([object.kind, object.name], 16) };
    changePodTemplates(object, (pod, position) => this.addGrants(pod, this.containersByTemplate[position] ?? []));
  }

  public peer(): INetworkPolicyPeer {
    if (!this.pods) {
      const namespaces = Namespaces.select(this.object, 'granted-namespace', { names: [this.namespaceName!] });
      this.pods = Pods.select(this.object, 'granted-pods', { labels: this.podLabels, namespaces });
    }
    return this.pods;
  }

  public containers(): GranteeContainer[] {
    return this.containersByTemplate.flat();
  }

  private addGrants(pod: k8s.PodTemplateSpec, containers: ManifestContainer[]): void {
    pod.metadata = { ...pod.metadata, labels: { ...pod.metadata?.labels, ...this.podLabels } };
    for (const containerSpec of containersOfPod(pod.spec)) {
      containers.find(({ name }) => name === containerSpec.name)?.addGrants(containerSpec);
    }
    const folders = new Map(
      containers.flatMap((container) => container.folders).map((folder) => [folder.volumeName, folder]),
    );
    if (folders.size > 0) {
      pod.spec.volumes = [...asItems(pod.spec.volumes), ...[...folders.values()].map(grantedVolume)];
    }
  }
}

/** Returns the labels of the object's selector, if these alone select its pods. */
function findSelectorLabels(templates: PodTemplate[]): Record<string, string> | undefined {
  const [{ selector }] = templates;
  const labels = asMap(selector?.matchLabels);
  return templates.length === 1 && Object.keys(labels).length > 0 && asItems(selector?.matchExpressions).length === 0
    ? labels
    : undefined;
}

function manifestContainers(object: ApiObject, spec: k8s.PodSpec): ManifestContainer[] {
  return [
    ...asItems(spec.containers).map((container) => new ManifestContainer(object, container, true)),
    ...asItems(spec.initContainers).map(
      (container) => new ManifestContainer(object, container, container.restartPolicy === 'Always'),
    ),
  ];
}

class ManifestContainer implements GranteeContainer {
  public readonly name: string;
  public readonly folders: GrantedFolder[] = [];
  private readonly declaredVariables: string[];
  private readonly variables = new Map<string, GrantedValue>();

  constructor(
    private readonly object: ApiObject,
    container: k8s.Container,
    public readonly longRunning: boolean,
  ) {
    this.name = container.name;
    this.declaredVariables = asItems(container.env).map(({ name }) => name);
  }

  public hasVariable(name: string): boolean {
    return this.declaredVariables.includes(name) || this.variables.has(name);
  }

  public mount(folders: GrantedFolder[]): void {
    this.folders.push(...folders);
    noteGrantedNames(
      this.object,
      folders.map(({ volumeName }) => volumeName),
    );
  }

  public setVariables(variables: Record<string, GrantedValue>): void {
    for (const [name, value] of Object.entries(variables)) this.variables.set(name, value);
    noteGrantedNames(this.object, Object.keys(variables));
  }

  /**
   * Writes the granted variables and mounts into a container. These variables come first, because Kubernetes expands
   * `$(PGHOST)` only in later ones.
   */
  public addGrants(container: k8s.Container): void {
    if (this.variables.size > 0) {
      const keptVariables = asItems(container.env).filter(({ name }) => !this.variables.has(name));
      container.env = [...[...this.variables].map(([name, value]) => grantedEnvVar(name, value)), ...keptVariables];
    }
    if (this.folders.length > 0) {
      const mounts = this.folders.map(({ volumeName, path }): k8s.VolumeMount => ({
        mountPath: path,
        name: volumeName,
        readOnly: true,
      }));
      container.volumeMounts = [...asItems(container.volumeMounts), ...mounts];
    }
  }
}

function grantedEnvVar(name: string, value: GrantedValue): k8s.EnvVar {
  return typeof value === 'string' ? { name, value: escapeDollars(value) } : secretVariable({ name, ...value });
}

function grantedVolume({ volumeName: name, source }: GrantedFolder): k8s.Volume {
  if ('configMapName' in source) return { configMap: { name: source.configMapName }, name };
  if ('rootsImage' in source) return { emptyDir: { sizeLimit: byteQuantity(MAX_CA_BYTES) }, name };
  const items = secretItems(source);
  return { name, secret: { ...(items && { items }), secretName: source.secretName } };
}
