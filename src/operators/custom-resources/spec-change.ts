import { Consequence, Effect, KnownKind } from '../../core/changes/known-kind';
import { KubeObject } from '../../core/manifests/kube-object';
import { at, isDeepEqual } from '../../core/manifests/value';

/** The previous and the new spec of an object. Fields are named by their path below `spec`, with dots. */
export class SpecChange {
  /** Returns the function `consequences` of a kind whose added objects have no effects to report. */
  public static consequences(judge: (change: SpecChange) => Consequence[]): KnownKind['consequences'] {
    return (before, after) => (before ? judge(new SpecChange(before, after)) : []);
  }

  constructor(
    public readonly before: KubeObject,
    public readonly after: KubeObject,
  ) {}

  /** Returns the previous and the new value of a field. */
  public values<T>(field: string): [T | undefined, T | undefined] {
    return [at(this.before, ...specPath(field)), at(this.after, ...specPath(field))];
  }

  public differs(field: string): boolean {
    return !isDeepEqual(...this.values(field));
  }

  /** Returns the effect for each of the fields that changed. */
  public effectIfChanged(effect: Effect, fields: string | readonly string[], remedy: string): Consequence[] {
    return [fields]
      .flat()
      .filter((field) => this.differs(field))
      .map((field) => ({ effect, path: specPath(field), remedy }));
  }
}

function specPath(field: string): string[] {
  return ['spec', ...field.split('.')];
}
