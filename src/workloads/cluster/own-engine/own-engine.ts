import { EngineClient, EngineRequest } from './engine-request';
import { EngineSpec, IClusterEngine } from './engine-spec';
import { serversPlan } from './servers';
import { setupTask } from './setup-job';
import { refuse } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { Credentials, TaskPlan, WorkloadPlan } from '../../../core/plan';
import { definedLibrary } from '../../../core/prop-check/exports';
import { checkCall } from '../../../core/prop-check/mistakes';
import { GROUPS_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { contentHash, sortedJson } from '../../../render/builtin/content-hash';
import { podOwnerName } from '../../../render/builtin/names';
import { memoizeLast } from '../../../render/builtin/tasks/memoize-last';
import { PlannedWorkload } from '../../../render/planned-workload';
import { checkUserName } from '../clients/cluster-users';
import { PlanRequest } from '../engine';

const HASH_LENGTH = 32;

/** An engine's answer to a request. */
export interface Description {
  readonly spec: EngineSpec;
  /** The plan of the servers. */
  readonly plan: WorkloadPlan;
  /** The DNS name of the Service for clients. */
  readonly host: string;
  /** The names of the generated passwords, sorted. */
  readonly passwords: string[];
  readonly setupTask?: TaskPlan;
}

/** Asks a user's engine for its spec, and returns what follows from it. @throws if the spec is not valid */
export function describeEngine(
  engine: IClusterEngine,
  request: PlanRequest,
  clients: EngineClient[] = [],
): Description {
  const { path, operatorName } = request;
  if (operatorName !== undefined) {
    refuse({ path, what: 'operator', problem: 'your own engine runs on built-in objects', change: 'remove operator' });
  }
  const passwords = new Set<string>();
  const engineRequest = EngineRequest._of(request, clients, passwords);
  const spec = engine.describe(engineRequest);
  checkTypes(path, spec);
  const origin = {
    what: 'engine',
    got: 'the password ',
    formatDeclaration: (name: string) => `generatedPassword('${name}')`,
  };
  for (const name of passwords) checkUserName(path, name, [], origin);
  const plan = serversPlan(request, spec);
  const { setupJob } = spec;
  return {
    spec,
    plan,
    host: engineRequest.host,
    passwords: [...passwords].sort(),
    setupTask: setupJob && setupTask(request, plan, { ...spec, setupJob }, clients),
  };
}

/** Checks the names and types of a spec like those of props, because `tsx` checks none. */
function checkTypes(path: string, spec: EngineSpec): void {
  const library = definedLibrary();
  const shape = { takes: { spec: 'EngineSpec' }, needs: 1 };
  if (library) {
    checkCall(library, { path, type: 'EngineSpec', callee: 'return', method: 'engine', shape, args: [spec] });
  }
}

/**
 * Returns the function that makes the engine's setup task for some clients. `base` is its description without clients.
 * That function throws if the clients change more than the task, or if the task doesn't serve them.
 */
export function setupTaskResolver(
  engine: IClusterEngine,
  request: PlanRequest,
  base: Description,
): (clients: EngineClient[]) => TaskPlan | undefined {
  return memoizeLast((clients) =>
    clients.length === 0 ? base.setupTask : resolveSetupTask(engine, request, base, clients),
  );
}

function isSame(a: unknown, b: unknown): boolean {
  return contentHash([a], HASH_LENGTH) === contentHash([b], HASH_LENGTH);
}

function resolveSetupTask(
  engine: IClusterEngine,
  request: PlanRequest,
  base: Description,
  clients: EngineClient[],
): TaskPlan | undefined {
  const reject = (problem: string, change: string) => refuse({ path: request.path, what: 'engine', problem, change });
  const described = describeEngine(engine, request, clients);
  const servers = ({ plan, passwords, spec }: Description) => [plan, passwords, spec.clientEnv];
  if (!isSame(servers(described), servers(base))) {
    reject(
      'its description differs with the clients, so a grant would restart the servers or other clients',
      'use request.clients only in setupJob, and return the same for the same request',
    );
  }
  const task = described.setupTask;
  if ((task === undefined) !== (base.setupTask === undefined)) {
    reject(
      'it has a setupJob only for some lists of clients, so a removed client could keep its user',
      'return the setupJob also without clients',
    );
  }
  if (task === undefined && base.spec.credentials === Credentials.PASSWORD) {
    reject(
      `it has no setupJob, so nothing creates the user '${clients[0].userName}' with its password`,
      'add a setupJob that creates the users of request.clients',
    );
  }
  const reader = clients.find(({ readOnly }) => readOnly);
  const writers = clients.map((client) => ({ ...client, readOnly: false }));
  if (reader && isSame(describeEngine(engine, request, writers).setupTask, task)) {
    reject(
      `it ignores readOnly, so the user '${reader.userName}' could write`,
      'use readOnly of request.clients in the setupJob, or remove it from the client',
    );
  }
  return task;
}

/**
 * Writes how the pods replicate into their StatefulSets, for `survives` and `check`. The pod templates stay the same.
 */
export function annotateGroups(workload: PlannedWorkload, plan: WorkloadPlan): void {
  plan.groups.forEach(({ components: _, ...group }, at) => {
    const { metadata } = workload.object('StatefulSet', podOwnerName(plan, plan.components[at]));
    metadata.addAnnotation(GROUPS_ANNOTATION, sortedJson([group]));
  });
}

/** Refuses servers that would keep their first certificate until it expires. */
export function checkCertificateRenewal(path: string, { tlsPath, reloadsCertificate }: EngineSpec): void {
  if (tlsPath === undefined || reloadsCertificate) return;
  refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, 'certificate renewal', {
    path,
    what: 'engine: tlsPath',
    problem:
      'nothing restarts the servers after a renewal, so their certificate expires unless they load the new files',
    change: 'write reloadsCertificate: true if they do, by themselves or because a sidecar tells them to',
  });
}
