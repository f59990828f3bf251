import { Inventory } from './inventory';
import { readContainerSources, readFieldSources, SettingSource } from './setting-sources';
import { KubeObject } from '../../../core/manifests/kube-object';
import { matchAt } from '../../../core/manifests/lookups';
import { Fields } from '../../../core/manifests/value';
import { SourcedValue, UncertainCondition } from '../system';
import { decidingField } from '../words';

/** The server's own command line, a configuration file, or a script or the command of another container. */
type Origin = 'command' | 'file' | 'script';

/**
 * The settings of a server, wherever they are written. Variables come first, then the command line, configuration
 * files, and scripts. Names match in any case and with any of `.`, `_` and `-`; a variable may have a prefix, so
 * `min.insync.replicas` finds `KAFKA_MIN_INSYNC_REPLICAS`. setting-list.ts lists all settings of the same sources.
 */
export class Settings {
  /** Reads the settings of a container. Files of the whole pod count, because init containers often copy them. */
  public static ofContainer(workload: KubeObject, pod: Fields, container: Fields, inventory: Inventory): Settings {
    const { sources, missing } = readContainerSources(workload, pod, container, inventory);
    const shown = sources.filter(({ isOpaque }) => !isOpaque);
    const ofKind = (kind: SettingSource['kind']) => shown.filter((source) => source.kind === kind);
    const embedded = ofKind('variable').filter(({ text }) => /[\s=]/.test(text));
    return new Settings(sources, [...ofKind('command'), ...embedded, ...ofKind('file'), ...ofKind('script')], missing);
  }

  /** Reads a field of a custom resource: a map, which may be nested, a list of lines, or the text of a file. */
  public static ofField(resource: KubeObject, path: string, value: unknown): Settings {
    const sources = readFieldSources(resource, path, path.split('.'), value);
    const files = sources.filter(({ kind }) => kind === 'file');
    return new Settings(sources, files, []);
  }

  /** Merges settings. If several define the same name, the first one wins. */
  public static merge(all: readonly Settings[]): Settings {
    const missing = new Set(all.flatMap((one) => one.missingSources));
    return new Settings(
      all.flatMap((one) => one.sources),
      all.flatMap((one) => one.texts),
      [...missing],
    );
  }

  private readonly variables: readonly SettingSource[];

  private constructor(
    public readonly sources: readonly SettingSource[],
    /** The sources that may contain several settings, in the order in which they are searched. */
    private readonly texts: readonly SettingSource[],
    /** The ConfigMaps and Secrets with configuration that the pod uses and the input lacks: `ConfigMap db`. */
    public readonly missingSources: readonly string[],
  ) {
    this.variables = sources.filter(({ kind, isOpaque }) => kind === 'variable' && !isOpaque);
  }

  /** Returns the first of the variables that is set. */
  public findVariable(...names: string[]): SourcedValue<string> | undefined {
    const found = names.flatMap((name) =>
      this.variables.filter((variable) => patternsForSetting(name).variable.test(variable.name)),
    )[0];
    return found && { value: found.text, field: decidingField(found.object, found.label, found.text) };
  }

  /** Returns the variable with exactly this name. */
  public findExactVariable(name: string): SourcedValue<string> | undefined {
    const found = this.variables.find((variable) => variable.name === name);
    return found && { value: found.text, field: decidingField(found.object, found.label, found.text) };
  }

  /** Returns the first group of the last match in each text. */
  public lastMatches(pattern: RegExp): (SourcedValue<string> & { readonly origin: Origin })[] {
    const global = new RegExp(pattern, `${pattern.flags}g`);
    return this.texts.flatMap(({ object, label, text, kind }) =>
      [...text.matchAll(global)].slice(-1).map(([all, value]) => ({
        value,
        origin: kind === 'variable' ? 'file' : kind,
        field: decidingField(object, label, all.trim()),
      })),
    );
  }

  /** Returns the first of the settings that is set. Values that a script computes are skipped. */
  public get(...names: string[]): SourcedValue<string> | undefined {
    return this.findVariable(...names) ?? names.flatMap((name) => this.valuesInTexts(name).slice(0, 1))[0];
  }

  /** Returns the values of a setting in all texts. The last one in a text decides. */
  public valuesInTexts(name: string): SourcedValue<string>[] {
    return this.texts.flatMap(({ object, label, text }) =>
      findAssignments(text, name)
        .filter(({ value }) => !value.includes('$'))
        .slice(-1)
        .map(({ key, value }) => ({ value, field: decidingField(object, `${label} ${key}`, value) })),
    );
  }

  /** Returns the first of the settings that is set, if its value is a whole number. */
  public findNumber(...names: string[]): SourcedValue<number> | undefined {
    const found = this.get(...names);
    return found && /^\d+$/.test(found.value) ? { value: Number(found.value), field: found.field } : undefined;
  }

  /** Returns the setting if it is switched on. */
  public findEnabled(...names: string[]): SourcedValue<string> | undefined {
    const found = this.get(...names);
    return found && /^(true|yes|on|1)$/i.test(found.value) ? found : undefined;
  }

  /**
   * Returns the first match in the names of variables or in the texts. The value is the first group, or the whole
   * match.
   */
  public findMatch(pattern: RegExp): SourcedValue<string> | undefined {
    for (const { object, label, text } of [
      ...this.variables.map((one) => ({ ...one, text: one.name })),
      ...this.texts,
    ]) {
      const found = pattern.exec(text);
      if (found) return { value: found[1] ?? found[0], field: decidingField(object, label, found[0].trim()) };
    }
    return undefined;
  }

  /** Returns all words that may be the first label of a host name. */
  public possibleHosts(): Set<string> {
    return new Set([...this.variables, ...this.texts].flatMap(({ text }) => text.match(/[a-z0-9][a-z0-9-]*/g) ?? []));
  }
}

const PATTERN_CACHE = new Map<string, { variable: RegExp; key: RegExp }>();

function patternsForSetting(name: string): { variable: RegExp; key: RegExp } {
  const cached = PATTERN_CACHE.get(name);
  if (cached) return cached;
  const key = name.replace(/[._-]/g, '[._-]');
  const patterns = { variable: new RegExp(`(?:^|_)${key}$`, 'i'), key: new RegExp(key, 'gi') };
  PATTERN_CACHE.set(name, patterns);
  return patterns;
}

const VALUE = String.raw`[ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|\[([^\]\n]*)\]|([^\s"';]+))`;

/**
 * What precedes and follows the key of a setting. `key=value` and `key: value` may be anywhere; `key value` only at the
 * start of a line or as an option. They are not in the pattern of each setting, which would be slow to compile and run.
 */
const ASSIGNMENT_FORMS = [
  {
    before: /(?<=(?<![\w.$-]|\$\{)(?:--|-[DE]|[A-Z_]{1,40}_)?)/iy,
    after: RegExp(String.raw`["']?[ \t]*[=:]${VALUE}`, 'y'),
  },
  { before: /(?<=^[ \t]*|--)/my, after: RegExp(String.raw`[ \t]${VALUE}`, 'y') },
];

/** Returns the assignments to a setting in a text, with its key as it is written there. */
function findAssignments(text: string, name: string): { key: string; value: string }[] {
  let end = 0;
  return [...text.matchAll(patternsForSetting(name).key)].flatMap(({ 0: key, index }) => {
    const [assigned] = ASSIGNMENT_FORMS.flatMap(({ before, after }) => {
      const rest = index >= end && matchAt(before, text, index) && matchAt(after, text, index + key.length);
      return rest ? [rest] : [];
    });
    if (!assigned) return [];
    end = assigned.index + assigned[0].length;
    return { key, value: assigned.slice(1).join('').trim() };
  });
}

/**
 * Returns the explanation and the change for a setting that may be in ConfigMaps or Secrets that the input lacks, or
 * undefined if it lacks none.
 */
export function explainMissingConfig(
  setting: string,
  { missingSources }: Settings,
): Pick<UncertainCondition, 'missingInformation' | 'change'> | undefined {
  return missingSources.length === 0
    ? undefined
    : {
        missingInformation: `${setting} may be set in ${missingSources.join(' or ')}, which the input lacks`,
        change: `add ${missingSources.join(' and ')} to the input`,
      };
}
