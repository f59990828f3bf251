import { ApiObject, ApiObjectProps, JsonPatch, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { noteCreatedObject } from './authors';
import { hasCustomResolvers } from './resolvers';
import { sortedKeys } from '../value';

/** An ApiObject that is faster to synthesize if its content is plain data. */
export class PlainObject extends ApiObject {
  protected readonly jsonPatches: JsonPatch[] = [];

  constructor(
    scope: Construct,
    id: string,
    protected readonly manifest: ApiObjectProps,
  ) {
    super(scope, id, manifest);
    noteCreatedObject(this);
  }

  /** The patches in the order in which they are applied. */
  public get appliedPatches(): JsonPatch[] {
    return [...this.jsonPatches];
  }

  public addJsonPatch(...patches: JsonPatch[]): void {
    super.addJsonPatch(...patches);
    this.jsonPatches.push(...patches);
  }

  /**
   * Returns the same result as cdk8s in half the time. cdk8s calls each resolver of the app for each value, but most
   * rendered values are plain data. Everything else (patches, the user's resolvers, objects in sidecars) is passed to
   * cdk8s.
   */
  public toJson(): any {
    const canUseFastPath =
      this.jsonPatches.length === 0 && !process.env.CDK8S_DISABLE_SORT && !hasCustomResolvers(this);
    const { apiVersion, kind, metadata, ...rest } = this.manifest;
    const plain = canUseFastPath ? plainCopy(rest) : NOT_PLAIN;
    return plain === NOT_PLAIN ? super.toJson() : { apiVersion, kind, metadata: this.metadata.toJson(), ...plain };
  }

  /** The rendered content without patches. */
  public unpatchedContent(): any {
    const { apiVersion, kind, metadata, ...rest } = this.manifest;
    const plain = plainCopy(rest);
    return plain === NOT_PLAIN ? rest : plain;
  }
}

const NOT_PLAIN = Symbol('not plain');

/** Returns a copy with sorted keys and without undefined values, or NOT_PLAIN. */
function plainCopy(value: any): any {
  if (value === null || typeof value !== 'object') return value ?? undefined;
  if (Array.isArray(value)) {
    const items = value.map(plainCopy);
    return items.includes(NOT_PLAIN) ? NOT_PLAIN : items;
  }
  if (value.constructor !== Object) return value instanceof Lazy ? plainCopy(value.produce()) : NOT_PLAIN;
  // cdk8s recognizes other tokens by this function
  if (typeof value.resolve === 'function') return NOT_PLAIN;
  const copy: any = {};
  for (const key of sortedKeys(value)) {
    const part = plainCopy(value[key]);
    if (part === NOT_PLAIN) return NOT_PLAIN;
    if (part !== undefined) copy[key] = part;
  }
  return copy;
}
