import { Size } from 'cdk8s';
import { EnvValue, ISecret } from 'cdk8s-plus-27';
import { dnsName } from '../../../core/platform/network';
import { partName } from '../../../render/builtin/names';
import { passwordSecretName, STANDARD_KEYS } from '../clients/credentials';
import { PlanRequest } from '../engine';
import { fullHeadlessName } from '../members/addresses';

/**
 * A user that an engine's `setupJob` must create.
 */
export interface EngineClient {
  /**
   * Its name: at most 63 lower-case letters, digits and hyphens. With `Credentials.CERTIFICATE` it is the common name
   * of its certificate.
   */
  readonly userName: string;
  /** Whether it may only read. */
  readonly readOnly: boolean;
  /**
   * The file with its password in the setup Job: 40 letters and digits, without a line break.
   * @default - none, unless the engine has `Credentials.PASSWORD`
   */
  readonly passwordFile?: string;
}

/**
 * The declaration of a cluster, as its engine sees it.
 */
export class EngineRequest {
  /** `passwords` gets the names of the generated passwords that the engine uses. @internal */
  public static _of(declared: PlanRequest, clients: EngineClient[], passwords: Set<string>): EngineRequest {
    return new EngineRequest(declared, clients, passwords);
  }

  /** The cluster's name. */
  public readonly name: string;
  /** Its Kubernetes namespace. */
  public readonly namespaceName: string;
  /** The cluster's `replicas`. */
  public readonly replicas: number;
  /** The DNS name of the Service for clients. */
  public readonly host: string;
  /**
   * The memory that the cluster's `resources` reserve for each server, if they have any. Size caches and heaps by it.
   */
  public readonly memory?: Size;
  /** The size of the cluster's `storage`. */
  public readonly storageSize: Size;
  /** Whether the cluster has `metrics`, and so needs a port with `PortAccess.MONITORING`. */
  public readonly hasMetrics: boolean;

  private constructor(
    private readonly declared: PlanRequest,
    /** The users of `admitClient()` and `admitPods()`, sorted by name. Only `setupJob` may depend on them. */
    public readonly clients: EngineClient[],
    private readonly passwords: Set<string>,
  ) {
    const { name, namespaceName, resources } = declared;
    const memoryBytes = resources.memoryRequestBytes ?? resources.memoryBytes;
    this.name = name;
    this.namespaceName = namespaceName;
    this.replicas = declared.replicas;
    this.host = dnsName(declared.site, `${name}.${namespaceName}.svc`);
    this.memory = memoryBytes === undefined ? undefined : Size.kibibytes(memoryBytes / 1024);
    this.storageSize = Size.kibibytes(declared.storage.bytes / 1024);
    this.hasMetrics = declared.metrics !== undefined;
  }

  /**
   * Returns the names of a StatefulSet's pods, which end with their ordinals: `kv-member-0`, `kv-member-1`.
   * @param replicas the StatefulSet's own `replicas`, if it has them
   */
  public podNames(statefulSet: string, replicas?: number): string[] {
    return Array.from({ length: replicas ?? this.replicas }, (_, at) => `${partName(this, statefulSet)}-${at}`);
  }

  /**
   * Returns the DNS name of a pod, which resolves before the pod is ready.
   * @param podName one of `podNames()`, or `$(POD_NAME)` for the pod itself
   */
  public podHost(statefulSet: string, podName: string): string {
    return `${podName}.${fullHeadlessName(this.declared, statefulSet)}`;
  }

  /**
   * Returns a random password of 40 letters and digits for `env`, such as that of the administrator. A Job creates it
   * once in the Secret `<cluster>-<name>-password`. No client can have this name.
   * @param name lower-case letters, digits and hyphens
   */
  public generatedPassword(name: string): EnvValue {
    this.passwords.add(name);
    const secret = { name: passwordSecretName(this.name, name) } as ISecret;
    return EnvValue.fromSecretValue({ secret, key: STANDARD_KEYS.password });
  }
}
