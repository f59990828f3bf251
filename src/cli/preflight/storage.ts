/*
 * Checks the StorageClasses of all claims.
 * Source: https://kubernetes.io/docs/concepts/storage/storage-classes/
 */

import type { PreflightFacts } from './collect';
import {
  objectReferences,
  PreflightCheck,
  PreflightFinding,
  formatDistinctNames,
  findingsOrPassed,
  unreadableFinding,
} from './finding';
import { ManifestRequirements } from './requirements';
import { chooseFix } from './volumes';
import { annotationOf, KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { permittedLabelValues } from '../../core/manifests/node-selection';
import { Fields, asMap } from '../../core/manifests/value';
import { valueOrUndefined } from '../cluster/lists';
import { isZoneKey } from '../model/judge/scheduling-rules';

/** The drivers to which Kubernetes passes the claims of its former built-in provisioners. */
const CSI_MIGRATION_DRIVERS: Readonly<Record<string, string>> = {
  'kubernetes.io/aws-ebs': 'ebs.csi.aws.com',
  'kubernetes.io/azure-disk': 'disk.csi.azure.com',
  'kubernetes.io/azure-file': 'file.csi.azure.com',
  'kubernetes.io/gce-pd': 'pd.csi.storage.gke.io',
};

interface Claim {
  readonly source: KubeObject;
  readonly spec: Fields;
  /** Whether its pods may only run in certain zones. */
  readonly isZoned: boolean;
}

export function findDefaultStorageClass(classes: readonly KubeObject[]): KubeObject | undefined {
  return classes.find((one) => annotationOf(one, 'storageclass.kubernetes.io/is-default-class') === 'true');
}

/** Returns the PVCs that need a StorageClass. One that names its volume, or the class '', is not provisioned. */
function claimsToProvision({ podSets, inventory }: ManifestRequirements): Claim[] {
  const podClaims = podSets.flatMap(({ source, spec: pod, claims }) =>
    claims.map((spec) => ({ source, spec, isZoned: permittedLabelValues(pod, isZoneKey) !== undefined })),
  );
  const standaloneClaims = inventory
    .ofKind('PersistentVolumeClaim')
    .map((source) => ({ source, spec: asMap(source.spec), isZoned: false }));
  return [...podClaims, ...standaloneClaims].filter(
    ({ spec }) => spec.storageClassName !== '' && spec.volumeName === undefined,
  );
}

export const checkStorage: PreflightCheck = (requirements, facts) => {
  const claims = claimsToProvision(requirements);
  if (claims.length === 0) return [];
  if ('failure' in facts.storageClasses) return [unreadableFinding('the StorageClasses', facts.storageClasses)];
  const classes = [...requirements.inventory.ofKind('storage.k8s.io/StorageClass'), ...facts.storageClasses.value];
  const names = classes.map((one) => objectNameOf(one).name);
  const defaultClass = findDefaultStorageClass(classes);
  const byClass = groupByKeys(claims, ({ spec }) => [
    String(spec.storageClassName ?? (defaultClass ? objectNameOf(defaultClass).name : '')),
  ]);
  const findings = [...byClass].flatMap(([name, classClaims]): PreflightFinding[] => {
    const objects = objectReferences(...classClaims.map(({ source }) => source));
    const storageClass = classes[names.indexOf(name)];
    if (storageClass) {
      return classFindings(storageClass, classClaims, facts).map((finding) => ({ ...finding, objects }));
    }
    const text = name === '' ? 'no StorageClass is the default' : `the StorageClass ${name} does not exist`;
    const firstInstall =
      names.length === 0
        ? 'install a storage driver with a StorageClass'
        : `write one of ${formatDistinctNames(names)} as storageClass of the platform or of DataStorage.persistent()`;
    const withData =
      name === ''
        ? 'make the class of the existing PVCs the default'
        : "create it, or write the class of the existing PVCs, which can't change";
    const fix = chooseFix(
      classClaims.map(({ source }) => source),
      facts,
      { withData, firstInstall },
    );
    return [{ outcome: 'failed', text, objects, fix }];
  });
  return findingsOrPassed(findings, formatDistinctNames(byClass.keys()));
};

function classFindings(storageClass: KubeObject, claims: readonly Claim[], facts: PreflightFacts): PreflightFinding[] {
  const { name } = objectNameOf(storageClass);
  const sources = claims.map(({ source }) => source);
  const findings: PreflightFinding[] = [];
  const provisioner = String(storageClass.provisioner);
  const driver = Object.hasOwn(CSI_MIGRATION_DRIVERS, provisioner) ? CSI_MIGRATION_DRIVERS[provisioner] : provisioner;
  // other provisioners, such as local-path, register no driver
  if (/\bcsi\b/.test(driver) && valueOrUndefined(facts.csiDrivers)?.every((one) => objectNameOf(one).name !== driver)) {
    const text = `the StorageClass ${name} needs the driver ${driver}, for which there is no CSIDriver`;
    findings.push({
      outcome: 'warning',
      text,
      fix: chooseFix(sources, facts, {
        withData: 'install the driver',
        firstInstall: 'install the driver, or write another storageClass',
      }),
    });
  }
  if (storageClass.volumeBindingMode !== 'WaitForFirstConsumer' && claims.some(({ isZoned }) => isZoned)) {
    const text = `the StorageClass ${name} creates volumes before their pods are scheduled, possibly in another zone`;
    findings.push({
      outcome: 'warning',
      text,
      fix: chooseFix(sources, facts, {
        withData:
          'create the class again under its name, with volumeBindingMode: WaitForFirstConsumer; existing volumes stay',
        firstInstall: 'write a storageClass with volumeBindingMode: WaitForFirstConsumer',
      }),
    });
  }
  return findings;
}
