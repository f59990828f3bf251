// The claims of the experiments with an engine that users write.
import { Claim, claim, DERIVED, SERVES, SURVIVES_NODE } from '../harness/claim';

const proves = claim('own-engine');

export const OWN_ENGINE_CLAIMS: readonly Claim[] = [
  proves(
    'install',
    DERIVED,
    [],
    'three members of etcd start at the level restricted, and an admitted client writes with its certificate',
  ),
  proves(
    'taken-over',
    DERIVED,
    [],
    "today's manifests restart no member that the last release has installed, and new pods find all keys on its volumes",
  ),
  proves(
    'users',
    DERIVED,
    [],
    "an engine's setup Job creates the users of two clients, one of which may only read, and drops one at a return to the earlier declaration; the server does not restart",
  ),
  proves('stranger', DERIVED, [], 'a pod that was not admitted reaches no port of a member'),
  proves(
    'rolling-restart',
    SERVES,
    [],
    'all members are restarted while the client writes, and each acknowledged key is read back',
  ),
  proves(
    'lost-node',
    SURVIVES_NODE,
    [],
    'the node of a member is lost; writes continue without it, and it rejoins when the node returns',
  ),
];
