import { Consequence, Effect, KnownKind } from '../../core/changes/known-kind';
import { KubeObject } from '../../core/manifests/kube-object';
import { at, same } from '../../core/manifests/value';

/** The previous and the new spec of an object. Fields are named by their path below `spec`, with dots. */
export class SpecChange {
  /** Returns the function `consequences` of a kind whose added objects have no effects to report. */
  public static consequences(of: (change: SpecChange) => Consequence[]): KnownKind['consequences'] {
    return (before, after) => (before ? of(new SpecChange(before, after)) : []);
  }

  constructor(
    public readonly before: KubeObject,
    public readonly after: KubeObject,
  ) {}

  /** Returns the previous and the new value of a field. */
  public values<T>(field: string): [T | undefined, T | undefined] {
    return [at(this.before, ...pathOf(field)), at(this.after, ...pathOf(field))];
  }

  public differs(field: string): boolean {
    return !same(...this.values(field));
  }

  /** Returns the effect for each of the fields that changed. */
  public has(effect: Effect, fields: string | readonly string[], todo: string): Consequence[] {
    return [fields]
      .flat()
      .filter((field) => this.differs(field))
      .map((field) => ({ effect, path: pathOf(field), todo }));
  }
}

function pathOf(field: string): string[] {
  return ['spec', ...field.split('.')];
}
