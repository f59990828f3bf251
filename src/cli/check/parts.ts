import { indexed } from './once';
import { Judged } from './verdict';
import { jsonText } from '../../core/manifests/json-text';
import { nameText } from '../../core/manifests/kube-object';
import { someOf } from '../command/lines';

/** Findings of one object that share a rule and an instruction. */
export type Part = readonly [Judged, ...Judged[]];

/** Groups the findings by object, and within an object by rule and instruction. The order is kept. */
export function partsOf(findings: Judged[]): Part[][] {
  return together(
    findings,
    ({ object, environments }) => `${object.apiVersion} ${nameText(object)} ${environments}`,
  ).map((ofObject) =>
    together(ofObject, ({ rule, todo, path, judged, allowed, reason }) =>
      jsonText([rule, todo, path === '', judged, allowed, reason]),
    ),
  );
}

function together(findings: readonly Judged[], kind: (finding: Judged) => string): Part[] {
  return [...indexed(findings, (finding) => [kind(finding)]).values()] as [Judged, ...Judged[]][];
}

/** `dist/db.yaml:12, in dev, prod`. Empty if neither is known. */
export function whereText({ place, environments }: Judged): string {
  return [
    ...(place ? [`${place.file}:${place.line}`] : []),
    ...(environments ? [`in ${someOf(environments)}`] : []),
  ].join(', ');
}
