/** The error for a broken guarantee. Negative controls expect it. */
export class Broken extends Error {}

/** Throws a Broken error with this message unless the condition holds. */
export function expected(holds: boolean, otherwise: string): void {
  if (!holds) {
    throw new Broken(otherwise);
  }
}
