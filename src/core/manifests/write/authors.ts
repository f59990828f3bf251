/*
 * Notes which call of the program has created an object, or has added a grant to one of the user's objects.
 */

import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

/** Stands for a call of the program while it runs. */
export type Author = object;

let currentAuthor: Author | undefined;
const creators = new WeakMap<ApiObject, Author | undefined>();
const grantedNames = new WeakMap<ApiObject, Map<Author, Set<string>>>();

/** Whether the library is running, so that further calls are its own. */
export function hasCurrentAuthor(): boolean {
  return currentAuthor !== undefined;
}

export function runAsAuthor<T>(author: Author, run: () => T): T {
  const outer = currentAuthor;
  currentAuthor = author;
  try {
    return run();
  } finally {
    currentAuthor = outer;
  }
}

/** `resource`: an object, or the construct of cdk8s-plus that has one. */
export function noteCreatedObject<Resource extends IConstruct>(resource: Resource): Resource {
  creators.set(ApiObject.of(resource), currentAuthor);
  return resource;
}

export function isCreatedByLibrary(object: ApiObject): boolean {
  return creators.has(object);
}

export function creatorOf(object: ApiObject): Author | undefined {
  return creators.get(object);
}

/** `names`: the variables or volumes that the running call adds to the object. */
export function noteGrantedNames(object: ApiObject, names: readonly string[]): void {
  if (!currentAuthor) return;
  const byAuthor = grantedNames.get(object) ?? new Map<Author, Set<string>>();
  grantedNames.set(object, byAuthor.set(currentAuthor, new Set([...(byAuthor.get(currentAuthor) ?? []), ...names])));
}

export function grantedNamesOf(object: ApiObject): [Author, Set<string>][] {
  return [...(grantedNames.get(object) ?? [])];
}
