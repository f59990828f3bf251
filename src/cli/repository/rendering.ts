import { realpathSync } from 'fs';
import { Environment, Skipped } from './model';
import { Output, Outputs } from './tools';
import { keyOf } from '../../core/manifests/kube-object';
import { readObjects, Written } from '../../core/manifests/read/manifests';
import { UsageError } from '../../core/manifests/read/usage-error';

export interface RenderOptions {
  /** Kustomizations to render although another one includes them. */
  readonly wanted?: ReadonlySet<string>;
  /** Environments not to render, because the other side of a comparison can't be rendered. */
  readonly unwanted?: ReadonlySet<string>;
  /** Whether to hide the values that a chart generates in each rendering. */
  readonly withoutRandom?: boolean;
  readonly outputs?: Outputs;
}

/** A kustomization, or a chart with one set of values. */
export interface Unit {
  /** The name of its environment. */
  readonly name: string;
  readonly file: string;
  /** The hash of all its files. */
  readonly content: string;
}

/** Collects the results of kustomizations and charts. */
export class Rendering {
  public readonly environments: Environment[] = [];
  public readonly skipped: Skipped[] = [];
  public readonly rendered = new Map<string, boolean>();
  public readonly outputs: Outputs;
  private readonly claimed = new Set<string>();

  public constructor(public readonly options: RenderOptions) {
    this.outputs = options.outputs ?? new Outputs();
  }

  /** Marks files that are not to be read as plain manifests. */
  public claim(files: readonly string[]): void {
    for (const file of files) this.claimed.add(realpathSync(file));
  }

  public isClaimed(file: string): boolean {
    return this.claimed.size > 0 && this.claimed.has(realpathSync(file));
  }

  public skip({ name, file, content }: Unit, reason: string, next?: string): false {
    this.skipped.push({ file, line: 1, reason, next, content });
    this.rendered.set(name, false);
    return false;
  }

  /** Adds the output of a tool as an environment, and returns its objects. `next` is the step after an error. */
  public add(unit: Unit, output: Output, tool: string, next: string): Written[] | false {
    if ('error' in output) return this.skip(unit, `${tool} fails: ${output.error}`, next);
    if (this.options.unwanted?.has(unit.name)) {
      return this.skip(unit, 'only one of the two versions can be rendered', 'review the change');
    }
    try {
      const written = [
        ...new Map(
          readObjects({ name: 'output', text: output.text }).objects.map((one) => [keyOf(one.object), one]),
        ).values(),
      ];
      this.environments.push({
        name: unit.name,
        objects: written.map(({ object }) => object),
        renderedFrom: unit.file,
      });
      this.rendered.set(unit.name, true);
      return written;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return this.skip(unit, `the output of ${tool} can't be read: ${error.message}`, next);
    }
  }
}
