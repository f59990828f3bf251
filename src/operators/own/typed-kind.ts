import { ResolvedResource, ResourceVersion } from './definition';

/** A custom resource in the version that types are generated for. */
export interface TypedKind {
  readonly resource: ResolvedResource;
  readonly version: ResourceVersion;
}
