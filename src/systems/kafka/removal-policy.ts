/**
 * What happens to data when its declaration is removed from the program, and Argo CD, Flux or Helm prunes its object.
 */
export enum RemovalPolicy {
  /** The data stays until a person deletes it. */
  RETAIN = 'retain',
  /** The data is deleted. */
  DESTROY = 'destroy',
}
