import { majorityOf } from '../../../core/guarantees/arithmetic';
import { KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { Domain, LossEffect, Takeover } from '../../../core/plan';
import { GROUPS_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { COMPONENT_LABEL, NAME_LABEL } from '../../../render/builtin/names';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { ServerPool, SystemDefinition } from '../../../support/model/definition';
import { DeclaredGroup, readDeclaredGroups } from '../../../support/model/read/declared-groups';
import { ServingCondition, totalReplicas } from '../../../support/model/system';
import { DecidingField } from '../../../support/model/verdict';
import { decidingField } from '../../../support/model/words';

/*
 * A system that a user's engine of `DataCluster` runs. Its replication is taken from an annotation, and its pods
 * and volumes from the manifests.
 */

const MATCHES_NOTHING = /(?!)/;

/** Returns the system of a workload, if a user's engine has declared its groups. */
export function findOwnEngineDefinition(workload: KubeObject): SystemDefinition | undefined {
  const groups = readDeclaredGroups(workload);
  const engine = labelOf(workload, NAME_LABEL);
  const role = labelOf(workload, COMPONENT_LABEL);
  if (groups.length === 0 || engine === undefined || role === undefined) return undefined;
  return {
    engine,
    title: engine,
    sources: [],
    images: MATCHES_NOTHING,
    signs: { name: MATCHES_NOTHING, ports: [], command: MATCHES_NOTHING },
    data: { folders: [{}], families: [] },
    statelessRoles: groups.some(({ holdsState }) => holdsState) ? [] : [role],
    roleOf: () => role,
    design: (servers) => ({ conditions: declaredConditions(servers), form: 'as its engine declares' }),
  };
}

function declaredConditions(servers: readonly ServerPool[]): ServingCondition[] {
  const groups = new Map<string, { group: DeclaredGroup; members: ServerPool[] }>();
  for (const server of servers) {
    for (const group of readDeclaredGroups(server.source)) {
      groups.set(group.name, { group, members: [...(groups.get(group.name)?.members ?? []), server] });
    }
  }
  return [...groups.values()].flatMap(({ group, members }) => conditionsOfGroup(group, members));
}

function conditionsOfGroup(group: DeclaredGroup, members: ServerPool[]): ServingCondition[] {
  const { holdsState, votes, servesWith, acknowledgedBy = group.copies } = group;
  const declared = `${group.name}: ${group.copies} copies, serves with ${servesWith}, acknowledged by ${acknowledgedBy}`;
  const fields = [decidingField(members[0].source, `metadata.annotations['${GROUPS_ANNOTATION}']`, declared)];
  const needsAll = group.takeover === Takeover.SAME_POD || group.lossOfOne !== LossEffect.NOTHING;
  const requiredCopies = needsAll ? group.copies : servesWith;
  if (!holdsState) return [statelessCondition(members, requiredCopies)];

  const majority = majorityOf(group.copies);
  const isQuorum =
    votes && group.copies >= totalReplicas(members) && requiredCopies === majority && acknowledgedBy >= majority;
  if (isQuorum) return [quorumCondition(members, { writesToAll: group.acknowledgedBy === group.copies, fields })];

  const replicated = replicatedDataCondition(members, {
    unit: 'piece of data',
    copies: group.copies,
    requiredCopies,
    acknowledgedBy,
    racks: group.spreadOver === Domain.ZONE ? 'zone' : undefined,
    change: 'let the engine keep more copies',
    fields,
  });
  return group.electsStale ? [replicated, staleLeaderCondition(members, acknowledgedBy, fields)] : [replicated];
}

/**
 * Returns the condition for an engine that may elect a stale copy: if all copies with a write crash, another one takes
 * over without it, even if their disks remain.
 */
function staleLeaderCondition(
  members: ServerPool[],
  acknowledgedBy: number,
  fields: DecidingField[],
): ServingCondition {
  return {
    pools: members,
    fields,
    judge({ down, cause }) {
      const takesOver = down.length < totalReplicas(members);
      if (cause !== 'crash' || down.length < Math.max(1, acknowledgedBy) || !takesOver) {
        return { verdict: 'serves', reason: 'no copy that lacks writes takes over' };
      }
      return {
        verdict: 'loses-data',
        reason: 'a copy that lacks the last writes may take over',
        change: 'let the engine acknowledge writes only after more copies have them',
      };
    },
  };
}
