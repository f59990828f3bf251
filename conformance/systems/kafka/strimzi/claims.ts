import { Claim, claim, DERIVED } from '../../../harness/claim';

const options = claim('strimzi-options');

export const STRIMZI_CLAIMS: readonly Claim[] = [
  options(
    'install',
    DERIVED,
    [],
    'the operator is vendored and installed under the pod security level `restricted`; one broker starts with a node affinity and a memory request below its limit, and `status --deep` says healthy',
  ),
  options(
    'update',
    DERIVED,
    [],
    "the broker gets two listeners and `fsGroupChangePolicy`, and keeps the operator's `fsGroup` and its records",
  ),
  options(
    'listeners',
    DERIVED,
    [],
    "an admitted pod reads without TLS, with a password and anonymously; a pod with only a grant can't connect there",
  ),
  options(
    'all-operations',
    DERIVED,
    [],
    "a user with `ALL` on a prefix creates and deletes a topic there, and can't create another one",
  ),
  options(
    'removed-topics',
    DERIVED,
    [],
    "with simulated pruning, a removed topic keeps its records, one with `DESTROY` is deleted, and a removed user can't log in",
  ),
  options(
    'removed-cluster',
    DERIVED,
    [],
    'the removed cluster keeps running and admits no client; after a revert a granted client reads all records',
  ),
  options('deleted-cluster', DERIVED, [], 'the commands of the manual delete the removed cluster, and leave its PVC'),
];
