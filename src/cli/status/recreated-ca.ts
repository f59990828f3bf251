/*
 * Finds a CA that got a new key because its Secret was deleted, without reading the data of any Secret.
 */

import { StatusProblem } from './report';
import { ClusterView, DAY, HOUR, MINUTE } from './view';
import { groupKindOf, KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { at, asMap } from '../../core/manifests/value';

const REPAIR_PAGE = 'see docs/tasks/credentials.md#the-ca-was-created-again';

/** Allows for the time that the requests take, and for clocks that differ. */
const TOLERANCE_SECONDS = 5 * MINUTE;

const AGE_UNITS: Record<string, number> = { s: 1, m: MINUTE, h: HOUR, d: DAY, y: 365 * DAY };

/** Returns a problem if a Certificate is such a CA, and certificates of its former key remain. */
export function recreatedCaProblems(ca: KubeObject, view: ClusterView): StatusProblem[] {
  if (at(ca, 'spec', 'isCA') !== true || !isAsOldAsItsSecret(ca, view)) return [];
  const former = view.inventory
    .ofKind(groupKindOf(ca))
    .filter((certificate) => isIssuedBy(certificate, ca, view) && issuedAt(certificate) < issuedAt(ca));
  if (former.length === 0) return [];
  const names = former.map((certificate) => objectNameOf(certificate).name).sort();
  const secrets = former.map(({ spec }): string => spec.secretName).sort();
  const when = view.formatAgo(ca.status.notBefore);
  return [
    {
      state: 'at-risk',
      subjects: [`the CA ${objectNameOf(ca).name}`],
      text: `was created again ${when}, and certificates of the former one remain: ${names.join(', ')}`,
      next: `run ${view.formatKubectl('delete', ca, 'secret', ...secrets)}; ${REPAIR_PAGE}`,
      isRootCause: true,
    },
  ];
}

/** A renewed CA is younger than its Secret, and one from a backup is older. Both keep their key. */
function isAsOldAsItsSecret(ca: KubeObject, view: ClusterView): boolean {
  const parts = [...(view.findSecretAge(ca.spec.secretName, ca) ?? '').matchAll(/(\d+)([smhdy])/g)];
  if (parts.length === 0) return false;
  // an age is rounded down to its last unit
  const least = parts.reduce((sum, [, count, unit]) => sum + Number(count) * AGE_UNITS[unit], 0);
  const most = least + AGE_UNITS[parts[parts.length - 1][2]];
  const age = view.secondsSince(at(ca, 'status', 'notBefore'));
  return age >= least - TOLERANCE_SECONDS && age <= most + TOLERANCE_SECONDS;
}

function isIssuedBy(certificate: KubeObject, ca: KubeObject, { inventory }: ClusterView): boolean {
  if (objectNameOf(certificate).namespace !== objectNameOf(ca).namespace) return false;
  const { kind = 'Issuer', name, group = 'cert-manager.io' } = asMap(at(certificate, 'spec', 'issuerRef'));
  const issuer = inventory.findByName(`${group}/${kind}`, name, certificate);
  return at(issuer, 'spec', 'ca', 'secretName') === ca.spec.secretName;
}

function issuedAt(certificate: KubeObject): number {
  return Date.parse(String(at(certificate, 'status', 'notBefore')));
}
