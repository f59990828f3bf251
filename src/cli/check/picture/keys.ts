/*
 * The values on which stored data depends: keys that encrypt it, and passwords that a server stores at its first start.
 */

import { containersOf } from './volumes';
import { isEncryptionKeyName } from '../../../catalogue/data-risks';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { asMaps, at } from '../../../core/manifests/value';
import { readDataEntries } from '../../../support/model/read/setting-sources';
import { Owner, ownerOf } from '../../repository/delivery/owner';
import { RANDOM_PLACEHOLDER } from '../../repository/helm';
import { hasApplicationOption } from '../delivery/annotations';
import { objectsOfKind } from '../diff/lookup';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { serversOf } from '../servers/servers';
import { workloadsReading } from '../workloads/workload';

/** Returns the names under which a workload may get a key of a Secret: that key, and its variables. */
function namesOfKey(key: string, secret: KubeObject, workload: KubeObject): string[] {
  const variables = containersOf(workload)
    .flatMap(({ env }) => asMaps(env))
    .filter((variable) => at(variable, 'valueFrom', 'secretKeyRef', 'name') === objectNameOf(secret).name)
    .filter((variable) => at(variable, 'valueFrom', 'secretKeyRef', 'key') === key);
  return variables.length > 0 ? variables.map(({ name }) => String(name)) : [key];
}

/** Returns a workload that reads a key of a Secret to encrypt or sign. Beside an access key, it is a login. */
export function findEncryptingReader(key: string, secret: KubeObject, diff: ManifestDiff): KubeObject | undefined {
  const isLogin = (name: string) =>
    /^secret[-_]?key$/i.test(name) && readDataEntries(secret).some((entry) => /^access[-_]?key/i.test(entry.name));
  return workloadsReading(diff, secret).find((workload) =>
    namesOfKey(key, secret, workload).some((name) => isEncryptionKeyName(name) && !isLogin(name)),
  );
}

/** Returns a server with a volume that reads a key of a Secret only at its first start. */
export function findStoringServer(key: string, secret: KubeObject, diff: ManifestDiff): KubeObject | undefined {
  return workloadsReading(diff, secret).find((workload) =>
    serversOf(workload, diff.next).some(
      ({ system, pool }) =>
        pool.storage.value !== 'pod' &&
        [
          ...namesOfKey(key, secret, workload),
          ...pool.settings.sources.filter(({ text }) => text.endsWith(`/${key}`)).map(({ name }) => name),
        ].some((name) => system.data.firstStartVariables?.test(name)),
    ),
  );
}

/**
 * Returns a change for each Secret that gets new random values, because another object of its Application changes.
 * Argo CD renders without a cluster, so a chart's `lookup` finds nothing: https://github.com/argoproj/argo-cd/issues/5202
 */
export function regeneratedSecrets({ changes, next }: ManifestDiff): Change[] {
  const syncing = new Set(
    changes
      .map(({ before, after }) => ownerOf(after ?? before)?.object)
      .flatMap((owner) => (owner ? objectNameOf(owner).name : [])),
  );
  return objectsOfKind('Secret', next).flatMap((secret) => {
    const owner = ownerOf(secret);
    if (
      owner?.controller !== 'Argo CD' ||
      !syncing.has(objectNameOf(owner.object).name) ||
      ignoresData(owner, secret)
    ) {
      return [];
    }
    const differences = readDataEntries(secret)
      .filter(({ field }) => at(secret, ...field) === RANDOM_PLACEHOLDER)
      .map(({ field }) => ({ path: field, was: RANDOM_PLACEHOLDER, is: RANDOM_PLACEHOLDER }));
    return differences.length > 0
      ? [{ name: objectNameOf(secret), kind: 'Secret', before: secret, after: secret, differences }]
      : [];
  });
}

function ignoresData(application: Owner, secret: KubeObject): boolean {
  return (
    hasApplicationOption(application, 'RespectIgnoreDifferences=true') &&
    asMaps(at(application.object, 'spec', 'ignoreDifferences')).some(
      ({ kind, name = objectNameOf(secret).name, jsonPointers, jqPathExpressions }) =>
        ['Secret', '*'].includes(kind) &&
        name === objectNameOf(secret).name &&
        /data/i.test(`${jsonPointers} ${jqPathExpressions}`),
    )
  );
}
