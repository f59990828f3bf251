import { evenShare } from '../../../core/guarantees/arithmetic';
import { PropEdits } from '../../../core/guarantees/declaration';
import { COUNTING_RULES } from '../../../core/guarantees/edits';
import { Fix, fix } from '../../../core/guarantees/fix';
import { refuse } from '../../../core/guarantees/message';
import { Rule } from '../../../core/guarantees/rule';
import { formatEnumConstant } from '../../../core/guarantees/words';
import { Failure, GroupPlan, LossEffect, Takeover } from '../../../core/plan';
import { optionEdit } from '../../../workloads/cluster/cluster-declaration';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { RequestWithOptions } from '../../../workloads/cluster/library-engine';
import { SERVER } from '../identity';
import { FAILOVER } from '../operations';
import { PostgresOptions } from '../postgres-options';

const SURVIVES_NONE_CODE = 'guarantees: { survives: Failure.NONE }';

function operatorCode({ namespaceName }: PlanRequest): string {
  return `operator: CloudNativePg.existing({ version: '1.30.2', watches: ['${namespaceName}'] })`;
}

/** Returns the hint that adds the operator. */
export function suggestOperator(request: PlanRequest): Fix {
  return fix`write ${operatorCode(request)}`;
}

/** Returns the edit that adds the operator, which several instances need, for the errors of rules. */
export function operatorEdits(current: PlanRequest): PropEdits<RequestWithOptions<PostgresOptions>> {
  if (current.operatorName !== undefined) return { rules: [], edits: [] };
  return {
    rules: COUNTING_RULES,
    edits: [{ fix: suggestOperator(current), apply: (request) => ({ ...request, operatorName: 'cloudnative-pg' }) }],
  };
}

/** Returns the edit to a second pod of the pooler, for the errors of rules. */
export function poolerEdits({ pooler }: PostgresOptions): PropEdits<RequestWithOptions<PostgresOptions>> {
  const second = optionEdit<PostgresOptions>(fix`write pooler: { replicas: 2 }`, () => ({
    pooler: { ...pooler, replicas: 2 },
  }));
  return { rules: [Rule.AVAILABILITY_SINGLE_POINT], edits: pooler ? [second] : [] };
}

/**
 * @throws if built-in objects can't provide the replicas or guarantees, or if one lost instance would stop synchronous
 * replication
 */
export function checkReplication(request: PlanRequest): void {
  const { path, replicas, guarantees, operatorName } = request;
  const addOperator = suggestOperator(request);
  if (operatorName !== undefined && operatorName !== 'cloudnative-pg') {
    refuse({
      path,
      what: 'operator',
      problem: `${operatorName} does not run PostgreSQL`,
      change: `remove it, and ${addOperator}`,
    });
  }
  const because = `on built-in objects ${FAILOVER.how}: a controller must decide that the primary is lost, and keep it from accepting writes`;
  if (operatorName === undefined && replicas > 1) {
    refuse({
      path,
      what: 'replicas',
      problem: `${replicas} instances need an operator, because ${because}`,
      change: `${addOperator}, or write replicas: 1, ${SURVIVES_NONE_CODE}`,
    });
  }
  if (operatorName === undefined && guarantees.survives !== Failure.NONE) {
    refuse({
      path,
      what: 'guarantees.survives',
      problem: `${formatEnumConstant('Failure', guarantees.survives)}${guarantees.survives === Failure.NODE ? ', the default,' : ''} needs an operator, because ${because}`,
      change: `write replicas: 3, ${operatorCode(request)}, or write ${SURVIVES_NONE_CODE}`,
    });
  }
  if (replicas === 2 && guarantees.keepsAcknowledgedWrites) {
    refuse({
      path,
      what: 'replicas',
      problem:
        'keepsAcknowledgedWrites makes each commit wait for a standby, so with 2 instances the loss or restart of one stops all writes',
      change:
        'write replicas: 3, or write guarantees: { keepsAcknowledgedWrites: false } and accept that a failover can lose the last commits',
    });
  }
}

/**
 * Returns the instances as a group. If the declared failure can take down n instances, a commit waits for n standbys,
 * so that one copy remains. That is also the smallest number with which CloudNativePG's quorum check (R + W > N)
 * permits the failover: https://cloudnative-pg.io/docs/1.30/failover
 */
export function replicationGroup({ replicas, guarantees, site }: PlanRequest): GroupPlan {
  const lostInstances =
    guarantees.survives === Failure.ZONE && site.zones.length > 1 ? evenShare(replicas, site.zones.length) : 1;
  const acknowledgedBy = replicas > 1 && guarantees.keepsAcknowledgedWrites ? lostInstances + 1 : 1;
  return {
    name: 'instances',
    components: [SERVER],
    copies: replicas,
    servesWith: acknowledgedBy,
    acknowledgedBy,
    takeover: replicas > 1 ? Takeover.AGENT : Takeover.SAME_POD,
    lossOfOne: LossEffect.PAUSE,
    electsStale: replicas > 1 && acknowledgedBy === 1,
    holdsState: true,
  };
}
