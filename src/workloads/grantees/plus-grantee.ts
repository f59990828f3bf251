import { ApiObject, Chart, Size } from 'cdk8s';
import {
  AbstractPod,
  ConfigMap,
  Container,
  EnvValue,
  INetworkPolicyPeer,
  ISecret,
  Secret,
  Volume,
} from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { GrantedFolder, GrantedValue, Grantee, GranteeContainer } from './grantee';
import { changePodTemplates } from './pod-templates';
import { memoize } from '../../core/manifests/lookups';
import { asItems } from '../../core/manifests/value';
import { noteGrantedNames } from '../../core/manifests/write/authors';
import { MIB } from '../../core/props/bytes';
import { chartNamespace } from '../../core/props/construct';
import { referencedNames } from '../../core/props/variable-references';
import { MAX_CA_BYTES } from '../../render/builtin/init-containers/ca-bundle';
import { escapeDollars } from '../../render/builtin/pods/variable-expansion';
import { secretItems } from '../../render/builtin/volumes/volumes';

/**
 * Each version of cdk8s-plus is a separate package with its own classes. The members that this file uses are the same
 * in all of them.
 */
const WORKLOAD_MEMBERS = ['containers', 'metadata', 'toNetworkPolicyPeerConfig'];

/** Whether a construct is a workload of any cdk8s-plus version. */
export function isPlusWorkload(construct: object): construct is AbstractPod {
  return WORKLOAD_MEMBERS.every((member) => member in construct);
}

/**
 * A workload of cdk8s-plus. It is changed through its own methods, so the program can read the volumes and refer to the
 * variables.
 */
export class PlusGrantee implements Grantee {
  public readonly chart: Chart;
  public readonly namespaceName?: string;
  public readonly userName: string;
  private readonly volumes = new Map<string, Volume>();
  private readonly adaptCached = memoize((container: Container) => this.adapt(container));

  constructor(public readonly construct: AbstractPod) {
    this.chart = Chart.of(construct);
    this.namespaceName = construct.metadata.namespace ?? chartNamespace(this.chart);
    this.userName = construct.node.id.toLowerCase();
  }

  public get object(): ApiObject {
    return ApiObject.of(this.construct);
  }

  public peer(): INetworkPolicyPeer {
    return this.construct;
  }

  public containers(): GranteeContainer[] {
    return [...this.construct.containers, ...(this.construct.initContainers ?? [])].map(this.adaptCached);
  }

  private adapt(container: Container & { restartPolicy?: string }): GranteeContainer {
    return {
      name: container.name,
      // cdk8s-plus-28 and later have sidecars among the init containers
      longRunning: this.construct.containers.includes(container) || container.restartPolicy === 'Always',
      hasVariable: (name) => name in container.env.variables,
      mount: (folders) => {
        keepStatefulSetVolumes(this.construct);
        noteGrantedNames(
          this.object,
          folders.map(({ volumeName }) => volumeName),
        );
        for (const folder of folders) container.mount(folder.path, this.findOrCreateVolume(folder), { readOnly: true });
      },
      setVariables: (variables) => {
        const ownTexts = Object.values(container.env.variables).flatMap(({ value }) => value ?? []);
        const referenced = referencedNames(...ownTexts.map(String)).filter((name) => Object.hasOwn(variables, name));
        if (referenced.length > 0) this.moveToFront(container.name, referenced);
        noteGrantedNames(this.object, Object.keys(variables));
        for (const [name, value] of Object.entries(variables)) container.env.addVariable(name, envValue(value));
      },
    };
  }

  /**
   * Kubernetes replaces `$(PGHOST)` only after that variable, and cdk8s-plus can only append. Variables to which none
   * refers stay where they are, so that their pods don't restart.
   */
  private moveToFront(containerName: string, names: string[]): void {
    changePodTemplates(this.object, ({ spec }) => {
      const container = [...asItems(spec.containers), ...asItems(spec.initContainers)].find(
        ({ name }) => name === containerName,
      );
      container?.env?.sort((a, b) => Number(names.includes(b.name)) - Number(names.includes(a.name)));
    });
  }

  /** Returns the volume of a folder. It is created once, because cdk8s-plus refuses two objects for one volume. */
  private findOrCreateVolume(folder: GrantedFolder): Volume {
    if (!this.volumes.has(folder.volumeName)) this.volumes.set(folder.volumeName, createVolume(this.construct, folder));
    return this.volumes.get(folder.volumeName)!;
  }
}

function createVolume(workload: AbstractPod, { volumeName: name, source }: GrantedFolder): Volume {
  const scope = new Construct(workload, `granted-${name}`);
  if ('configMapName' in source) {
    return Volume.fromConfigMap(scope, 'volume', ConfigMap.fromConfigMapName(scope, 'source', source.configMapName), {
      name,
    });
  }
  if ('rootsImage' in source) {
    return Volume.fromEmptyDir(scope, 'volume', name, { sizeLimit: Size.mebibytes(MAX_CA_BYTES / MIB) });
  }
  const files = secretItems(source);
  const items = files && Object.fromEntries(files.map(({ key, path }) => [key, { path }]));
  return Volume.fromSecret(scope, 'volume', Secret.fromSecretName(scope, 'source', source.secretName), { name, items });
}

function envValue(value: GrantedValue): EnvValue {
  if (typeof value === 'string') return EnvValue.fromValue(escapeDollars(value));
  return EnvValue.fromSecretValue({ secret: { name: value.secretName } as ISecret, key: value.key });
}

/**
 * Makes a StatefulSet keep the volumes that its containers mount. Since cdk8s-plus-31 they are omitted unless the list
 * of claim templates is set. An empty list is enough.
 * @see https://github.com/cdk8s-team/cdk8s-plus/issues/6735
 */
function keepStatefulSetVolumes(
  workload: AbstractPod & { addVolumeClaimTemplate?: unknown; volumeClaimTemplates?: unknown[] },
): void {
  if (workload.addVolumeClaimTemplate) workload.volumeClaimTemplates ??= [];
}
