/*
 * Checks the volume snapshots that custom resources take, and those from which they start.
 * Source: https://kubernetes.io/docs/concepts/storage/volume-snapshot-classes/
 */

import {
  findingsOrPassed,
  formatDistinctNames,
  objectReferences,
  PreflightCheck,
  PreflightFacts,
  PreflightFinding,
  unreadableFinding,
} from './finding';
import { ManifestRequirements } from './requirements';
import { classesAfterApply, driverOf } from './storage';
import { SUPPORTED_SYSTEMS } from '../../catalogue/systems';
import { SNAPSHOT_GROUP } from '../../core/manifests/kinds';
import { annotationOf, KubeObject, labelOf, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { INSTANCE_LABEL } from '../../render/builtin/names';
import { parseQuantity } from '../../render/builtin/quantity';
import { findDefaultStorageClass } from '../../support/model/read/storage';
import { SnapshotProblem, SnapshotSource, SnapshotUse } from '../../support/model/snapshots';
import { valueOrUndefined } from '../cluster/lists';

const DEFAULT_CLASS_ANNOTATION = 'snapshot.storage.kubernetes.io/is-default-class';

/** Returns the objects that take snapshots or start from them. */
export function snapshotUses({ inventory }: ManifestRequirements): (SnapshotUse & { object: KubeObject })[] {
  return SUPPORTED_SYSTEMS.flatMap(({ resources = {} }) => Object.entries(resources))
    .flatMap(([kind, { readSnapshotUse }]) =>
      readSnapshotUse
        ? inventory.ofKind(kind).map((object) => ({ object, ...readSnapshotUse(object, inventory) }))
        : [],
    )
    .filter(({ volumes, sources }) => volumes.length + sources.length > 0);
}

export const checkSnapshots: PreflightCheck = (requirements, facts) =>
  snapshotUses(requirements).flatMap(({ object, volumes, sources }) => {
    const neededSources = hasVolumes(object, facts) ? [] : sources;
    if (volumes.length + neededSources.length === 0) return [];
    const findings = facts.versionsByGroup.has(SNAPSHOT_GROUP)
      ? [
          ...volumes.map((volume) => classFinding(volume, requirements, facts)),
          ...neededSources.flatMap((source) => sourceFindings(source, namespaceOf(object), facts)),
        ]
      : [NO_SNAPSHOT_API];
    return findings.map((one) => (one.outcome === 'passed' ? one : { ...one, objects: objectReferences(object) }));
  });

/** The name of a PVC doesn't show that, because a restored cluster's name is often a part of its source's. */
function hasVolumes(object: KubeObject, facts: PreflightFacts): boolean {
  return (valueOrUndefined(facts.namespaces.get(namespaceOf(object))!.claims) ?? []).some(
    (claim) => claim.status?.phase === 'Bound' && labelOf(claim, INSTANCE_LABEL) === objectNameOf(object).name,
  );
}

const NO_SNAPSHOT_API: PreflightFinding = {
  outcome: 'failed',
  text: `the cluster has no CRDs of ${SNAPSHOT_GROUP}`,
  fix: 'install them with the snapshot controller, and then restart the operator, which looks for them only at its start',
};

function classFinding(
  { storageClass, snapshotClass }: SnapshotUse['volumes'][number],
  requirements: ManifestRequirements,
  facts: PreflightFacts,
): PreflightFinding {
  if ('failure' in facts.snapshotClasses) return unreadableFinding('the VolumeSnapshotClasses', facts.snapshotClasses);
  const storageClasses = classesAfterApply(requirements, valueOrUndefined(facts.storageClasses) ?? []);
  const storage =
    storageClass === undefined ? findDefaultStorageClass(storageClasses) : storageClasses.find(isNamed(storageClass));
  if (!storage) return { outcome: 'unknown', text: 'without the StorageClass, its VolumeSnapshotClass is not known' };
  const driver = driverOf(storage);
  const declared = requirements.inventory.ofKind(`${SNAPSHOT_GROUP}/VolumeSnapshotClass`);
  const classes = new Map([...facts.snapshotClasses.value, ...declared].map((one) => [objectNameOf(one).name, one]));
  const usable = [...classes.keys()].filter((name) => classes.get(name)!.driver === driver);
  // The snapshot controller refuses to choose between several defaults.
  const chosen = usable.filter((name) =>
    snapshotClass === undefined
      ? annotationOf(classes.get(name)!, DEFAULT_CLASS_ANNOTATION) === 'true'
      : name === snapshotClass,
  );
  if (chosen.length === 1) return { outcome: 'passed', text: `the VolumeSnapshotClass ${chosen[0]}` };
  const lack =
    snapshotClass === undefined ? 'no single default VolumeSnapshotClass' : `no VolumeSnapshotClass ${snapshotClass}`;
  return {
    outcome: 'failed',
    text: `the driver ${driver} of the StorageClass ${objectNameOf(storage).name} has ${lack}`,
    fix:
      usable.length > 0
        ? `write one of ${formatDistinctNames(usable)} as className of the snapshots`
        : 'create one, if that is a CSI driver that takes snapshots',
  };
}

function sourceFindings(source: SnapshotSource, namespace: string, facts: PreflightFacts): PreflightFinding[] {
  const { snapshots } = facts.namespaces.get(namespace)!;
  if ('failure' in snapshots) return [unreadableFinding(`the VolumeSnapshots of ${namespace}`, snapshots)];
  const subject = `the VolumeSnapshot ${source.name}`;
  const problems = findProblems(source, snapshots.value.find(isNamed(source.name)));
  return findingsOrPassed(
    problems.map((problem) => ({ ...problem, text: `${subject} ${problem.text}` })),
    subject,
  );
}

function findProblems(source: SnapshotSource, snapshot: KubeObject | undefined): SnapshotProblem[] {
  if (!snapshot) return [{ outcome: 'failed', text: 'does not exist in this namespace', fix: source.fixIfMissing }];
  const { readyToUse, restoreSize } = snapshot.status ?? {};
  if (!readyToUse) return [{ outcome: 'failed', text: 'is not ready', fix: 'wait for it, or choose another one' }];
  if ((parseQuantity(restoreSize) ?? 0) > (source.bytes ?? Infinity)) {
    return [{ outcome: 'failed', text: 'is larger than its new volume', fix: `give that at least ${restoreSize}` }];
  }
  return source.findProblems?.(snapshot, Date.now()) ?? [];
}

function isNamed(name: string): (object: KubeObject) => boolean {
  return (object) => objectNameOf(object).name === name;
}
