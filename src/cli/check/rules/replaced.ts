import { DEPENDENCY } from './dependency';
import { ChangeRule } from './rule-definition';
import { at } from '../../../core/manifests/value';
import { describeHookRecreation, describeRecreation } from '../delivery/lifecycle';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { Change } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { readChangeHint } from '../systems/known-kinds';

/** Immutable fields of objects that hold no data and run no pods. */
const IMMUTABLE_FIELDS: Record<string, string[]> = {
  'ConfigMap': ['binaryData', 'data', 'immutable'],
  'Secret': ['data', 'immutable', 'stringData', 'type'],
  'rbac.authorization.k8s.io/ClusterRoleBinding': ['roleRef'],
  'rbac.authorization.k8s.io/RoleBinding': ['roleRef'],
};

export const REPLACED: ChangeRule = {
  id: 'change/replaced',
  class: ChangeClass.IN_PLACE,
  proves:
    'A Job that Helm, Argo CD or Flux deletes and creates again can be changed, as can a Pod that is a hook, an immutable ConfigMap or Secret, and the role of a binding. ' +
    'A stream processor needs a new run instead.',
  source:
    'Helm, Chart Hooks: https://helm.sh/docs/topics/charts_hooks/; Argo CD, Sync Options, Force Sync: https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/#force-sync; ' +
    'Flux, Kustomization, Force: https://fluxcd.io/flux/components/kustomize/kustomizations/#force',
  judge: (change, remaining, diff) => {
    const { before, after } = change;
    const remedy = before && after && describeRecreation(after);
    // The state of a run is stored under its name, so a Job that is created again continues the previous run.
    if (!remedy || readChangeHint(before) !== undefined) return [];
    const fields = immutableFields(change, remaining);
    return [...DEPENDENCY.judge(change, fields, diff), ...fields.map((field) => ({ ...field, remedy }))];
  },
};

function immutableFields({ kind, before, after }: Change, remaining: Difference[]): Difference[] {
  const isMutable = ['ConfigMap', 'Secret'].includes(kind) && at(before, 'immutable') !== true;
  const runsOnce = kind === 'batch/Job' || (kind === 'Pod' && describeHookRecreation(after!) !== undefined);
  if (runsOnce) return remaining;
  return isMutable || !Object.hasOwn(IMMUTABLE_FIELDS, kind)
    ? []
    : IMMUTABLE_FIELDS[kind].flatMap((field) => differencesUnder(remaining, [field]));
}
