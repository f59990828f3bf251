import { Finding, System, when } from './system';

/** The systems without a suite of their name in docs/proof.md. Their tables follow from the documentation and the source of the system. */
const UNPROVEN: readonly string[] = [];

export function unprovenRisks({ id, title }: System): Finding[] {
  return when(UNPROVEN.includes(id), { id: 'library/unproven', text: `no suite has proven this library's manifests for ${title} on a cluster`, source: 'docs/proof.md' });
}
