import { escapeExceptReferences } from './variable-expansion';
import { ComponentPlan } from '../../../core/plan';
import { referencedNames, replaceReferences } from '../../../core/props/variable-references';

/*
 * References to variables that get their values after Kubernetes has expanded the pod's texts. The manifests have
 * `@NAME@` in their place, because `$$(NAME)` would look like a reference by then, and a script replaces that.
 */

export const LATE_REFERENCES_SCRIPT = 'late-references.sh';

const SHELL_VARIABLE = /^[A-Za-z_]\w*$/;

/** Returns the names of the variables that a script or a controller sets, and to which the user's texts refer. */
export function lateNames(component: ComponentPlan): string[] {
  const { command = [], userWords = 0, args = [], pod, ranks, sweep } = component;
  const roles = ranks && ranks.roles.length > 1 ? ranks.roles : [];
  const names = [
    ...(component.lateVariables ?? []),
    ...[component.copiedVariables, sweep?.trials[0].environment, ...roles.map((role) => role.environment)].flatMap(
      (variables) => Object.keys(variables ?? {}),
    ),
  ];
  if (names.length === 0) return [];
  const words = command.slice(command.length - userWords);
  const referenced = new Set(referencedNames(...words, ...args, ...Object.values(pod?.environment ?? {})));
  return [...new Set(names)].filter((name) => referenced.has(name)).sort();
}

/** Returns the function that renders the user's texts for the main container of a component. */
export function userTextRenderer(component: ComponentPlan): (text: string) => string {
  const names = lateNames(component);
  return (text) =>
    replaceReferences(escapeExceptReferences(text), (name) => (names.includes(name) ? `@${name}@` : undefined));
}

/** Returns the variables of the script. */
export function lateReferenceVariables(component: ComponentPlan): Record<string, string> {
  const names = lateNames(component);
  if (names.length === 0) return {};
  const referring = Object.entries(component.pod?.environment ?? {})
    .filter(([name, value]) => SHELL_VARIABLE.test(name) && referencedNames(value).length > 0)
    .map(([name]) => name);
  return { LATE_NAMES: names.join(' '), ...(referring.length > 0 && { LATE_REFERRERS: referring.sort().join(' ') }) };
}
