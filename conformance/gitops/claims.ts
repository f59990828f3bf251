// The claims of the experiments with Argo CD and Flux.
import { Claim, claim, DERIVED } from '../harness/claim';

const TITLES = { 'argo-cd': 'Argo CD', 'flux': 'Flux' };

const gitops = claim('gitops');
const argo = claim('argo-cd');
const hooks = claim('argo-cd-hooks');
const deletions = claim('gitops-deletions');
const flux = claim('flux');

export const GITOPS_CLAIMS: readonly Claim[] = [
  ...(['argo-cd', 'flux'] as const).flatMap((tool) => [
    gitops(
      `${tool}-in-order`,
      DERIVED,
      [],
      `an app with an operator is applied in the order of the ${TITLES[tool]} layout, each chart when the previous one is healthy: no object is rejected`,
    ),
    gitops(`${tool}-again`, DERIVED, [], 'a second synthesis and apply changes no object'),
    gitops(
      `${tool}-prune`,
      DERIVED,
      [],
      'a Cache, its CRD and its namespace are removed from the app: only the Cache is deleted, because the others are protected',
    ),
    gitops(
      `${tool}-at-once`,
      DERIVED,
      [],
      'all objects are applied repeatedly in reverse order: only objects in namespaces are rejected at first, and everything becomes healthy',
    ),
  ]),
  gitops(
    'wrong-order',
    DERIVED,
    [],
    'control: workloads are rejected before their CRDs exist, and operators before their namespaces exist',
  ),
  gitops(
    'no-marks',
    DERIVED,
    [],
    'control: a tool that ignores the protection deletes the CRD, and with it every Cache',
  ),

  argo(
    'at-once',
    DERIVED,
    [],
    'the Applications of the layout are applied in reverse order to an empty cluster with Argo CD: everything becomes healthy',
  ),
  argo('again', DERIVED, [], 'a synthesis without changes creates no commit, and another refresh changes no object'),
  argo(
    'prune',
    DERIVED,
    [],
    'a Cache, its CRD and its namespace leave the repository: the Cache is deleted, the namespace is protected, and Argo CD does not track CRDs',
  ),
  argo(
    'mend',
    DERIVED,
    [],
    "a commit can't become healthy: it does not delay the commit that fixes it; the time ends when Argo CD reports the Application as healthy",
  ),
  argo('orphan', DERIVED, [], 'the Applications are deleted: all deployed objects remain'),
  argo(
    'waves',
    DERIVED,
    [],
    'a root Application creates the others in order on an empty cluster, but does not always wait for them: everything becomes healthy',
  ),

  hooks(
    'installed',
    DERIVED,
    [],
    'a granted pre-install hook is in the chart of its database: the sync succeeds, if necessary in a retry, and the Deployment finds its tables',
  ),
  hooks('upgraded', DERIVED, [], 'the next release changes the hook: it runs again'),
  hooks(
    'apart',
    DERIVED,
    [],
    'the hook is in another chart than its database: it ends before the Deployment is created',
  ),
  hooks(
    'blocked',
    DERIVED,
    [],
    'control: the hook stays in the phase PreSync: its pod waits, and the database is not created',
  ),

  deletions(
    'argo-cd',
    DERIVED,
    [],
    'claims and Applications are removed, renamed or moved, with and without protection: Argo CD deletes the claims that `check` reports',
  ),
  deletions(
    'flux',
    DERIVED,
    [],
    'claims and Kustomizations are removed, renamed or moved, with and without protection: Flux deletes the claims that `check` reports',
  ),

  flux(
    'install',
    DERIVED,
    [],
    'the Kustomizations of the layout are applied in reverse order to an empty cluster with Flux: each is applied when the previous one is healthy',
  ),
  flux(
    'again',
    DERIVED,
    [],
    'a synthesis without changes creates no commit, and another reconciliation changes no object',
  ),
  flux(
    'script',
    DERIVED,
    [],
    'a Kustomization substitutes a variable that a script also uses: the script stays unchanged, unless its annotation allows the substitution',
  ),
  flux(
    'prune',
    DERIVED,
    [],
    'a Cache, its CRD and its namespace leave the repository: the Cache is deleted, and the others are protected',
  ),
  flux(
    'mend',
    DERIVED,
    [],
    "a commit can't become healthy, and the next one fixes it: Flux applies the fix after the timeout of the health checks",
  ),
  flux('orphan', DERIVED, [], 'the Kustomizations are deleted: all deployed objects remain'),
  flux(
    'without-order',
    DERIVED,
    [],
    'control: without dependencies between the Kustomizations, objects are rejected at first, and everything becomes healthy later',
  ),
  flux(
    'endless-job',
    DERIVED,
    [],
    "with a Job that never completes, as that of Flink's JobManagers, the Kustomization becomes Ready; with `wait: true` it does not",
  ),
  flux(
    'no-marks',
    DERIVED,
    [],
    'control: an unprotected CRD is removed from the repository: Flux deletes it, and with it every Cache',
  ),
];
