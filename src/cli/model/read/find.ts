import { groupIntoSystems, commonName } from './group';
import { UnjudgedObject, unjudgedObjects } from './not-judged';
import { recognizeWorkload, RecognizedServer } from './recognize';
import { FolderSharing, folderSharingByServer } from './sharing';
import { OPERATORS } from '../../../catalogue/systems';
import { groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at, asMaps, scalarText } from '../../../core/manifests/value';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { mergedSettings } from '../../../support/model/definition';
import { Inventory } from '../../../support/model/read/inventory';
import { readPodSet, REPLICATED_KINDS } from '../../../support/model/read/workload';
import { System, PodSet } from '../../../support/model/system';
import { findVersionNumber } from '../../../support/versions/feature';
import { changingIdentityConditions } from '../conditions/changing-identity';
import { sharedFolderCondition } from '../conditions/shared-folder';
import { originalVersion } from '../version-fit';

export interface FoundSystems {
  readonly systems: System[];
  /** The templates of all pods, also of those that belong to no system. Budgets and spread constraints count them. */
  readonly podSets: PodSet[];
  readonly unjudged: UnjudgedObject[];
  /** The objects that operators have made for these systems. Only an export has some. */
  readonly owned: ReadonlySet<KubeObject>;
}

export function findSystems(inventory: Inventory): FoundSystems {
  const managed = OPERATORS.flatMap((operator) =>
    operator.kinds
      .flatMap((kind) => inventory.ofKind(kind))
      .flatMap((resource) =>
        operator.read(resource, inventory).map(({ system, name, version, otherResources = [], ...rest }): System => ({
          ...rest,
          name: name ?? objectNameOf(resource).name,
          engine: rest.engine ?? system.engine,
          family: system.engine,
          title: rest.title ?? system.title,
          version: /\d+(\.\d+)?/.exec(scalarText(version) ?? '')?.[0],
          originalVersion: originalVersion(system.engine, rest.engine ?? system.engine, findVersionNumber(version)),
          objects: [resource, ...otherResources],
          sources: [...operator.sources, ...system.sources],
        })),
      ),
  );
  // the output of `kubectl get` has a custom resource and also the workloads that its operator made
  const owners = new Set(
    managed
      .flatMap(({ objects }) => objects)
      .map((object) => `${object.kind} ${objectNameOf(object).namespace} ${objectNameOf(object).name}`),
  );
  const isOwned = (object: KubeObject) =>
    asMaps(at(object, 'metadata', 'ownerReferences')).some(({ kind, name }) =>
      owners.has(`${scalarText(kind)} ${objectNameOf(object).namespace} ${scalarText(name)}`),
    );
  const owned = new Set(inventory.objects.filter(isOwned));
  const workloadPodSets = inventory.objects
    .filter((object) => REPLICATED_KINDS.includes(groupKindOf(object)) && !owned.has(object))
    .map((object) => readPodSet(object, inventory))
    .filter(({ replicas }) => replicas !== 0);
  const servers = workloadPodSets.flatMap((template) => recognizeWorkload(template, inventory));
  const sharing = folderSharingByServer(servers);
  const systems = [
    ...groupIntoSystems(servers, inventory).map((one) => assembleSystem(one, sharing, inventory)),
    ...managed,
  ];
  const pools = systems.flatMap((system) => system.pools);
  const known = new Set([...pools.map(({ source }) => source), ...systems.flatMap(({ objects }) => objects)]);
  return {
    systems,
    podSets: [...pools, ...workloadPodSets.filter(({ source }) => !known.has(source))],
    unjudged: unjudgedObjects(inventory, new Set([...known, ...owned])),
    owned,
  };
}

function assembleSystem(
  workloads: readonly RecognizedServer[],
  sharing: ReadonlyMap<RecognizedServer, FolderSharing>,
  inventory: Inventory,
): System {
  const [
    {
      system,
      version,
      pool: { image },
    },
  ] = workloads;
  const [servers, proxies] = [false, true].map((wanted) =>
    workloads.filter(({ isProxy }) => isProxy === wanted).map(({ pool }) => pool),
  );
  const { conditions, form, engine = system.engine, title = system.title } = system.design(servers, inventory);
  const pools = [...servers, ...proxies];
  const sharedFolderConditions = workloads.flatMap((server) =>
    sharing.has(server) ? [sharedFolderCondition(server, sharing.get(server) as FolderSharing)] : [],
  );
  return {
    name: commonName(servers.map(({ name }) => name)),
    engine,
    family: system.engine,
    title,
    form,
    // the tag of an image with another name is not the version of the engine
    version: image.startsWith(engine.slice(0, 4)) ? version : undefined,
    originalVersion: servers.map((server) => server.originalVersion).find(Boolean),
    settings: mergedSettings(servers),
    objects: pools.map(({ source }) => source),
    pools,
    conditions: [
      ...conditions,
      ...sharedFolderConditions,
      ...workloads.flatMap(changingIdentityConditions),
      ...proxies.map((proxy) => statelessCondition([proxy])),
    ],
    sources: system.sources,
  };
}
