import { Inventory } from './inventory';
import { scalarText } from './selectors';
import { KubeObject } from '../../../core/manifests/kube-object';
import { memoize } from '../../../core/manifests/lookups';
import { at, Fields, isMap, asMap, asMaps } from '../../../core/manifests/value';
import { SourcedValue, UncertainCondition } from '../system';
import { decidingField } from '../words';

/** A text that may contain settings: a file, a script or a command line. */
interface SettingsText {
  readonly source: KubeObject;
  readonly path: string;
  readonly text: string;
  /** The default is `file`. */
  readonly origin?: Origin;
}

/** The server's own command line, a configuration file, or a script or the command of another container. */
type Origin = 'command' | 'file' | 'script';

interface Variable extends SettingsText {
  readonly name: string;
}

/** Names of ConfigMaps that don't configure the server. */
const UNRELATED_CONFIG_MAPS = /kube-root-ca|jmx|metrics|exporter|log4j/;

/**
 * The settings of a server, wherever they are written. Variables come first, then the command line, configuration
 * files, and scripts. Names match in any case and with any of `.`, `_` and `-`; a variable may have a prefix, so
 * `min.insync.replicas` finds `KAFKA_MIN_INSYNC_REPLICAS`.
 */
export class Settings {
  /** Reads the settings of a container. Files of the whole pod count, because init containers often copy them. */
  public static ofContainer(source: KubeObject, pod: Fields, container: Fields, inventory: Inventory): Settings {
    const missing: string[] = [];
    const readObjectEntries = (kind: string, name: unknown, optional: unknown): Variable[] => {
      const object = inventory.findByName(kind, name, source);
      const mayConfigure =
        kind === 'ConfigMap'
          ? !UNRELATED_CONFIG_MAPS.test(scalarText(name) ?? '')
          : /conf/.test(scalarText(name) ?? '');
      if (!object && typeof name === 'string' && optional !== true && mayConfigure) missing.push(`${kind} ${name}`);
      return object ? readConfigEntries(object) : [];
    };
    const referencedEntries = (holder: unknown, configMap: string, secret: string) =>
      [
        ['ConfigMap', configMap],
        ['Secret', secret],
      ].flatMap(([kind, key]) => {
        const reference = asMap(at(holder, key));
        return readObjectEntries(kind, reference.name ?? reference.secretName, reference.optional);
      });
    const containers = [container, ...asMaps(pod.initContainers)];
    const variables = containers.flatMap((one) => [
      ...asMaps(one.env)
        .reverse()
        .flatMap(({ name, value, valueFrom }): Variable[] => {
          if (valueFrom === undefined) {
            return [
              { source, name: scalarText(name) ?? '', path: `env ${scalarText(name)}`, text: scalarText(value) ?? '' },
            ];
          }
          const key = at(valueFrom, 'configMapKeyRef', 'key');
          return referencedEntries(valueFrom, 'configMapKeyRef', '')
            .filter((entry) => entry.name === key)
            .map((entry) => ({ ...entry, name: scalarText(name) ?? '' }));
        }),
      ...asMaps(one.envFrom).flatMap((from) => referencedEntries(from, 'configMapRef', 'secretRef')),
    ]);
    const files = asMaps(pod.volumes)
      .flatMap((volume) => [volume, ...asMaps(at(volume, 'projected', 'sources'))])
      .flatMap((volume) => referencedEntries(volume, 'configMap', 'secret'));
    const isScript = ({ name, text }: Variable) => name.endsWith('.sh') || text.startsWith('#!');
    const [command, ...inits] = containers.map((one) => ({
      source,
      path: 'command',
      text: withoutComments(containerCommandLine(one)),
    }));
    const embedded = variables.filter(({ text }) => /[\s=]/.test(text));
    const scripts = [...inits, ...files.filter(isScript)].map((text): SettingsText => ({ ...text, origin: 'script' }));
    const texts: SettingsText[] = [
      { ...command, origin: 'command' },
      ...embedded,
      ...files.filter((file) => !isScript(file)),
      ...scripts,
    ];
    return new Settings(variables, texts, [...new Set(missing)]);
  }

  /** Reads a field of a custom resource: a map, which may be nested, a list of lines, or the text of a file. */
  public static ofField(source: KubeObject, path: string, value: unknown): Settings {
    if (!isMap(value)) {
      return new Settings([], [{ source, path, text: withoutComments([value].flat().map(scalarText).join('\n')) }], []);
    }
    const flatten = (map: Fields, prefix: string): Variable[] =>
      Object.entries(map).flatMap(([key, inner]) =>
        isMap(inner)
          ? flatten(inner, `${prefix}${key}.`)
          : [
              {
                source,
                name: prefix + key,
                path: `${path}.${prefix}${key}`,
                text: [inner].flat().map(scalarText).join(','),
              },
            ],
      );
    return new Settings(flatten(value, ''), [], []);
  }

  /** Merges settings. If several define the same name, the first one wins. */
  public static merge(sources: readonly Settings[]): Settings {
    const missing = new Set(sources.flatMap((one) => one.missingSources));
    return new Settings(
      sources.flatMap((one) => one.variables),
      sources.flatMap((one) => one.texts),
      [...missing],
    );
  }

  private constructor(
    private readonly variables: readonly Variable[],
    private readonly texts: readonly SettingsText[],
    /** The ConfigMaps and Secrets with configuration that the pod uses and the input lacks: `ConfigMap db`. */
    public readonly missingSources: readonly string[],
  ) {}

  /** Returns the first of the variables that is set. */
  public findVariable(...names: string[]): SourcedValue<string> | undefined {
    const found = names.flatMap((name) =>
      this.variables.filter((variable) => patternsForSetting(name).variable.test(variable.name)),
    )[0];
    return found && { value: found.text, field: decidingField(found.source, found.path, found.text) };
  }

  /** Returns the variable with exactly this name. */
  public findExactVariable(name: string): SourcedValue<string> | undefined {
    const found = this.variables.find((variable) => variable.name === name);
    return found && { value: found.text, field: decidingField(found.source, found.path, found.text) };
  }

  /** Returns the first group of the last match in each text. */
  public lastMatches(pattern: RegExp): (SourcedValue<string> & { readonly origin: Origin })[] {
    const global = new RegExp(pattern, `${pattern.flags}g`);
    return this.texts.flatMap(({ source, path, text, origin = 'file' }) =>
      [...text.matchAll(global)]
        .slice(-1)
        .map(([all, value]) => ({ value, origin, field: decidingField(source, path, all.trim()) })),
    );
  }

  /** Returns the first of the settings that is set. Values that a script computes are skipped. */
  public get(...names: string[]): SourcedValue<string> | undefined {
    return this.findVariable(...names) ?? names.flatMap((name) => this.valuesInTexts(name).slice(0, 1))[0];
  }

  /** Returns the values of a setting in all texts. The last one in a text decides. */
  public valuesInTexts(name: string): SourcedValue<string>[] {
    return this.texts.flatMap(({ source, path, text }) =>
      [...text.matchAll(patternsForSetting(name).text)]
        .map(([, assigned, spaced, ...forms]) => ({
          key: assigned ?? spaced,
          value: (forms.find((form) => form !== undefined) ?? '').trim(),
        }))
        .filter(({ value }) => !value.includes('$'))
        .slice(-1)
        .map(({ key, value }) => ({ value, field: decidingField(source, `${path} ${key}`, value) })),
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
    for (const { source, path, text } of [
      ...this.variables.map((one) => ({ ...one, text: one.name })),
      ...this.texts,
    ]) {
      const found = pattern.exec(text);
      if (found) return { value: found[1] ?? found[0], field: decidingField(source, path, found[0].trim()) };
    }
    return undefined;
  }

  /** Returns all words that may be the first label of a host name. */
  public possibleHosts(): Set<string> {
    return new Set([...this.variables, ...this.texts].flatMap(({ text }) => text.match(/[a-z0-9][a-z0-9-]*/g) ?? []));
  }
}

export function containerCommandLine({ command, args }: Fields): string {
  return [command, args]
    .flat()
    .flatMap((word) => (word === '' ? '""' : (scalarText(word) ?? [])))
    .join(' ');
}

function withoutComments(text: string): string {
  return text.replace(/^[ \t]*#(?!!).*$/gm, '');
}

/** The entries of a ConfigMap or Secret. Of a Secret only configuration files are read. */
const readConfigEntries = memoize((source: KubeObject): Variable[] => {
  const isSecret = source.kind === 'Secret';
  const decoded = (text: string) => (isSecret ? Buffer.from(text, 'base64').toString() : text);
  return [
    ...Object.entries(asMap(source.stringData)).map(([name, text]) => [name, scalarText(text) ?? '']),
    ...Object.entries(asMap(source.data)).map(([name, text]) => [name, decoded(scalarText(text) ?? '')]),
  ]
    .filter(([name]) => !isSecret || /\.(conf|cnf|properties|ya?ml|json|hcl|xml|ini)$/.test(name))
    .map(([name, text]) => ({ source, name, path: name, text: withoutComments(text) }));
});

const PATTERN_CACHE = new Map<string, { variable: RegExp; text: RegExp }>();

function patternsForSetting(name: string): { variable: RegExp; text: RegExp } {
  const cached = PATTERN_CACHE.get(name);
  if (cached) return cached;
  const key = name.replace(/[._-]/g, '[._-]');
  const value = '(?:"([^"\\n]*)"|\'([^\'\\n]*)\'|\\[([^\\]\\n]*)\\]|([^\\s"\';]+))';
  // `key=value` and `key: value` may be anywhere; `key value` only at the start of a line or as an option
  const assigned = `(?<![\\w.$-]|\\$\\{)(?:--|-[DE]|[A-Z_]{1,40}_)?(${key})["']?[ \\t]*[=:]`;
  const patterns = {
    variable: new RegExp(`(?:^|_)${key}$`, 'i'),
    text: new RegExp(`(?:${assigned}|(?:^[ \\t]*|--)(${key})[ \\t])[ \\t]*${value}`, 'gim'),
  };
  PATTERN_CACHE.set(name, patterns);
  return patterns;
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
