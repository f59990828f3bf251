/*
 * Checks the StorageClasses of all claims.
 * Source: https://kubernetes.io/docs/concepts/storage/storage-classes/
 */

import { autoModeShare } from './autoscaling';
import {
  ClusterFacts,
  findingsOrPassed,
  formatDistinctNames,
  objectReferences,
  PreflightCheck,
  PreflightFacts,
  PreflightFinding,
  unreadableFinding,
} from './finding';
import { ManifestRequirements } from './requirements';
import { chooseFix } from './volumes';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { permittedLabelValues } from '../../core/manifests/node-selection';
import { Fields, asMap } from '../../core/manifests/value';
import { isZoneKey } from '../../support/model/read/selectors';
import { findDefaultStorageClass } from '../../support/model/read/storage';
import { valueOrUndefined } from '../cluster/lists';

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

/** EKS Auto Mode has its own driver for EBS. Its nodes don't attach the volumes of the other one. */
export const AUTO_MODE_DRIVER = 'ebs.csi.eks.amazonaws.com';

/** The driver of a class, if it can't serve the cluster's nodes. */
interface DriverProblem {
  readonly text: string;
  /** Whether Auto Mode is the cause. Otherwise the driver may just lack its optional CSIDriver. */
  readonly isAutoMode: boolean;
}

export function driverOf(storageClass: KubeObject): string {
  const provisioner = String(storageClass.provisioner);
  return Object.hasOwn(CSI_MIGRATION_DRIVERS, provisioner) ? CSI_MIGRATION_DRIVERS[provisioner] : provisioner;
}

/** Returns why the PVCs of a class would stay Pending. `declaredDrivers`: the CSIDrivers in the manifests. */
export function findDriverProblem(
  storageClass: KubeObject,
  cluster: ClusterFacts,
  declaredDrivers: readonly KubeObject[] = [],
): DriverProblem | undefined {
  const driver = driverOf(storageClass);
  const need = `the StorageClass ${objectNameOf(storageClass).name} needs the driver ${driver}`;
  if (driver === 'ebs.csi.aws.com' && autoModeShare(cluster) === 'all') {
    return { text: `${need}, which does not serve the nodes of EKS Auto Mode`, isAutoMode: true };
  }
  const drivers = valueOrUndefined(cluster.csiDrivers)?.concat(declaredDrivers);
  // other provisioners, such as local-path, register no driver
  const isMissing = /\bcsi\b/.test(driver) && drivers?.every((one) => objectNameOf(one).name !== driver);
  return isMissing ? { text: `${need}, for which there is no CSIDriver`, isAutoMode: false } : undefined;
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

/** Returns the classes of the manifests and of the cluster. An apply keeps the time at which a class was created. */
export function classesAfterApply({ inventory }: ManifestRequirements, stored: readonly KubeObject[]): KubeObject[] {
  const byName = new Map(stored.map((one) => [objectNameOf(one).name, one]));
  for (const declared of inventory.ofKind('storage.k8s.io/StorageClass')) {
    const { name } = objectNameOf(declared);
    const { creationTimestamp, annotations } = asMap(byName.get(name)?.metadata);
    const merged = { ...annotations, ...declared.metadata.annotations };
    byName.set(name, { ...declared, metadata: { name, creationTimestamp, annotations: merged } });
  }
  return [...byName.values()];
}

export const checkStorage: PreflightCheck = (requirements, facts) => {
  const claims = claimsToProvision(requirements);
  if (claims.length === 0) return [];
  if ('failure' in facts.storageClasses) return [unreadableFinding('the StorageClasses', facts.storageClasses)];
  const classes = classesAfterApply(requirements, facts.storageClasses.value);
  const drivers = requirements.inventory.ofKind('storage.k8s.io/CSIDriver');
  const names = classes.map((one) => objectNameOf(one).name);
  const defaultClass = findDefaultStorageClass(classes);
  const byClass = groupByKeys(claims, ({ spec }) => [
    String(spec.storageClassName ?? (defaultClass ? objectNameOf(defaultClass).name : '')),
  ]);
  const findings = [...byClass].flatMap(([name, classClaims]): PreflightFinding[] => {
    const objects = objectReferences(...classClaims.map(({ source }) => source));
    const storageClass = classes[names.indexOf(name)];
    if (storageClass) {
      return classFindings(storageClass, classClaims, facts, drivers).map((finding) => ({ ...finding, objects }));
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

function classFindings(
  storageClass: KubeObject,
  claims: readonly Claim[],
  facts: PreflightFacts,
  declaredDrivers: readonly KubeObject[],
): PreflightFinding[] {
  const { name } = objectNameOf(storageClass);
  const sources = claims.map(({ source }) => source);
  const findings: PreflightFinding[] = [];
  const problem = findDriverProblem(storageClass, facts, declaredDrivers);
  if (problem) {
    const fixes = problem.isAutoMode
      ? {
          withData: `add nodes outside of Auto Mode, or migrate the volumes to ${AUTO_MODE_DRIVER}`,
          firstInstall: `write a storageClass with the provisioner ${AUTO_MODE_DRIVER}`,
        }
      : { withData: 'install the driver', firstInstall: 'install the driver, or write another storageClass' };
    const outcome = problem.isAutoMode ? 'failed' : 'warning';
    findings.push({ outcome, text: problem.text, fix: chooseFix(sources, facts, fixes) });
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
