import { Construct } from 'constructs';
import { DataRole, DecisionOptions } from './decision';
import { suggestValidSpelling } from './hint-code';
import { formatValue } from './values';
import { refuse } from '../guarantees/message';
import {
  DECISION_LABEL,
  DECLARATION_KEY,
  DECLARATION_FORMAT,
  RECORD_NAME,
  SECOND_SITE,
  WorkloadKind,
  Declaration,
} from '../manifests/decision-declaration';
import type * as k8s from '../manifests/k8s';
import { PlainObject } from '../manifests/write/plain-object';
import { ExposureType, CloudIdentity, ObjectStoreKind, ObjectStoreRequest, WorkloadPlan } from '../plan';
import { withoutUndefined } from '../plan/absent';

/** The facts that only the construct has. */
interface DecidedWorkload {
  readonly kind: WorkloadKind;
  readonly plan: WorkloadPlan;
  readonly operator?: { readonly operatorName: string; readonly version: string };
  readonly replicas?: number;
  /** The features that it needs from its operator. */
  readonly needs?: string[];
}

/**
 * Adds the ConfigMap for `cdk8s-data decide` to a workload.
 * @throws if the options are not valid, or contradict the declaration
 */
export function declareDecision(scope: Construct, options: DecisionOptions, workload: DecidedWorkload): void {
  const { path } = scope.node;
  const { kind, plan, operator } = workload;
  checkOptions(path, options);
  const installed = operator?.operatorName ?? plan.queue?.controller;
  if (installed !== undefined && options.mayInstallOperators === false) {
    refuse({
      path,
      what: 'decision.mayInstallOperators',
      problem: `false contradicts the declaration, which uses ${installed}`,
      change: 'remove one of them',
    });
  }
  const { recoveryPointSeconds, recoveryTimeSeconds } = plan.guarantees;
  if (
    kind === 'cluster' &&
    options.data === DataRole.CACHE &&
    (recoveryPointSeconds ?? recoveryTimeSeconds) !== undefined
  ) {
    const guarantee = recoveryPointSeconds === undefined ? 'recoveryTime' : 'recoveryPoint';
    refuse({
      path,
      what: 'decision.data',
      problem: `DataRole.CACHE contradicts guarantees.${guarantee}, because a cache is not restored`,
      change: 'write DataRole.REBUILDABLE',
    });
  }
  const declaration: Declaration = {
    format: DECLARATION_FORMAT,
    name: options.name ?? plan.workName ?? plan.name,
    kind,
    system: plan.system,
    answers: decisionAnswers(
      { ...options, mayInstallOperators: installed === undefined ? options.mayInstallOperators : true },
      workload,
    ),
    operator: operator && { name: operator.operatorName, version: operator.version },
    queue: plan.queue?.controller,
    restoreSeconds: plan.backup?.restoresSeconds,
    drills: plan.backup?.drill && true,
    acceptedRisks: plan.acceptedRisks,
    ties: providerTies(plan),
  };
  new PlainObject(scope, 'decision', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name: `${plan.name}-${plan.system}-decision`,
      namespace: plan.namespaceName,
      labels: { [DECISION_LABEL]: 'true' },
    },
    data: { [DECLARATION_KEY]: `${JSON.stringify(declaration, undefined, 2)}\n` },
  } satisfies k8s.ConfigMap);
}

function decisionAnswers(options: DecisionOptions, { plan, replicas, needs }: DecidedWorkload): Record<string, string> {
  const { guarantees, site, acceptedRisks, pair } = plan;
  const { data, onCall, knows, mayInstallOperators, mayBeManaged, grows } = options;
  const duration = (seconds?: number) => (seconds === undefined ? 'unlimited' : `${seconds}s`);
  const list = (items: string[] = []) => items.join(',') || 'none';
  const answers = {
    data,
    onCall,
    knows: knows && list(knows.map(({ id }) => id)),
    mayInstallOperators,
    mayBeManaged,
    grows,
    survives: guarantees.survives,
    keepsAcknowledgedWrites: guarantees.keepsAcknowledgedWrites,
    servesDuringMaintenance: guarantees.servesDuringMaintenance,
    recoveryPoint: duration(guarantees.recoveryPointSeconds),
    recoveryTime: duration(guarantees.recoveryTimeSeconds),
    replicas,
    zones: site.zones.length || undefined,
    needs: list(pair ? [SECOND_SITE] : needs),
    accept: list(acceptedRisks.map(({ rule }) => rule)),
  };
  return Object.fromEntries(Object.entries(withoutUndefined(answers)).map(([name, value]) => [name, String(value)]));
}

/** Checks the type of each option in `decision`, because programs without type checks can pass any value. */
function checkOptions(path: string, { name }: DecisionOptions): void {
  if (name === undefined || RECORD_NAME.test(name)) return;
  refuse({
    path,
    what: 'decision.name',
    got: formatValue(name),
    expected: 'at most 100 letters, digits, hyphens and dots',
    change: `write decision: { name: ${suggestValidSpelling(name, RECORD_NAME, 'orders-production')} }`,
  });
}

/** Returns the parts of a plan that must change when it moves to another provider. */
function providerTies(plan: WorkloadPlan): string[] {
  const { components, site, endpoints, backup } = plan;
  const volumes = [
    ...components.flatMap((component) => component.volumes ?? []).filter(({ persistent }) => persistent),
    ...(plan.claims ?? []),
  ];
  const identities = [...components.map(({ identity }) => identity), backup?.store.identity];
  return [
    ...new Set([
      ...volumes.flatMap(({ storageClass = site.storageClass }) =>
        storageClass === undefined ? [] : [`the storage class ${storageClass}`],
      ),
      ...identities.flatMap(identityTies),
      ...(endpoints.some(({ exposure }) => exposure?.type === ExposureType.LOAD_BALANCER)
        ? ['the annotations of the load balancers']
        : []),
      ...(components.some(({ interruptible }) => interruptible) ? ['the labels and taints of spot nodes'] : []),
      ...(backup ? [`the backups in ${describeStoreProvider(backup.store)}`] : []),
    ]),
  ];
}

function identityTies(identity?: CloudIdentity): string[] {
  return Object.keys(identity?.annotations ?? {}).map((annotation) => `the cloud identity in ${annotation}`);
}

function describeStoreProvider({ kind, endpoint }: ObjectStoreRequest): string {
  if (kind === ObjectStoreKind.S3) return endpoint === undefined ? 'Amazon S3' : 'a store that is compatible with S3';
  return kind === ObjectStoreKind.ABFS ? 'Azure Storage' : 'Google Cloud Storage';
}
