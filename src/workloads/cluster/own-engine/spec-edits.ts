import { Duration } from 'cdk8s';
import { Probe } from 'cdk8s-plus-27';
import { EngineSpec, EngineStatefulSet } from './engine-spec';
import { Replication } from './replication';
import { Edit, PropEdits } from '../../../core/guarantees/declaration';
import { COUNTING_RULES, largerCounts } from '../../../core/guarantees/edits';
import { Fix, fix } from '../../../core/guarantees/fix';
import { Rule } from '../../../core/guarantees/rule';
import { Credentials } from '../../../core/plan';
import { PlanRequest } from '../engine';

/* The edits of a user's engine that the errors of rules try. */

/** A request, and the changes of the spec that the engine returns for it. */
export interface RequestWithSpecEdits extends PlanRequest {
  editSpec(spec: EngineSpec): EngineSpec;
}

type SpecEdits = PropEdits<RequestWithSpecEdits>;

function specEdit(words: Fix, change: (spec: EngineSpec) => Partial<EngineSpec>): Edit<RequestWithSpecEdits> {
  const edit = (spec: EngineSpec) => ({ ...spec, ...change(spec) });
  return { fix: words, apply: (request) => ({ ...request, editSpec: (spec) => edit(request.editSpec(spec)) }) };
}

export function specEdits(request: PlanRequest, { statefulSets }: EngineSpec): SpecEdits[] {
  const tls = specEdit(
    fix`turn TLS on in the engine, and write tlsPath: '/tls', reloadsCertificate: true if it loads renewed files`,
    () => ({ tlsPath: '/tls' }),
  );
  const passwords = specEdit(fix`create users in the engine, and write credentials: Credentials.PASSWORD`, () => ({
    credentials: Credentials.PASSWORD,
  }));
  return [
    { rules: [Rule.SECURITY_ENCRYPTED], edits: [tls] },
    { rules: [Rule.SECURITY_AUTHENTICATED], edits: [passwords] },
    ...statefulSets.flatMap((set) => statefulSetEdits(request, set)),
  ];
}

function statefulSetEdits({ site }: PlanRequest, { name, replicas, replication }: EngineStatefulSet): SpecEdits[] {
  const edit = (words: Fix, change: (set: EngineStatefulSet) => Partial<EngineStatefulSet>) =>
    specEdit(words, ({ statefulSets }) => ({
      statefulSets: statefulSets.map((set) => (set.name === name ? { ...set, ...change(set) } : set)),
    }));
  const morePods = (replicas === undefined ? [] : largerCounts(replicas, site.zones.length)).map((count) =>
    edit(fix`give the engine's ${name} pods replicas: ${count}`, () => ({ replicas: count })),
  );
  const { holdsState, votes } = replication._toGroup(name, 1);
  const moreCopies = edit(fix`make the engine's ${name} pods replicate as in Replication.copies(3, 2)`, () => ({
    replication: Replication.copies(3, 2),
  }));
  const probe = edit(fix`give the container of the engine's ${name} pods a readiness probe`, ({ container }) => ({
    container: { ...container, readiness: Probe.fromTcpSocket() },
  }));
  const shorterGrace = (site.drainSeconds === undefined ? [] : [site.drainSeconds]).map((seconds) =>
    edit(fix`give the engine's ${name} pods terminationGracePeriod: Duration.seconds(${seconds})`, () => ({
      terminationGracePeriod: Duration.seconds(seconds),
    })),
  );
  return [
    { rules: COUNTING_RULES, edits: morePods },
    { rules: [...COUNTING_RULES, Rule.ELECTION_CLEAN], edits: holdsState && !votes ? [moreCopies] : [] },
    { rules: [Rule.UPDATE_SERIAL], edits: [probe] },
    { rules: [Rule.SHUTDOWN_DRAIN_LIMIT], edits: shorterGrace },
  ];
}
