import { compareManifests } from '../../src/cli/check/compare';
import { decideVerdict } from '../../src/cli/check/verdict';

/**
 * Returns the verdict of `check`. Its text has a line `rule object: advice` for each finding, with `not judged` in
 * place of the rule if it is not.
 */
export function checked(was: any[], is: any[]): { exitCode: number; text: string } {
  const { exitCode, findings } = decideVerdict(compareManifests(was, is), []);
  const lines = findings.map(
    ({ rule, judged, object, remedy }) =>
      `${judged ? rule.replace('change/', '') : 'not judged'} ${object.name}: ${remedy ?? ''}`,
  );
  return { exitCode, text: lines.join('\n') };
}

/** Matches a text that has `present`, but not `absent`. */
export function without(absent: string, present = ''): RegExp {
  return new RegExp(`^(?![^]*(${absent}))[^]*${present}`);
}
