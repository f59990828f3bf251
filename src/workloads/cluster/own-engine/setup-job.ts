import { containerPlan, filePlans, LONG_RUNNING_FIELDS, refuseFields } from './containers';
import { EngineClient } from './engine-request';
import { EngineContainer, EngineSpec } from './engine-spec';
import { refuse } from '../../../core/guarantees/message';
import { Audience, Credentials, SecretMountPlan, TaskKind, TaskPlan, WorkloadPlan } from '../../../core/plan';
import { CA_KEY } from '../../../render/builtin/init-containers/ca-bundle';
import { jobReplacementStep } from '../../../render/builtin/tasks/replace-jobs';
import { passwordSecretName, STANDARD_KEYS } from '../clients/credentials';
import { PlanRequest } from '../engine';

export const SETUP_TASK = 'setup';

/** The pause between two attempts doubles from ten seconds to six minutes, so these take more than an hour. */
const BACKOFF_LIMIT = 16;

function passwordFolder(userName: string): string {
  return `/etc/clients/${userName}`;
}

/** Returns the file with a user's password in the setup Job. */
export function passwordFile(userName: string): string {
  return `${passwordFolder(userName)}/${STANDARD_KEYS.password}`;
}

/** Returns the task that runs an engine's `setupJob` for these clients. */
export function setupTask(
  request: PlanRequest,
  plan: WorkloadPlan,
  spec: EngineSpec & { readonly setupJob: EngineContainer },
  clients: EngineClient[],
): TaskPlan {
  const what = 'engine: setupJob';
  refuseFields(request, what, spec.setupJob, ['name', ...LONG_RUNNING_FIELDS]);
  const container = containerPlan(request, spec.setupJob, { what, name: SETUP_TASK });
  const { image, command = [], args = [], variables, resources } = container;
  if (command.length === 0) {
    const change = "write command: ['sh', '/setup.sh'], with that script in files";
    refuse({ path: request.path, what, problem: 'it has no command', change });
  }
  if ((resources.cpuLimitMillis ?? resources.memoryRequestBytes) !== undefined) {
    const problem = 'a Job has no CPU limit, and requests all of its memory';
    refuse({
      path: request.path,
      what: `${what}.resources`,
      problem,
      change: 'write only cpu.request and memory.limit',
    });
  }
  const replacement = jobReplacementStep(plan, SETUP_TASK);
  return {
    ...replacement,
    name: SETUP_TASK,
    kind: TaskKind.JOB,
    image,
    command: [...command, ...args],
    variables,
    runAsUser: spec.runAsUser,
    cpuMillis: resources.cpuMillis,
    memoryBytes: resources.memoryBytes,
    files: [...replacement.files, ...filePlans(request, what, [spec.setupJob])],
    secrets: [...tlsMounts(plan, spec), ...passwordMounts(plan, clients)],
    uses: plan.components.flatMap(({ ports }) =>
      ports.flatMap((port) => (port.audience === Audience.MONITORING ? [] : port.name)),
    ),
    backoffLimit: BACKOFF_LIMIT,
    deniesIngress: true,
  };
}

function tlsMounts({ certificates }: WorkloadPlan, { tlsPath, credentials }: EngineSpec): SecretMountPlan[] {
  if (tlsPath === undefined) return [];
  const key = credentials === Credentials.CERTIFICATE ? undefined : CA_KEY;
  return [{ name: 'tls', secretName: certificates[0].secretName, path: tlsPath, key }];
}

function passwordMounts({ name }: WorkloadPlan, clients: EngineClient[]): SecretMountPlan[] {
  return clients
    .filter((client) => client.passwordFile !== undefined)
    .map(({ userName }, at) => ({
      name: `password-${at}`,
      secretName: passwordSecretName(name, userName),
      path: passwordFolder(userName),
      key: STANDARD_KEYS.password,
    }));
}
