import { ChangeRule } from './rule-definition';
import { holdsData } from '../../../catalogue/data-kinds';
import { KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { INSTANCE_LABEL, NAME_LABEL } from '../../../render/builtin/names';
import { ExternalSystem, readExternalSystem, readExternalSystems } from '../../command/external';
import { addedObjects, removedObjects } from '../diff/added-objects';
import { ManifestDiff } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';

const MOVE_DATA_REMEDY = 'stop the writers and copy the data first, and then let this rule through once';

export const EXISTING: ChangeRule = {
  id: 'change/existing',
  class: ChangeClass.TWO_STEPS,
  proves:
    'Clients stay with their data: an existing system keeps its host, and neither replaces a declared cluster nor is replaced by one. ' +
    'One that the program manages keeps its name and namespace.',
  source:
    'By definition: the data stays on the former server, and during the rollout old and new pods write to different servers.',
  judge: ({ before, after }, remaining, diff) => {
    const [previous, next] = [readExternalSystem(before), readExternalSystem(after)];
    const remedy = findProblem(previous, next, diff);
    const fields = previous && next ? remaining.filter(({ path }) => path.join('.') === 'data.address') : remaining;
    return remedy === undefined ? [] : fields.map((field) => ({ ...field, remedy }));
  },
};

function findProblem(
  previous: ExternalSystem | undefined,
  next: ExternalSystem | undefined,
  diff: ManifestDiff,
): string | undefined {
  if (previous && next) return describeHostChange(previous, next);
  if (previous) return describeReplacement(previous, diff);
  const declared = next && removedObjects(diff).find((object) => isMatchingCluster(object, next));
  return (
    declared &&
    `it replaces the declared cluster ${labelOf(declared, INSTANCE_LABEL)}, whose data does not move to ${next.address}: ${MOVE_DATA_REMEDY}`
  );
}

/**
 * Returns the problem and its remedy if clients move to another host. Lists of addresses that share a host lead to the
 * same cluster, and so does a pooler in front of the same host.
 */
function describeHostChange(previous: ExternalSystem, next: ExternalSystem): string | undefined {
  const previousHosts = hostsOf(previous);
  if (hostsOf(next).some((host) => previousHosts.includes(host))) return undefined;
  return `clients move from ${previous.address} to ${next.address}, which may have other data: unless both are names of one server, ${MOVE_DATA_REMEDY}`;
}

function hostsOf({ address, adminAddress }: ExternalSystem): string[] {
  return [...address.split(','), ...(adminAddress ? [adminAddress] : [])].map((one) =>
    one.trim().toLowerCase().replace(/:\d+$/, ''),
  );
}

function describeReplacement(previous: ExternalSystem, diff: ManifestDiff): string | undefined {
  const declared = addedObjects(diff).find((object) => isMatchingCluster(object, previous));
  if (declared) {
    const name = labelOf(declared, INSTANCE_LABEL);
    return `the declared cluster ${name} replaces it, and lacks the data of ${previous.address} unless it imports them: ${MOVE_DATA_REMEDY}`;
  }
  const successors = readExternalSystems(addedObjects(diff)).filter(({ engine }) => engine === previous.engine);
  const renamed = successors.find((next) => describeHostChange(previous, next) === undefined);
  if (!renamed) return successors.length > 0 ? describeHostChange(previous, successors[0]) : undefined;
  if (previous.level !== 'manage' || renamed.level !== 'manage') return undefined;
  return 'its Job knows what it has created by the name and the namespace, and would treat all of it as foreign: keep both';
}

/**
 * Whether the object runs the members of a declared cluster of the same system, in the same namespace or under the same
 * name.
 */
function isMatchingCluster(object: KubeObject, { engine, name, namespace }: ExternalSystem): boolean {
  if (!isLibraryObject(object) || labelOf(object, NAME_LABEL) !== engine) return false;
  const hasMembers = object.kind === 'StatefulSet' || holdsData(object);
  return hasMembers && (objectNameOf(object).namespace === namespace || labelOf(object, INSTANCE_LABEL) === name);
}
