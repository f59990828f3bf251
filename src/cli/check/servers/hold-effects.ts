/*
 * The changes that `holdRestarts` can't defer.
 */

import { ServerEffect } from './effects';
import { CONSTRUCTS } from '../../../catalogue/systems';
import { HeldServer, HoldConflict } from '../../../core/changes/held-server';
import { Effect, RELEASE_HOLD_REMEDY } from '../../../core/changes/known-kind';
import { stringifyJson } from '../../../core/manifests/json-text';
import { KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { asMaps, at, Fields } from '../../../core/manifests/value';
import { NAME_LABEL } from '../../../render/builtin/names';
import { findCounterpart } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { memoize } from '../diff/memoize';
import { mountedConfigMapsReader } from '../systems/mounted-config-maps';
import { readSoftwareVersions } from '../systems/versions';
import { isHeld } from '../workloads/rollout';
import { findPodTemplate, ordinalsOf } from '../workloads/workload';

/** The volumes with the certificates and passwords of a server. */
const CREDENTIAL_VOLUMES = /(^|-)(tls|password|admin)(-|$)/;

/** Returns an effect for each change of a held StatefulSet that needs its restart at once. */
export function holdEffects({ previous, next, workloads }: ManifestDiff): ServerEffect[] {
  return workloads.filter(isHeld).flatMap((after) => {
    const before = findCounterpart(after, previous);
    if (!before) return [];
    const [running, declared] = [readServer(before, previous), readServer(after, next)];
    const system = labelOf(after, NAME_LABEL) ?? '';
    const conflicts = [
      ...valueConflicts(before, after),
      ...credentialConflicts(running, declared),
      ...removedFileConflicts(before, running, declared),
      ...(CONSTRUCTS.get(system)?.findHoldConflicts?.(running, declared) ?? []),
    ];
    return conflicts.map(({ harm, ...difference }) => ({
      ...difference,
      object: after,
      effect: Effect.HELD,
      remedy: `${harm}: ${RELEASE_HOLD_REMEDY}`,
    }));
  });
}

/** The values that must stay the same under a hold. */
const FIXED_VALUES: readonly (Pick<HoldConflict, 'path' | 'harm'> & { read(object: KubeObject): unknown })[] = [
  {
    path: ['version'],
    read: (object) => readSoftwareVersions(object)?.version,
    harm: 'the Jobs would get the new version at once, and each member at its next eviction',
  },
  {
    path: ['stateVersion'],
    read: (object) => readSoftwareVersions(object)?.stateVersion,
    harm: 'it would be raised at once, although held members may run former binaries',
  },
  {
    path: ['members'],
    read: (object) => ordinalsOf(object).count,
    harm: 'pods would be added or removed at once, while the others keep settings for the former number',
  },
  {
    path: ['authentication', 'ports'],
    read: describeServedPorts,
    harm: 'the Services and clients would change at once, while the running servers keep their listeners',
  },
];

function valueConflicts(before: KubeObject, after: KubeObject): HoldConflict[] {
  return FIXED_VALUES.map(({ read, ...value }) => ({ ...value, was: read(before), is: read(after) })).filter(
    ({ was, is }) => was !== is,
  );
}

/** Returns the ports of the server's container. That for metrics can wait. */
function describeServedPorts(object: KubeObject): string {
  return asMaps(serverContainer(object)?.ports)
    .filter(({ name }) => name !== 'metrics')
    .map(({ name, containerPort }) => `${name}:${containerPort}`)
    .sort()
    .join(', ');
}

function credentialConflicts(before: HeldServer, after: HeldServer): HoldConflict[] {
  return Object.entries(after.secrets)
    .filter(([volume, secret]) => CREDENTIAL_VOLUMES.test(volume) && before.secrets[volume] !== secret)
    .map(([volume, secret]) => ({
      path: ['authentication', volume],
      was: before.secrets[volume],
      is: secret,
      harm: "the running pods don't mount this Secret",
    }));
}

/** Reports the removed files that the former template names, such as the configuration of a Java agent. */
function removedFileConflicts(previous: KubeObject, before: HeldServer, after: HeldServer): HoldConflict[] {
  const template = stringifyJson(findPodTemplate(previous));
  return Object.keys(before.files)
    .filter((file) => !Object.hasOwn(after.files, file) && template.includes(`/${file}`))
    .map((file) => ({ path: ['files', file], was: 'present', harm: 'the running pods need it to start again' }));
}

function serverContainer(object: KubeObject): Fields | undefined {
  return asMaps(at(findPodTemplate(object), 'spec', 'containers'))[0];
}

const configMapsReaderOf = memoize((objects: KubeObject[]) => mountedConfigMapsReader(objects));

function readServer(object: KubeObject, objects: KubeObject[]): HeldServer {
  const container = serverContainer(object);
  const mounted = asMaps(container?.volumeMounts).map(({ name }) => name);
  const secrets = asMaps(at(findPodTemplate(object), 'spec', 'volumes'))
    .filter(({ name, secret }) => secret && mounted.includes(name))
    .map(({ name, secret }) => [name, secret.secretName]);
  return {
    command: [container?.command ?? []].flat().map(String),
    files: Object.assign({}, ...configMapsReaderOf(objects)([object]).map(({ files }) => files)),
    secrets: Object.fromEntries(secrets),
    memoryLimit: at(container, 'resources', 'limits', 'memory'),
  };
}
