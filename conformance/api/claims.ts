// The claims of the experiments with API servers.
import { Claim, claim, DERIVED, KEEPS, SERVES } from '../harness/claim';

const api = claim('api');

export const API_CLAIMS: readonly Claim[] = [
  api('oldest', DERIVED, [], 'the oldest API server accepts every object with strict field validation'),
  api(
    'usual',
    DERIVED,
    [],
    'the usual API server accepts every object and stores each field as written, and a second apply changes nothing',
  ),
  api('newest', DERIVED, [], 'the newest API server accepts every object with strict field validation'),

  api(
    'guard-usual',
    KEEPS,
    [],
    "members that were not drained can't be removed, neither in the manifests nor through `/scale`; draining members can, when their Job is complete",
  ),
  api('guard-newest', KEEPS, [], 'the same on the newest API server'),

  api(
    'guard-rollout-usual',
    SERVES,
    [],
    'the pod template changes while a pod is down: no other pod restarts until all are Ready',
  ),
  api(
    'guard-rollout-newest',
    SERVES,
    [],
    'in the same situation, the newest API server rejects the deletion of a healthy pod',
  ),
  api('no-rollout-guard', SERVES, [], 'control: without the guard, a healthy pod restarts immediately'),
];
