import { Host } from '../../../src/cli/cluster/host';
import { KubectlCall, FORBIDDEN, KubectlResult } from '../../../src/cli/cluster/kubectl';
import { CommandResult, errorResult } from '../../../src/cli/command/result';
import { isClusterScoped } from '../../../src/core/manifests/kinds';
import { groupKindOf, KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';

export const NOW = Date.parse('2027-03-10T12:00:00Z');

/** Returns the time that was so many hours before `NOW`. */
export function hoursAgo(hours: number): string {
  return new Date(NOW - hours * 3_600_000).toISOString();
}

type Type = Pick<KubeObject, 'apiVersion' | 'kind'>;

function pluralOf(kind: string): string {
  return `${kind.toLowerCase().replace(/s$/, 'se').replace(/y$/, 'ie')}s`;
}

/** A kubectl that answers from a list of objects. It starts no process, and reads no kubeconfig. */
export class FakeCluster implements Host {
  public readonly calls: KubectlCall[] = [];
  public version = 'v1.34.4';
  /** The kinds that it serves beside those of its objects. */
  public served: Type[] = [];
  /** The reasons why calls fail, by a pattern for their arguments. */
  public failures: [RegExp, string][] = [];
  /** The logs, by the beginning of a pod's name. */
  public logs: Record<string, string> = {};
  public progress = '';
  private time = NOW;

  public constructor(public objects: KubeObject[]) {}

  public exec: (pod: string, args: string[]) => KubectlResult<string> = () => ({ failure: FORBIDDEN });
  public may: (access: Fields) => boolean = () => true;
  public afterPause: () => void = () => {};

  public readonly kubectl = async (call: KubectlCall): Promise<KubectlResult<string>> => {
    this.calls.push(call);
    const failure = this.failures.find(([pattern]) => pattern.test(call.args.join(' ')))?.[1];
    if (failure !== undefined) return { failure };
    const [verb, first, ...rest] = call.args.filter((word) => !word.startsWith('--'));
    const namespace = call.args.find((word) => word.startsWith('--namespace='))?.split('=')[1];
    switch (verb) {
      case 'config':
        return { value: 'test\nshop\nhttps://cluster.example.com' };
      case 'logs':
        return { value: Object.entries(this.logs).find(([pod]) => first.startsWith(pod))?.[1] ?? '' };
      case 'exec':
        return this.exec(first, rest.slice(rest.indexOf('status') + 1));
      case 'create':
        return {
          value: JSON.parse(call.input!)
            .items.map(({ spec }: Fields) => `${this.may(spec.resourceAttributes)}\n`)
            .join(''),
        };
      default:
        if (first !== 'secrets') return this.get(first.split('?')[0]);
        return {
          value: this.listed('secrets', namespace)
            .map(
              ({ metadata, age = '5m' }) =>
                `${namespace ? '' : `${metadata.namespace}   `}${metadata.name}   Opaque   1   ${age}\n`,
            )
            .join(''),
        };
    }
  };

  public now = () => this.time;
  public showProgress = (text: string) => void (this.progress += text);
  public sleep = async (milliseconds: number) => {
    this.time += milliseconds;
    this.afterPause();
  };

  /** Runs a command as the command line does. */
  public run(
    command: (words: string[], host: Host) => Promise<CommandResult>,
    ...words: string[]
  ): Promise<CommandResult> {
    return command(words, this).catch(errorResult);
  }

  /** Returns the first object of a kind whose name begins like this. */
  public find(kind: string, name: string): Fields {
    return this.objects.find((object) => object.kind === kind && object.metadata.name.startsWith(name))!;
  }

  public remove(kind: string, name: string = ''): void {
    this.objects = this.objects.filter((object) => object.kind !== kind || !object.metadata.name.startsWith(name));
  }

  private listed(plural: string, namespace?: string, apiVersion?: string): KubeObject[] {
    return this.objects.filter(
      (object) =>
        pluralOf(object.kind) === plural &&
        object.apiVersion === (apiVersion ?? object.apiVersion) &&
        object.metadata.namespace === (namespace ?? object.metadata.namespace),
    );
  }

  private get(path: string): KubectlResult<string> {
    const json = (value: unknown) => ({ value: JSON.stringify(value) });
    const types = [...this.objects, ...this.served];
    if (path === '/version') return json({ gitVersion: this.version });
    if (path === '/apis') {
      const versions = [...new Set(types.map(({ apiVersion }) => apiVersion))].filter((one) => one.includes('/'));
      return json({
        groups: versions.map((groupVersion) => ({ name: groupVersion.split('/')[0], versions: [{ groupVersion }] })),
      });
    }
    const [, apiVersion, namespace, plural, name] =
      /^\/(?:api|apis(?=\/[^/]+\/))\/((?:[^/]+\/)??v\d\w*)(?:\/namespaces\/([^/]+)(?=\/))?(?:\/([^/]+))?(?:\/([^/]+))?$/.exec(
        path,
      )!;
    if (plural === undefined) {
      const kinds = types.filter((type) => type.apiVersion === apiVersion);
      return json({
        resources: kinds.map((type) => ({
          name: pluralOf(type.kind),
          kind: type.kind,
          namespaced: !isClusterScoped(groupKindOf(type)),
        })),
      });
    }
    const items = this.listed(plural, namespace, apiVersion);
    if (name === undefined) return json({ items });
    const found = items.find(({ metadata }) => metadata.name === name);
    return found ? json(found) : { failure: `Error from server (NotFound): ${plural} "${name}" not found` };
  }
}
