import { isDnsLabel } from './object-name';

/** Whether the name is valid for a namespace. */
export function isNamespaceName(name: string): boolean {
  return isDnsLabel(name);
}
