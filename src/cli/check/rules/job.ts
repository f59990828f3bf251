import { ChangeJudgement, ChangeRule } from './rule-definition';
import { SUPPORTED_SYSTEMS } from '../../../catalogue/systems';
import { at } from '../../../core/manifests/value';
import { isIgnoredHook } from '../delivery/lifecycle';
import { differencesUnder } from '../diff/change';
import { parseFieldPath } from '../diff/path';
import { ChangeClass } from '../risk/change-class';
import { readChangeHint } from '../systems/known-kinds';
import { isNamedByContent } from '../workloads/tasks';

const IMMUTABLE_PATHS = [
  'template',
  'selector',
  'manualSelector',
  'completionMode',
  'podFailurePolicy',
  'successPolicy',
  'backoffLimitPerIndex',
  'managedBy',
].map((field) => parseFieldPath(`spec.${field}`));
const COMPLETIONS_PATH = parseFieldPath('spec.completions');

const CHANGED_AFTER_SYNTHESIS =
  'the Job was changed after synthesis, for example by images: or a patch of a Kustomize overlay. Its name is a hash of what was synthesized, so the name ' +
  "stays the same and the API server refuses the new template. Set image or imageRegistry in the program instead, and exclude this library's Jobs from the overlay";

const IGNORED_HOOK =
  'a Kustomization of Flux applies it, and runs no hooks: give the Job another name with each release, or the annotation kustomize.toolkit.fluxcd.io/force: enabled';

export const JOB: ChangeRule = {
  id: 'change/job',
  class: ChangeClass.FORBIDDEN,
  proves: "The template of a Job, and its conditions for success and failure, can't be changed.",
  source:
    'Kubernetes, pkg/apis/batch/validation/validation.go, ValidateJobSpecUpdate: ' +
    'https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/batch/validation/validation.go; Kubernetes, Jobs, Elastic Indexed Jobs: ' +
    'https://kubernetes.io/docs/concepts/workloads/controllers/job/#elastic-indexed-jobs',
  judge: ({ kind, before, after }, remaining) => {
    if (kind !== 'batch/Job' || !before || !after) return [];
    const hint =
      SUPPORTED_SYSTEMS.map((system) => system.findJobHint?.(before)).find(Boolean) ?? readChangeHint(before);
    const remedy =
      hint ??
      (isIgnoredHook(after) ? IGNORED_HOOK : undefined) ??
      (isNamedByContent(before) ? CHANGED_AFTER_SYNTHESIS : undefined) ??
      'give the changed Job another name, such as one that ends in a hash of its content, or delete the old Job, and apply with this rule let through';
    const isElastic =
      at(after, 'spec', 'completionMode') === 'Indexed' &&
      at(after, 'spec', 'completions') === at(after, 'spec', 'parallelism');
    return [...IMMUTABLE_PATHS, ...(isElastic ? [] : [COMPLETIONS_PATH])]
      .flatMap((path) => differencesUnder(remaining, path))
      .map((field): ChangeJudgement => ({ ...field, remedy }));
  },
};
