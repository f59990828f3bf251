// The claims of the experiments with `preflight` and `status`.
import { ACCIDENT_TARGETS } from './accidents/targets';
import { Claim, claim } from '../harness/claim';

const proves = claim('status');
const showsEvidence = claim('status-evidence');
const BOTH = '`preflight` finds it, and `status` names it';
const NAMED = '`status` names the cause';
const USABLE = 'the commands work as documented';

export const STATUS_CLAIMS: readonly Claim[] = [
  proves('healthy', USABLE, [], '`preflight` passes, and `status --wait` ends when PostgreSQL and Valkey are healthy'),
  proves('clients', USABLE, [], 'the printed lines open psql and valkey-cli'),
  proves('laptop', USABLE, [], 'a person connects through a port-forward, with a user of their own'),
  proves(
    'one-namespace',
    USABLE,
    [],
    'a user who may only read one namespace gets its state, and `unknown` for what is forbidden',
  ),
  proves('draining', USABLE, [], 'a proxy of Valkey is frozen; `--draining` refuses the node of another member'),
  proves('deleted-claim', NAMED, [], 'the claim of a running server is deleted'),
  proves('kept-volume', USABLE, [], 'the documented commands give that server its volume back'),
  proves('zones', BOTH, [], 'the program names zones without nodes'),
  proves('storage-class', BOTH, [], 'the StorageClass does not exist'),
  proves('password-secret', BOTH, [], 'the Secret of a `passwordSecret` is missing'),
  proves('init-sql', NAMED, [], '`initSql` has a syntax error'),
  proves('issuer', BOTH, [], 'the issuer does not exist'),
  proves('cert-manager', BOTH, [], 'cert-manager can write no status, and a Deployment that stands for it has no pod'),
  proves('quota', BOTH, [], 'the ResourceQuota is too small'),
  proves('pod-security', BOTH, [], 'the namespace refuses the pod of an application'),
  proves('bucket-key', NAMED, [], 'the key for the bucket of the backups is wrong'),
  showsEvidence('deleted', NAMED, [], 'the StatefulSet of PostgreSQL is deleted, and then four objects that it needs'),
  showsEvidence('finished-job', BOTH, [], 'Valkey is uninstalled except for its Job, and installed again'),
  showsEvidence('cause-first', NAMED, [], "the Secret of the backups' store is missing during `status --wait`"),
  showsEvidence('killed-container', NAMED, [], 'Valkey is killed for memory, and is Ready again'),
  showsEvidence('killed-backend', NAMED, [], 'a backend of PostgreSQL is killed for memory'),
  showsEvidence('lock', NAMED, [], 'a writer waits behind a migration, which waits for a reader'),
  showsEvidence('lock-operator', NAMED, [], 'the same on CloudNativePG'),
  showsEvidence('synchronization', NAMED, [], 'the writes during each full synchronization overflow a small buffer'),
  ...ACCIDENT_TARGETS.flatMap(({ name, accidents }) =>
    Object.entries(accidents).map(([accident, { event }]) =>
      claim(`status-accidents-${name}`)(accident, NAMED, [], event),
    ),
  ),
];
