import { Construct } from 'constructs';
import { ClientSecrets } from './secret-copies';
import { refuse, sentences } from '../../../core/guarantees/message';
import { shown } from '../../../core/props/values';
import { GrantedFolder, Grantee, GranteeContainer } from '../../grantees/grantee';

/** The objects with the files of one user. */
export interface ClientFiles extends ClientSecrets {
  readonly configMapName: string;
  /** The number of users that other containers of the pod had before. It keeps the names of their volumes apart. */
  readonly position?: number;
}

/** Mounts the files of one cluster into the containers of its clients. */
export class ClientMounts {
  /** The folder in which clients find their files. */
  public readonly path: string;
  private readonly volumeName: string;
  private readonly mounted = new Set<GranteeContainer>();
  /** The workloads with a grant that names no containers, and so is meant for all of them. */
  private readonly grantedAsWhole = new Set<Grantee>();

  constructor(
    private readonly scope: Construct,
    system: string,
    clusterName: string,
  ) {
    this.path = `/etc/${system}/${clusterName}`;
    this.volumeName = `${system}-${clusterName}`;
    scope.node.addValidation({ validate: () => this.lateContainers() });
  }

  /**
   * Returns the containers of a grant for each workload. Each name must be that of a container of some workload.
   * @throws if a workload has no containers yet, or none of those that are named
   */
  public containersOf(grantees: Grantee[], names?: string[]): Map<Grantee, GranteeContainer[]> {
    if (names !== undefined) this.checkNames(grantees, names);
    return new Map(
      grantees.map((grantee) => {
        const containers = grantee.containers().filter(({ name, longRunning }) => names?.includes(name) ?? longRunning);
        if (containers.length === 0) this.refuseWithoutContainers(grantee, names);
        if (names === undefined) this.grantedAsWhole.add(grantee);
        return [grantee, containers];
      }),
    );
  }

  /** Mounts `config/`, `user/` and `trust/`, unless the container has them. */
  public mount(container: GranteeContainer, files: ClientFiles): void {
    if (!this.mounted.has(container)) container.mount(this.folders(files));
    this.mounted.add(container);
  }

  private folders({ configMapName, secretName, trustSecretName, position = 0 }: ClientFiles): GrantedFolder[] {
    const folder = (name: string, source: GrantedFolder['source']) => ({
      volumeName: `${this.volumeName}-${name}${position > 0 ? `-${position + 1}` : ''}`,
      path: `${this.path}/${name}`,
      source,
    });
    return [
      folder('config', { configMapName }),
      folder('user', { secretName }),
      ...(trustSecretName === undefined ? [] : [folder('trust', { secretName: trustSecretName, key: 'ca.crt' })]),
    ];
  }

  private checkNames(grantees: Grantee[], names: string[]): void {
    const existing = [...new Set(grantees.flatMap((grantee) => grantee.containers().map(({ name }) => name)))];
    if (existing.length === 0 || (Array.isArray(names) && names.every((name) => existing.includes(name)))) return;
    refuse({
      path: this.scope.node.path,
      what: `grant(${grantees[0].construct.node.path})`,
      got: `the containers ${shown(names)}`,
      expected: `some of ${existing.join(', ')}`,
      change: `write { containers: ['${existing[0]}'] }, and add containers before the grant`,
    });
  }

  private refuseWithoutContainers({ construct }: Grantee, names?: string[]): never {
    return refuse({
      path: this.scope.node.path,
      what: `connect(${construct.node.path})`,
      got: names === undefined ? 'a workload without containers' : `a workload without the containers ${shown(names)}`,
      expected: 'at least one to mount the credentials into',
      change: names === undefined ? 'call addContainer() before the grant' : 'name one of its containers in containers',
    });
  }

  /** Errors for containers that were added after the grant: they have no credentials. cdk8s adds the path. */
  private lateContainers(): string[] {
    return [...this.grantedAsWhole].flatMap((grantee) => {
      const containers = grantee.containers().filter(({ longRunning }) => longRunning);
      const granted = containers.filter((container) => this.mounted.has(container));
      return granted.length === 0 || granted.length === containers.length
        ? []
        : [
            `grant(${grantee.construct.node.path}): ${sentences({
              got: `${containers.length} containers, but only ${granted.length} at the time of the grant`,
              expected: 'all containers before the grant, which mounts the credentials into existing containers',
              change: 'call addContainer() first',
            })}`,
          ];
    });
  }
}
