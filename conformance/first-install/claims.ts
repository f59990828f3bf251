// The claims of the experiments with the mistakes of a first install.
import { Claim, claim } from '../harness/claim';

const proves = claim('first-install');
const CORRECTED = 'a first install can be corrected';

export const FIRST_INSTALL_CLAIMS: readonly Claim[] = [
  proves(
    'zones',
    CORRECTED,
    [],
    'the program names zones without nodes; after the correction PostgreSQL starts, and Valkey after the documented command',
  ),
  proves(
    'storage-class',
    CORRECTED,
    [],
    'the StorageClass does not exist; the correction is refused until the documented commands have run',
  ),
  proves('bound-claims', CORRECTED, [], 'all commands run on working clusters, and delete no claim and no pod'),
];
