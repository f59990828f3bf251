import { CassandraClusterProps } from '../../../../../src';
import { compareManifests } from '../../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../../src/cli/check/verdict';
import { Use, users } from '../../users';

export type Declared = Partial<CassandraClusterProps> & { readonly use?: Use };

/** Returns the exit code of `check` for a change of the ring, and a line for each finding. */
export function checked(...states: [Declared, Declared]) {
  const [was, is] = states.map(({ use, ...props }) => users(props, use).objects);
  const { exitCode, findings } = decideVerdict(compareManifests(was, is), []);
  return { exitCode, text: findings.map((finding) => `${finding.class}: ${finding.remedy}`).join('\n') };
}
