/*
 * Finds the changes after which a workload has another key than the one of a `GeneratedSecret`, or the reverse.
 */

import { containersOf } from './volumes';
import { KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { readReferences } from '../../../core/manifests/references';
import { asMaps, at } from '../../../core/manifests/value';
import { INSTANCE_LABEL } from '../../../render/builtin/names';
import { isKeysJob } from '../../model/read/generated-secrets';
import { objectsOfKind } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { memoize } from '../diff/memoize';

/** A variable or a Secret, with the reason why the workload no longer gets the same key from it. */
export interface ReplacedKey {
  readonly name: string;
  readonly remedy: string;
}

const generatedSecrets = memoize(
  ({ previous, next }) =>
    new Set(
      [previous, next]
        .flatMap((objects) => objectsOfKind('batch/Job', objects))
        .filter(isKeysJob)
        .map((job) => `${objectNameOf(job).namespace} ${labelOf(job, INSTANCE_LABEL)}`),
    ),
);

const secretsOf = (workload: KubeObject) =>
  new Set(readReferences(workload.spec).flatMap(({ kind, name }) => (kind === 'Secret' ? name : [])));

/** Returns the source of each variable: the Secret and its key, or no key for a plain value. */
function sourcesOf(workload: KubeObject): Map<string, { name?: string; key?: string }> {
  return new Map(
    containersOf(workload)
      .flatMap(({ env }) => asMaps(env))
      .map((variable) => [variable.name, at(variable, 'valueFrom', 'secretKeyRef') ?? {}]),
  );
}

export function findReplacedKeys(before: KubeObject, after: KubeObject, diff: ManifestDiff): ReplacedKey[] {
  if (generatedSecrets(diff).size === 0) return [];
  const isGenerated = (name?: string) => generatedSecrets(diff).has(`${objectNameOf(after).namespace} ${name}`);
  const lost = (name: string, source: string) => ({
    name,
    remedy: `data that ${source} encrypted or signed can't be read: keep it, or copy the value to its new place and let this rule through`,
  });
  const [sources, secrets] = [sourcesOf(after), secretsOf(after)];
  const variables = [...sourcesOf(before)].flatMap(([variable, was]) => {
    const is = sources.get(variable) ?? {};
    if (was.name === is.name && was.key === is.key) return [];
    if (isGenerated(was.name)) return lost(variable, `the key ${was.key} of the Secret ${was.name}`);
    return isGenerated(is.name) ? lost(variable, `the former value of ${variable}`) : [];
  });
  const dropped = [...secretsOf(before)].filter((name) => isGenerated(name) && !secrets.has(name));
  return [...variables, ...dropped.map((name) => lost(name, `the Secret ${name}`))];
}
