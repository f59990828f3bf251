import { RESOURCES } from '../../../catalogue/systems';
import { FieldPath } from '../../../core/changes/known-kind';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { at, asMaps, scalarText } from '../../../core/manifests/value';
import { readFieldSources, SettingSource } from '../../../support/model/read/setting-sources';

/** A field of a custom resource with settings. It may be absent. */
export interface SettingsField {
  readonly engine: string;
  readonly type: 'config' | 'process' | 'single';
  readonly path: FieldPath;
  readonly sources: readonly SettingSource[];
}

export function readSettingsFields(resource: KubeObject): SettingsField[] {
  const fields = RESOURCES.get(groupKindOf(resource))?.settings;
  if (!fields) return [];
  const { engine, ...paths } = fields;
  return (['config', 'process', 'single'] as const).flatMap((type) =>
    (paths[type]?.match(/\S+/g) ?? [])
      .flatMap((pattern) => findFields(resource.spec, ['spec'], pattern.split('.')))
      .map(({ path, value }) => {
        const [parent, name] = [path.slice(0, -1), path[path.length - 1]];
        const sources =
          type === 'single'
            ? readFieldSources(resource, parent.join('.'), parent, value === undefined ? {} : { [name]: value })
            : readFieldSources(resource, path.join('.'), path, value);
        return { engine, type, path, sources };
      }),
  );
}

/** Returns the fields that match the steps. An item of a list is named as in the differences of `check`. */
function findFields(value: unknown, path: FieldPath, steps: readonly string[]): { path: FieldPath; value: unknown }[] {
  if (steps.length === 0) return [{ path, value }];
  const [step, ...rest] = steps;
  if (step !== '*') return findFields(at(value, step), [...path, step], rest);
  return asMaps(value).flatMap((item, i) => {
    const name = scalarText(item.name ?? at(item, 'metadata', 'name')) ?? i;
    return findFields(item, [...path, `[${name}]`], rest);
  });
}
