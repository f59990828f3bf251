/*
 * Turns the advice for a construct of this library into its props, because its users don't write the fields of objects.
 */

import { SERVERS } from '../../catalogue/systems';
import { annotationOf, PATCHED_ANNOTATION } from '../../core/manifests/kube-object';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { USE_CLAIM_ADVICE } from '../../support/model/read/storage';
import { System } from '../../support/model/system';
import { Judgement } from '../../support/model/verdict';

const MORE_MEMBERS = /^run (\d+|three) /;
/** The clauses about placement, copies and the settings for them. A construct derives all that from its guarantees. */
const FOLLOWS_FROM_GUARANTEES = /^(keep the pods|spread|require anti-affinity|permit at most|give|set|make any one) /;
/** A condition under which the advice holds. */
const CONDITION = /, if .*/;

/** The fewest members with which a quorum survives the loss of one. */
const MIN_REPLICAS = 3;

/** Returns a judgement whose change names the props to write. It keeps the clauses that no prop carries out. */
export function withPropsOfConstruct<J extends Judgement>(judgement: J, { objects, pools, family }: System): J {
  const isPatched = objects.some((object) => annotationOf(object, PATCHED_ANNOTATION));
  if (judgement.change === undefined || !isLibraryObject(objects[0]) || isPatched) return judgement;
  const clauses = judgement.change.split('; ');
  const derived = clauses.filter((clause) => MORE_MEMBERS.test(clause) || FOLLOWS_FROM_GUARANTEES.test(clause));
  const counts = clauses.map((clause) => Number(MORE_MEMBERS.exec(clause)?.[1]) || MIN_REPLICAS);
  const lacksMembers = pools.some(({ replicas, storage }) => storage.value !== 'none' && replicas < MIN_REPLICAS);
  const failure = derived.some((clause) => clause.includes('zone')) ? 'ZONE' : 'NODE';
  const props = [
    ...(clauses.includes(USE_CLAIM_ADVICE) ? ['storage: DataStorage.persistent(size)'] : []),
    ...(SERVERS.get(family)?.steps?.props ?? []).flatMap(({ clause, code }) =>
      clauses.some((one) => clause.test(one)) ? code : [],
    ),
    ...(derived.some((one) => lacksMembers || MORE_MEMBERS.test(one)) ? [`replicas: ${Math.max(...counts)}`] : []),
    ...(derived.length > 0 ? [`guarantees: { survives: Failure.${failure} }`] : []),
  ];
  if (props.length === 0) return judgement;
  const conditions = derived.flatMap((clause) => CONDITION.exec(clause) ?? []).join('');
  const others = clauses.filter((clause) => clause !== USE_CLAIM_ADVICE && !derived.includes(clause));
  return { ...judgement, change: [`write ${props.join(', ')}${conditions}`, ...others].join('; ') };
}
