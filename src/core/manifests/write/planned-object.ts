import { ApiObjectProps, JsonPatch } from 'cdk8s';
import { Construct } from 'constructs';
import { PlainObject } from './plain-object';
import { PATCHED_ANNOTATION } from '../kube-object';
import { mergeSyncOptions, SYNC_OPTIONS } from '../sync-options';

/**
 * An object that is rendered from a plan. If it is patched, it is marked, and the guarantees are checked again with the
 * patched content.
 */
export class PlannedObject extends PlainObject {
  /** `lateName`: a name that is only known at synthesis, because it ends with a hash. */
  constructor(scope: Construct, id: string, manifest: ApiObjectProps, lateName?: () => string) {
    super(scope, id, manifest);
    if (lateName) {
      Object.defineProperty(this, 'name', { get: lateName });
      Object.defineProperty(this.metadata, 'name', { get: lateName });
    }
    // a chart sets its namespace on all objects, including cluster-scoped ones
    if (manifest.metadata?.namespace === undefined) {
      Object.defineProperty(this.metadata, 'namespace', { value: undefined });
    }
  }

  /** The name without the hash of a late name. It is known immediately. */
  public get nameWithoutHash(): string {
    return this.manifest.metadata!.name!;
  }

  /** The annotations that the library has rendered, without those of the program. */
  public get renderedAnnotations(): Record<string, string> {
    return this.manifest.metadata?.annotations ?? {};
  }

  /** The number of patches. */
  public get patchCount(): number {
    return this.jsonPatches.length;
  }

  public addJsonPatch(...patches: JsonPatch[]): void {
    super.addJsonPatch(...patches);
    if (patches.length > 0) this.metadata.addAnnotation(PATCHED_ANNOTATION, 'true');
  }

  /**
   * Takes the spec of a manifest that was rendered again, and its name, which may contain a hash. This is no patch,
   * because the plan has changed too.
   */
  public replaceSpecAndName({ metadata, spec }: ApiObjectProps): void {
    Object.assign(this.manifest, { metadata, spec });
    for (const named of [this, this.metadata]) Object.defineProperty(named, 'name', { value: metadata!.name });
  }

  /** The content, including patches. */
  public content(): any {
    return this.jsonPatches.length > 0 ? this.toJson() : this.manifest;
  }

  /**
   * Adds the library's annotations after all patches, so that a patch can't remove them. The program's sync options
   * are added to those that protect the object from pruning.
   */
  public toJson(): any {
    const json = super.toJson();
    const isPatched = this.jsonPatches.length > 0;
    const syncOptions = this.renderedAnnotations[SYNC_OPTIONS]?.split(',');
    if (!isPatched && !syncOptions) return json;
    const annotations = {
      ...json.metadata?.annotations,
      ...(isPatched && { ...this.renderedAnnotations, [PATCHED_ANNOTATION]: 'true' }),
      ...(syncOptions && { [SYNC_OPTIONS]: mergeSyncOptions(json.metadata?.annotations?.[SYNC_OPTIONS], syncOptions) }),
    };
    return { ...json, metadata: { ...json.metadata, annotations } };
  }
}
