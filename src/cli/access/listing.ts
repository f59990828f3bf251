/*
 * All rights of some manifests, and the limits of that list.
 */

import { acrossEnvironments, Holding, listHoldings, sortHoldings } from './holdings';
import { readSubjects, Subject } from './records';
import { annotationOf, objectNameOf, PATCHED_ANNOTATION } from '../../core/manifests/kube-object';
import { readExternalSystems } from '../command/external';
import { formatOwner, Owner } from '../repository/delivery/owner';
import { Repository } from '../repository/model';
import { formatObstacle } from '../repository/obstacle';

/** A statement about a cluster, a workload or a file. */
export interface Remark extends Pick<Holding, 'environments'> {
  readonly subject: string;
  readonly reason: string;
}

export interface Listing {
  readonly holdings: readonly Holding[];
  /** The subjects whose rights are missing from the list. */
  readonly unknown: readonly Remark[];
  /** The subjects that may have more rights than the list shows. */
  readonly incomplete: readonly Remark[];
}

export function listAccess({ environments, skipped, owners }: Repository): Listing {
  const read = environments.map(({ name, objects }) => ({ name, subjects: [...readSubjects(objects).values()] }));
  const collect = <T extends object>(select: (subjects: Subject[]) => T[]) =>
    acrossEnvironments(read.map(({ name, subjects }) => ({ name, items: select(subjects) })));
  const unreadFiles = skipped
    .filter(({ nextStep, isUnused }) => nextStep !== undefined && !isUnused)
    .map(({ file, reason }) => ({ subject: file, reason: `not read: ${reason}` }));
  return {
    holdings: sortHoldings(collect((subjects) => listHoldings(subjects.flatMap(({ rights }) => rights)))),
    unknown: [...collect((subjects) => subjects.flatMap(unknownRemarks)), ...unreadFiles, ...unrenderedRemarks(owners)],
    incomplete: collect((subjects) => subjects.flatMap(incompleteRemarks)),
  };
}

function unrenderedRemarks(owners: readonly Owner[]): Remark[] {
  return owners.flatMap((owner) =>
    owner.obstacle ? [{ subject: formatOwner(owner), reason: `not rendered: ${formatObstacle(owner.obstacle)}` }] : [],
  );
}

function unknownRemarks({ title, unknown }: Subject): Remark[] {
  return unknown === undefined ? [] : [{ subject: title, reason: `the manifests have ${unknown}` }];
}

function incompleteRemarks({ title, objects, rights }: Subject): Remark[] {
  const reasons = readExternalSystems(objects).map(
    ({ address }) => `an existing server at ${address}, whose other logins and settings are unknown`,
  );
  if (rights.some(({ principal, revoked }) => principal !== undefined && !revoked)) {
    reasons.push('a user that was removed without revoke() keeps its login and its ACLs');
  }
  const patched = objects.filter((object) => annotationOf(object, PATCHED_ANNOTATION) !== undefined);
  if (patched.length > 0) {
    const names = patched.map((object) => `${object.kind} ${objectNameOf(object).name}`);
    reasons.push(`a patch may give further rights: ${names.join(', ')}`);
  }
  return reasons.map((reason) => ({ subject: title, reason }));
}
