import { Construct } from 'constructs';
import { addPublicRootsContainer } from './ca-bundle';
import { ClientSecrets } from './credentials';
import { PasswordGrantOptions } from './grant-options';
import { refuse, formatMessage } from '../../../core/guarantees/message';
import { addValidation } from '../../../core/guarantees/validation';
import { memoize } from '../../../core/manifests/lookups';
import { BorrowedFilePlan, SecretMountPlan } from '../../../core/plan';
import { CA_KEY, publicRootsFile } from '../../../render/builtin/init-containers/ca-bundle';
import { chooseContainers } from '../../grantees/containers';
import { GrantedFolder, Grantee, GranteeContainer } from '../../grantees/grantee';

/** The objects with the files of one user. */
export interface ClientFiles extends ClientSecrets {
  readonly configMapName: string;
  /** The number of users that other containers of the pod had before. It keeps the names of their volumes apart. */
  readonly userIndex?: number;
}

/**
 * Returns the folders `user/` and `trust/`, as far as a client has their sources.
 * @param name the prefix of the volumes' names
 */
export function credentialFolders(name: string, path: string, secrets: ClientSecrets): GrantedFolder[] {
  const { secretName, keys, trustSecretName, trustKey = CA_KEY, rootsImage } = secrets;
  const folders: GrantedFolder[] = [];
  const add = (folder: string, source: GrantedFolder['source']) =>
    folders.push({ volumeName: `${name}-${folder}`, path: `${path}/${folder}`, source });
  if (secretName !== '') add('user', { secretName, ...(keys && { keys }) });
  if (rootsImage !== undefined) add('trust', { rootsImage });
  if (trustSecretName !== undefined) {
    const file = trustKey === CA_KEY ? { key: CA_KEY } : { keys: { [CA_KEY]: trustKey } };
    add('trust', { secretName: trustSecretName, ...file });
  }
  return folders;
}

/** Returns the folders of `credentialFolders()` as parts of a component or a task. */
export function foldersToMountPlans(folders: GrantedFolder[]): {
  secrets: SecretMountPlan[];
  borrowed: BorrowedFilePlan[];
} {
  return {
    secrets: folders.flatMap(({ volumeName: name, path, source }) =>
      'secretName' in source ? { name, path, ...source } : [],
    ),
    borrowed: folders.flatMap(({ volumeName, path, source }) =>
      'rootsImage' in source ? publicRootsFile(volumeName, path, source.rootsImage) : [],
    ),
  };
}

/** For each container, the construct that has mounted its files in a folder. */
const ownersOfPaths = memoize<Map<string, Construct>, GranteeContainer>(() => new Map());

/** Mounts the files of one cluster into the containers of its clients. */
export class ClientMounts {
  /** The folder in which clients find their files. */
  public readonly path: string;
  /** The file with the certificate authority. */
  public readonly caFile: string;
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
    this.caFile = `${this.path}/trust/${CA_KEY}`;
    this.volumeName = `${system}-${clusterName}`;
    addValidation(scope, () => this.lateContainerErrors(scope.node.path));
  }

  /**
   * Returns the containers of a grant for each workload, as `chooseContainers()` does. Selected pods have none, and
   * neither has a grant with `accessOnly`.
   */
  public containersForGrant(
    grantees: Grantee[],
    { containers: names, accessOnly }: PasswordGrantOptions,
  ): Map<Grantee, GranteeContainer[]> {
    if (grantees[0].isSelection) return new Map([[grantees[0], []]]);
    const chosen = chooseContainers(this.scope.node.path, grantees, names);
    if (accessOnly) return new Map([...chosen.keys()].map((grantee) => [grantee, []]));
    if (names === undefined) for (const grantee of grantees) this.grantedAsWhole.add(grantee);
    return chosen;
  }

  /** Mounts `config/`, `user/` and `trust/`, unless the container has them. */
  public mount(grantee: Grantee, container: GranteeContainer, files: ClientFiles): void {
    if (this.mounted.has(container)) return;
    this.checkPathIsFree(grantee, container);
    this.mounted.add(container);
    const folders = this.folders(files);
    container.mount(folders);
    for (const roots of foldersToMountPlans(folders).borrowed) addPublicRootsContainer(grantee, roots);
  }

  private checkPathIsFree({ construct }: Grantee, container: GranteeContainer): void {
    const owners = ownersOfPaths(container);
    const other = owners.get(this.path);
    owners.set(this.path, other ?? this.scope);
    if (other === undefined) return;
    refuse({
      path: this.scope.node.path,
      what: `grant(${construct.node.path})`,
      problem: `${other.node.path} has already mounted its files in ${this.path}`,
      change: 'connect the container to only one of them, or give one another clusterName',
    });
  }

  private folders({ configMapName, userIndex = 0, ...secrets }: ClientFiles): GrantedFolder[] {
    const { volumeName, path } = this;
    const config = { volumeName: `${volumeName}-config`, path: `${path}/config`, source: { configMapName } };
    const suffix = userIndex > 0 ? `-${userIndex + 1}` : '';
    return [config, ...credentialFolders(volumeName, path, secrets)].map((folder) => ({
      ...folder,
      volumeName: `${folder.volumeName}${suffix}`,
    }));
  }

  /** Errors for containers that were added after the grant: they have no credentials. */
  private lateContainerErrors(path: string): string[] {
    return [...this.grantedAsWhole].flatMap((grantee) => {
      const containers = grantee.containers().filter(({ longRunning }) => longRunning);
      const granted = containers.filter((container) => this.mounted.has(container));
      return granted.length === 0 || granted.length === containers.length
        ? []
        : [
            formatMessage({
              path,
              what: `grant(${grantee.construct.node.path})`,
              got: `${containers.length} containers, but only ${granted.length} at the time of the grant`,
              expected: 'all containers before the grant, which mounts the credentials into existing containers',
              change: 'call addContainer() first',
            }),
          ];
    });
  }
}
