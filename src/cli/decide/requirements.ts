import { GivenAnswers, parseAnswers } from './answers';
import { needsBackups } from './needs';
import { describeAnswer } from './words';
import { formatCount, describeSeconds } from '../../core/guarantees/words';
import { Declaration } from '../../core/manifests/decision-declaration';
import { Failure } from '../../core/plan';
import { DataRole, OnCall, Skill } from '../../core/props/decision';
import { Answers, DecisionRisk, Gap, isService, itemsIf, SystemProfile } from '../../support/decide/profile';

/** The longest time until a person starts to work. Office hours have a gap from Friday at 17:00 to Monday at 9:00. */
export const REACTION_SECONDS: Readonly<Record<OnCall, number>> = {
  [OnCall.ALWAYS]: 30 * 60,
  [OnCall.OFFICE]: 64 * 3600,
  [OnCall.NONE]: Infinity,
};

/** The rules that synthesis reports for too few members or zones. */
const SIZE_RULES = [
  'availability/single-point',
  'placement/domains',
  'quorum/majority',
  'replication/copies',
  'replication/acknowledged-copies',
];
const SIZE_ANSWERS = ['replicas', 'zones', 'survives', 'servesDuringMaintenance', 'keepsAcknowledgedWrites'] as const;

/** Returns the gaps that no mechanism closes: those of the system, the site and the team. */
export function commonGaps(system: SystemProfile, answers: Answers, declaration?: Declaration): Gap[] {
  return [
    ...(system.gaps?.(answers) ?? []),
    ...sizeGaps(system, answers, declaration),
    ...teamGaps(system, answers, declaration),
    ...recoveryTimeGaps(system, answers, declaration),
  ];
}

/** Returns the risks that remain with every mechanism. */
export function commonRisks(system: SystemProfile, answers: Answers, declaration?: Declaration): DecisionRisk[] {
  const { data, onCall, survives, keepsAcknowledgedWrites, replicas } = answers;
  const isRecord = system.kind === 'cluster' && data === DataRole.RECORD;
  return [
    ...itemsIf(onCall === OnCall.NONE, { id: 'people/no-owner', text: 'no team responds when it fails' }),
    ...itemsIf(isService(system) && survives === Failure.NONE, {
      id: 'availability/single-point',
      text: 'a failed machine can stop it until a person acts',
    }),
    ...itemsIf(system.kind === 'cluster' && data !== DataRole.CACHE && replicas === 1, {
      id: 'storage/single-copy',
      text: 'there is one copy: a lost disk loses all changes since the last backup, or all data without one',
    }),
    ...itemsIf(isRecord && !keepsAcknowledgedWrites, {
      id: 'replication/acknowledged-copies',
      text: 'a failure can lose the latest changes, and they exist nowhere else',
    }),
    ...itemsIf(
      isRecord &&
        declaration !== undefined &&
        declaration.restoreSeconds === undefined &&
        !answers.accept.includes('backup/none'),
      { id: 'program/no-backup', text: 'the program declares no backup' },
    ),
  ];
}

/**
 * Returns the gaps for too few replicas or zones. Accepted risks close them only for the size and the guarantees that
 * the program declares, because only synthesis checks which rules a size violates.
 */
function sizeGaps(system: SystemProfile, answers: Answers, declaration?: Declaration): Gap[] {
  const { survives, servesDuringMaintenance, replicas, zones } = answers;
  const { replicas: minReplicas = 1, zones: minZones = 1 } = system.minimumSize?.(answers) ?? {};
  const declared: GivenAnswers = declaration ? parseAnswers(declaration.name, system, declaration.answers) : {};
  const isCheckedBySynthesis =
    declaration !== undefined &&
    SIZE_ANSWERS.every((name) => declared[name] === undefined || declared[name] === answers[name]);
  const gap = (id: string, text: string): Gap => ({
    id,
    text,
    source: 'docs/reference/rules.md#the-arithmetic',
    acceptedBy: isCheckedBySynthesis ? SIZE_RULES : [],
    alsoOnVms: true,
  });
  return [
    ...itemsIf(
      (survives !== Failure.NONE || servesDuringMaintenance) && replicas < minReplicas,
      gap('size/replicas', `the required availability takes ${minReplicas} servers, not ${replicas}`),
    ),
    ...itemsIf(
      survives === Failure.ZONE && zones < minZones,
      gap('size/zones', `surviving the loss of a zone needs ${formatCount(minZones, 'zone')}, not ${zones}`),
    ),
  ];
}

function teamGaps(system: SystemProfile, answers: Answers, declaration?: Declaration): Gap[] {
  const { data, onCall, knows } = answers;
  const needsOwner = system.kind === 'stream' || (system.kind === 'cluster' && data !== DataRole.CACHE);
  return [
    ...itemsIf(needsOwner && onCall === OnCall.NONE, {
      id: 'people/no-owner',
      text: 'no team responds when it fails',
      alsoOnVms: true,
    }),
    ...itemsIf(!knows.includes(Skill.KUBERNETES.id), {
      id: 'skill/kubernetes',
      text: 'the team does not know Kubernetes',
    }),
    ...itemsIf(needsBackups(system, answers) && !knows.includes(Skill.RESTORES.id) && !declaration?.drills, {
      id: 'backup/untested',
      text: 'the team does not rehearse restores',
      acceptedBy: ['backup/untested'],
      alsoOnVms: true,
    }),
  ];
}

/**
 * Returns a gap if the team's reaction time plus the restore exceeds `recoveryTime`. A person starts each restore;
 * synthesis only counts the restore itself.
 */
function recoveryTimeGaps(system: SystemProfile, { onCall, recoveryTime }: Answers, declaration?: Declaration): Gap[] {
  const [reaction, restore] = [REACTION_SECONDS[onCall], declaration?.restoreSeconds ?? system.minRestoreSeconds ?? 0];
  if (reaction + restore <= recoveryTime) return [];
  const waitClause =
    onCall === OnCall.NONE
      ? 'a restore needs a person'
      : `a restore waits up to ${describeSeconds(reaction)} for a person`;
  const durationClause =
    restore === 0
      ? ''
      : `, and takes ${declaration?.restoreSeconds === undefined ? 'at least ' : ''}${describeSeconds(60 * Math.ceil(restore / 60))}`;
  return [
    {
      id: 'people/reaction',
      text: `${describeAnswer(system, 'recoveryTime', recoveryTime)}, but ${waitClause}${durationClause}`,
      alsoOnVms: true,
    },
  ];
}
