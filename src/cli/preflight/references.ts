/*
 * Checks that the Secrets and issuers exist that the manifests name but don't create.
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
import { CRD_KIND, ManifestRequirements } from './requirements';
import { chooseFix } from './volumes';
import { EXISTING_LABEL } from '../../core/manifests/existing';
import { isStandardKind } from '../../core/manifests/kinds';
import { groupKindOf, KubeObject, labelOf, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { readReferences, Reference } from '../../core/manifests/references';
import { at, asMap } from '../../core/manifests/value';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { INSTANCE_LABEL } from '../../render/builtin/names';
import { findCondition, isConditionTrue } from '../../support/model/read/health';
import { valueOrUndefined } from '../cluster/lists';
import { findSecretCreators } from '../model/read/created-secrets';
import { isKeysJob, RESTORE_KEYS } from '../model/read/generated-secrets';

/** The kinds whose fields with such names describe other Secrets, or some that a controller creates. */
const IGNORED_KINDS = [
  CRD_KIND,
  'networking.k8s.io/Ingress',
  'external-secrets.io/ExternalSecret',
  'cert-manager.io/ClusterIssuer',
];

/**
 * Returns the references to Secrets that the manifests need. Optional ones count in this library's objects: its Jobs
 * mount passwords as optional so that one missing Secret delays no other user, but fail without it.
 */
function usedSecrets({ inventory }: ManifestRequirements): (Reference & { readonly object: KubeObject })[] {
  return inventory.objects
    .filter((object) => !IGNORED_KINDS.includes(groupKindOf(object)))
    .flatMap((object) => readReferences(object.spec).map((reference) => ({ ...reference, object })))
    .filter(({ kind, isOptional, object }) => kind === 'Secret' && (!isOptional || isLibraryObject(object)));
}

/**
 * Returns a finding for each missing Secret of a Job that the cluster has completed already. An apply leaves such a Job
 * as it is, so nothing would create the Secret.
 */
function finishedJobFindings(requirements: ManifestRequirements, facts: PreflightFacts): PreflightFinding[] {
  return usedSecrets(requirements).flatMap(({ name, isOptional, object }): PreflightFinding[] => {
    const namespace = namespaceOf(object);
    const { secretNames, jobs } = facts.namespaces.get(namespace) ?? {};
    if (isOptional || valueOrUndefined(secretNames)?.includes(name) !== false) return [];
    const creators = findSecretCreators(name, object, requirements.inventory);
    const isFinished = (creator: KubeObject) =>
      creator.kind === 'Job' &&
      valueOrUndefined(jobs)?.some(
        (job) => objectNameOf(job).name === objectNameOf(creator).name && isConditionTrue(job, 'Complete'),
      );
    if (creators.length === 0 || !creators.every(isFinished)) return [];
    const job = objectNameOf(creators[0]).name;
    return [
      {
        outcome: 'failed',
        text: `the Secret ${namespace}/${name} does not exist, and the Job ${job} has completed, so it won't create it`,
        objects: objectReferences(object),
        fix: isKeysJob(creators[0])
          ? RESTORE_KEYS
          : `run kubectl delete -n ${namespace} job ${job} before you apply; it then creates a new password`,
      },
    ];
  });
}

/** Returns the props with which a program names a Secret. */
function describeSecretProps(users: readonly KubeObject[], { inventory }: ManifestRequirements): string {
  const existing = inventory
    .ofKind('ConfigMap')
    .filter((one) => labelOf(one, EXISTING_LABEL) === 'true')
    .map(({ data }) => data?.name);
  const isForExisting = users.some(
    (user) => !isLibraryObject(user) || existing.includes(labelOf(user, INSTANCE_LABEL)),
  );
  const others = "passwordSecret, a store's secretName";
  return existing.length > 0 && isForExisting
    ? `login, admin or ca of the existing system ${formatDistinctNames(existing)}, ${others}`
    : others;
}

export const checkSecrets: PreflightCheck = (requirements, facts) => {
  const needed = usedSecrets(requirements).filter(
    ({ name, object }) => findSecretCreators(name, object, requirements.inventory).length === 0,
  );
  const findings = [...groupByKeys(needed, ({ name, object }) => [`${namespaceOf(object)}/${name}`])].flatMap(
    ([fullName, references]): PreflightFinding[] => {
      const [{ name, object }] = references;
      const { secretNames } = facts.namespaces.get(namespaceOf(object)) ?? {};
      if (!secretNames) return [];
      if ('failure' in secretNames) {
        return [unreadableFinding(`the names of the Secrets in ${namespaceOf(object)}`, secretNames)];
      }
      if (secretNames.value.includes(name)) return [];
      const users = references.map((one) => one.object);
      const isCertain = references.some(
        (one) => !one.isPullSecret && (isLibraryObject(one.object) || isStandardKind(groupKindOf(one.object))),
      );
      const fix = `create it, or correct its name in the program (${references[0].isPullSecret ? 'pods.imagePullSecrets' : describeSecretProps(users, requirements)})`;
      return [
        {
          outcome: isCertain ? 'failed' : 'warning',
          text: `the Secret ${fullName} does not exist`,
          objects: objectReferences(...users),
          fix,
        },
      ];
    },
  );
  findings.push(...finishedJobFindings(requirements, facts));
  return needed.length === 0
    ? findings
    : findingsOrPassed(findings, formatDistinctNames(needed.map(({ name }) => name)));
};

export const checkIssuers: PreflightCheck = ({ inventory }, facts) => {
  const needed = inventory.ofKind('cert-manager.io/Certificate').flatMap((certificate) => {
    const { name, kind = 'Issuer', group = 'cert-manager.io' } = asMap(at(certificate, 'spec', 'issuerRef'));
    const declared = inventory.ofKind(`${group}/${kind}`).filter((one) => objectNameOf(one).name === name);
    const isDeclared = declared.some((one) => kind !== 'Issuer' || namespaceOf(one) === namespaceOf(certificate));
    return isDeclared ? [] : [{ certificate, name, kind, group }];
  });
  const findings = needed.flatMap(({ certificate, name, kind, group }): PreflightFinding[] => {
    const issuerName = `the ${kind} ${name}`;
    if (group !== 'cert-manager.io') return [{ outcome: 'unknown', text: `${issuerName} of ${group} is not judged` }];
    const issuers = kind === 'Issuer' ? facts.namespaces.get(namespaceOf(certificate))!.issuers : facts.clusterIssuers;
    if ('failure' in issuers) return [unreadableFinding(issuerName, issuers)];
    const issuer = issuers.value.find((one) => objectNameOf(one).name === name);
    if (isConditionTrue(issuer, 'Ready')) return [];
    const objects = objectReferences(certificate);
    if (issuer) {
      const reason = findCondition(issuer, 'Ready')?.message ?? 'it has no status';
      return [
        {
          outcome: 'failed',
          text: `${issuerName} is not Ready: ${reason}`,
          objects,
          fix: chooseFix([certificate], facts, {
            withData: "repair it, because members and clients don't trust another CA",
            firstInstall: 'repair it, or write Certificates.selfSigned()',
          }),
        },
      ];
    }
    return [
      {
        outcome: 'failed',
        text: `${issuerName} does not exist`,
        objects,
        fix: chooseFix([certificate], facts, {
          withData: 'create it with the CA that the members trust, or correct name and kind in Certificates.issuer()',
          firstInstall: 'create it, or correct name and kind in Certificates.issuer()',
        }),
      },
    ];
  });
  return needed.length === 0 ? [] : findingsOrPassed(findings, formatDistinctNames(needed.map(({ name }) => name)));
};
