import { refuse } from '../core/guarantees/message';

/**
 * The longest value of a label. Both tools add labels with the names of their objects to everything that they apply.
 */
export const MAX_NAME_LENGTH = 63;

/** Checks a name of lower-case letters, digits and dashes. */
export function checkGitOpsName(path: string, what: string, name: string): string {
  if (name.length > MAX_NAME_LENGTH || !/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(name)) {
    refuse({
      path,
      what,
      got: `'${name}'`,
      expected: `at most ${MAX_NAME_LENGTH} lower-case letters, digits and dashes, beginning and ending with a letter or a digit`,
      change: name.length > MAX_NAME_LENGTH ? 'shorten it' : 'use another name',
    });
  }
  return name;
}

/** Marks the earlier Kustomization, and the objects that it creates. */
export const CREATED_FIRST_ANNOTATION = 'cdk8s-data/created-first';
