import { majorityOf } from '../../../core/guarantees/arithmetic';
import { KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { Domain, LossEffect, Takeover } from '../../../core/plan';
import { COMPONENT_LABEL, NAME_LABEL } from '../../../render/builtin/names';
import { GROUPS_ANNOTATION } from '../../../render/builtin/remembered';
import { Servers, SystemDefinition } from '../definition';
import { Part, sizeOf } from '../model';
import { copies } from '../parts/copies';
import { quorum } from '../parts/quorum';
import { anyOf } from '../parts/stateless';
import { DeclaredGroup, declaredGroupsOf } from '../read/declared-groups';
import { DecidingField } from '../report';
import { fieldOf } from '../words';

/* A system that a user's engine of `DataCluster` runs. Its replication is taken from the engine's plan, and its pods and volumes from the manifests. */

const NEVER = /(?!)/;

/** Returns the system of a workload, if a user's engine has declared its groups. */
export function ownEngineOf(workload: KubeObject): SystemDefinition | undefined {
  const groups = declaredGroupsOf(workload);
  const engine = labelOf(workload, NAME_LABEL);
  const role = labelOf(workload, COMPONENT_LABEL);
  if (groups.length === 0 || engine === undefined || role === undefined) return undefined;
  return {
    engine,
    title: engine,
    sources: [],
    images: NEVER,
    signs: { name: NEVER, ports: [], command: NEVER },
    data: { folders: [{}], families: [] },
    stateless: groups.some(({ holdsState }) => holdsState) ? [] : [role],
    roleOf: () => role,
    design: (servers) => ({ parts: partsOf(servers), form: 'as its engine declares' }),
  };
}

function partsOf(servers: readonly Servers[]): Part[] {
  const groups = new Map<string, { group: DeclaredGroup; members: Servers[] }>();
  for (const server of servers) {
    for (const group of declaredGroupsOf(server.source)) {
      groups.set(group.name, { group, members: [...(groups.get(group.name)?.members ?? []), server] });
    }
  }
  return [...groups.values()].flatMap(({ group, members }) => partsOfGroup(group, members));
}

function partsOfGroup(group: DeclaredGroup, members: Servers[]): Part[] {
  const { holdsState, votes, servesWith, acknowledgedBy = group.copies } = group;
  const declared = `${group.name}: ${group.copies} copies, serves with ${servesWith}, acknowledged by ${acknowledgedBy}`;
  const fields = [fieldOf(members[0].source, `metadata.annotations['${GROUPS_ANNOTATION}']`, declared)];
  const needsAll = group.takeover === Takeover.SAME_POD || group.lossOfOne !== LossEffect.NOTHING;
  const needs = needsAll ? group.copies : servesWith;
  if (!holdsState) return [anyOf(members, needs)];

  const majority = majorityOf(group.copies);
  const isQuorum = votes && group.copies >= sizeOf(members) && needs === majority && acknowledgedBy >= majority;
  if (isQuorum) return [quorum(members, { writesToAll: group.acknowledgedBy === group.copies, fields })];

  const replicated = copies(members, {
    of: 'piece of data',
    copies: group.copies,
    needs,
    written: acknowledgedBy,
    racks: group.spreadOver === Domain.ZONE ? 'zone' : undefined,
    change: 'let the engine keep more copies',
    fields,
  });
  return group.electsStale ? [replicated, staleLeader(members, acknowledgedBy, fields)] : [replicated];
}

/** If all copies with a write crash, another one takes over without it, even if their disks remain. */
function staleLeader(members: Servers[], acknowledgedBy: number, fields: DecidingField[]): Part {
  return {
    pools: members,
    fields,
    judge({ down, cause }) {
      const takesOver = down.length < sizeOf(members);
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
