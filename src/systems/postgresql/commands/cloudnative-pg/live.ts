import { keepsPvcs } from './cluster';
import { KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { readReferences } from '../../../../core/manifests/references';
import { asMaps, at } from '../../../../core/manifests/value';
import { WAITING_FOR_SWITCHOVER } from '../../../../gitops/known-health';
import {
  BackupRun,
  Backups,
  execArguments,
  findFact,
  findVolumeFault,
  Fault,
  CheckResults,
  LiveDefinition,
  healthCheckScript,
  CheckOutput,
  NeededObject,
} from '../../../../support/model/live';
import { findCondition } from '../../../../support/model/read/health';
import { Inventory } from '../../../../support/model/read/inventory';
import { LogError } from '../../../../support/system-support';
import { takesSnapshots } from '../../cloudnative-pg/backup-schedule';
import { KEEP_TASK } from '../../cloudnative-pg/identity';
import {
  ALERTS_PAGE,
  INSTANCE_LOG_SIGNS,
  instanceFaults,
  instanceHealthCheck,
  POSTGRESQL_LIVE,
  readScript,
} from '../live';

const [BACKUP, SCHEDULED_BACKUP] = ['Backup', 'ScheduledBackup'].map((kind) => `postgresql.cnpg.io/${kind}`);
const OBJECT_STORE = 'barmancloud.cnpg.io/ObjectStore';
const LOOPBACK_ADDRESS = '127.0.0.1';

/** The errors of an instance's manager, and the phases of a Cluster (internal/controller/cluster_controller.go). */
export const CLOUDNATIVE_PG_ERRORS: readonly LogError[] = [
  {
    pattern: /Detected low-disk space condition|Not enough disk space/,
    text: 'its volume is full',
    nextStep: `see ${ALERTS_PAGE}#postgresvolumefilling`,
    isRootCause: true,
  },
  {
    // the manager writes JSON, also for the lines of the server and of pg_controldata
    pattern:
      /^\{.*(PG_VERSION: no such file|could not (open|read) file \S+global\/pg_control|could not locate a valid checkpoint record|requested WAL segment \w+ has already been removed)/m,
    text: 'its data is lost, damaged or too old',
    nextStep: 'if another instance is the primary, see docs/tasks/maintain.md#replace-a-lost-disk',
    isRootCause: true,
  },
  {
    pattern: /^(Waiting for the instances to become active|Creating a new replica|Setting up primary)/,
    isWait: true,
    text: 'it waits for its instances',
    nextStep: `if that lasts, see ${ALERTS_PAGE}#postgresstandbymissing`,
  },
  {
    pattern: /Instance Status Extraction Error/,
    text: 'the operator reaches no instance',
    nextStep: "check that namespaceName of CloudNativePg.existing() is the operator's namespace, and then the network",
    isRootCause: true,
  },
  {
    // a Database keeps this message until the primary of a new Cluster has seen it
    pattern: /cluster resource has been deleted/,
    isWait: true,
    text: 'its Cluster was deleted',
    nextStep: 'wait until the Cluster exists and has a primary',
  },
];

export const CLOUDNATIVE_PG_LIVE: LiveDefinition = {
  deepHealth: {
    checks: (ready, { name }) =>
      ready.map((member) =>
        member.pool.role === 'proxy'
          ? {
              candidates: [member],
              script: healthCheckScript(readScript('pooler.sh')),
              args: [LOOPBACK_ADDRESS, `${name}-rw`],
              timeoutSeconds: 40,
            }
          : instanceHealthCheck(member),
      ),
    faults: (results) => [...replicationFaults(results), ...results.outputs.flatMap(poolerFaults)],
  },
  logSigns: INSTANCE_LOG_SIGNS,
  loggedFacts: POSTGRESQL_LIVE.loggedFacts,
  refusals: POSTGRESQL_LIVE.refusals,

  clientArguments(ready, { objects: [cluster] }) {
    const primary = ready.find(({ name }) => name === at(cluster, 'status', 'currentPrimary'));
    return execArguments(primary ?? ready[0], 'psql');
  },

  backups: { kinds: [BACKUP, SCHEDULED_BACKUP, OBJECT_STORE], read: readBackups },
  needs: readNeeds,
  findPendingRestarts: ({ status }) => (status?.phase === WAITING_FOR_SWITCHOVER ? [status.currentPrimary] : []),
  stopAnnotations: [
    { name: 'cnpg.io/fencedInstances', value: /"/, effect: 'PostgreSQL is stopped in these instances' },
    { name: 'cnpg.io/hibernation', value: /^on$/, effect: 'the operator removes all instances' },
    { name: 'cnpg.io/reconciliationLoop', value: /^disabled$/, effect: 'nothing fails over or replaces an instance' },
  ],
  runbooks: POSTGRESQL_LIVE.runbooks,
};

function replicationFaults({ system, outputs, isComplete }: CheckResults): Fault[] {
  const [cluster] = system.objects;
  const instances = outputs.filter(({ member }) => member.pool.role !== 'proxy');
  const primary = instances.find(({ member }) => member.name === at(cluster, 'status', 'currentPrimary'));
  const runbook = `${ALERTS_PAGE}#postgresnoprimary`;
  const faults = instances.flatMap((output) => instanceFaults(output, output === primary, runbook));
  // its own fault says why it has not answered
  if (primary && !primary.facts.has('role')) return faults;
  if (!primary || (findFact(primary, 'role') !== 'primary' && !isReplicaSite(cluster))) {
    return isComplete ? [...faults, { effect: 'blocked', text: 'no Ready instance is the primary', runbook }] : faults;
  }
  const streaming = primary.facts.get('streaming') ?? [];
  const detached = instances
    .filter((output) => output !== primary && !streaming.includes(output.member.name))
    .map(({ member }): Fault => ({
      effect: 'impaired',
      member: member.name,
      text: 'does not stream from the primary',
      runbook: `${ALERTS_PAGE}#postgresstandbymissing`,
    }));
  const isolation: Fault = {
    effect: 'warning',
    member: primary.member.name,
    text: 'is the primary, but is cut off from all its standbys, which are Ready',
    runbook: `${ALERTS_PAGE}#postgresprimaryisolated`,
  };
  // with one standby, either side may be at fault
  const isIsolated = streaming.length === 0 && detached.length > 1 && !instances.some(findVolumeFault);
  return [...(isIsolated ? [isolation] : []), ...faults, ...detached];
}

/** Whether the Cluster follows another site. All its instances are then standbys. */
function isReplicaSite(cluster: KubeObject): boolean {
  const { enabled, primary, self = objectNameOf(cluster).name } = at(cluster, 'spec', 'replica') ?? {};
  return enabled ?? (primary !== undefined && primary !== self);
}

function poolerFaults(output: CheckOutput): Fault[] {
  const host = findFact(output, 'unreachable');
  if (host === undefined) return [];
  const text = host === LOOPBACK_ADDRESS ? 'answers no client' : `gets no answer from ${host}`;
  return [{ effect: 'impaired', member: output.member.name, text, runbook: `${ALERTS_PAGE}#postgrespoolerdown` }];
}

function readNeeds(cluster: KubeObject, inventory: Inventory): NeededObject[] {
  const { name } = objectNameOf(cluster);
  const { plugins, externalClusters, replica } = cluster.spec;
  const archive = at(
    asMaps(plugins).find(({ isWALArchiver }) => isWALArchiver),
    'parameters',
    'barmanObjectName',
  );
  const source = asMaps(externalClusters).find((external) => external.name === replica?.source);
  const otherSite = at(source, 'plugin', 'parameters', 'barmanObjectName');
  const needs: NeededObject[] = [];
  if (archive !== undefined) {
    needs.push({ kind: OBJECT_STORE, name: archive, effect: 'the WAL is not archived' });
    needs.push({ kind: SCHEDULED_BACKUP, name, effect: 'no backup starts' });
  }
  for (const reference of readReferences(cluster.spec?.projectedVolumeTemplate)) {
    if (reference.name !== `${name}-archive-owner`) continue;
    needs.push({ kind: 'ConfigMap', name: reference.name, effect: "new pods don't check who owns the WAL archive" });
  }
  if (keepsPvcs(cluster)) {
    needs.push({
      kind: 'batch/CronJob',
      name: `${name}-${KEEP_TASK}`,
      effect: 'a new PVC is deleted with the Cluster',
    });
  }
  if (otherSite !== undefined) {
    needs.push({ kind: OBJECT_STORE, name: otherSite, effect: "the WAL of the other site can't be read" });
  }
  if (inventory.findByName('policy/PodDisruptionBudget', `${name}-pooler`, cluster)) {
    needs.push({
      kind: 'postgresql.cnpg.io/Pooler',
      name: `${name}-pooler`,
      effect: "clients can't connect to it; only its PDB remains",
    });
    needs.push({ kind: 'Service', name: `${name}-rw`, effect: "the pooler can't reach the primary" });
  }
  return needs;
}

function readBackups(cluster: KubeObject, inventory: Inventory): Backups | undefined {
  // A good snapshot must not hide a missing base backup.
  const related = (kind: string) =>
    inventory
      .belongingTo(cluster, kind, (one) => at(one, 'spec', 'cluster', 'name'))
      .filter((one) => !takesSnapshots(one));
  const [object] = related(SCHEDULED_BACKUP);
  if (!object) return undefined;
  const archiving = findCondition(cluster, 'ContinuousArchiving');
  const plugin = `--plugin-name=${at(object, 'spec', 'pluginConfiguration', 'name')}`;
  return {
    // the first field of CloudNativePG's schedule is the seconds
    schedule: { object, cron: String(object.spec?.schedule).replace(/^[^@\s]+ /, '') },
    runs: related(BACKUP).map(readBackupRun),
    archive: { error: archiving?.status === 'False' ? String(archiving.message) : undefined },
    startArguments: ['cnpg', 'backup', objectNameOf(cluster).name, '--method=plugin', plugin],
  };
}

const RUN_STATES: Readonly<Record<string, BackupRun['state']>> = {
  completed: 'complete',
  failed: 'failed',
  walArchivingFailing: 'failed',
};

function readBackupRun(backup: KubeObject): BackupRun {
  const { phase, startedAt, error } = backup.status ?? {};
  const began = startedAt ?? backup.metadata.creationTimestamp;
  return { name: objectNameOf(backup).name, startedAt: began, state: RUN_STATES[phase] ?? 'running', error };
}
