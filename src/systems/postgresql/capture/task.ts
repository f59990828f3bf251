import { Capture, DROP_STALE_SLOTS, LOSSES_FILE, PUBLISH_FILE, REPORT_FILE, watchCaptureSql } from './sql';
import { createTriggerFile } from './trigger-sql';
import { TaskPlan, WorkloadPlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { MIB } from '../../../core/props/bytes';
import { FREQUENT_TASK } from '../../../workloads/cluster/frequent-task';
import { adminLogin, setupLogin, triggerSecrets } from '../clients/admin-login';
import { CAPTURES, serviceHostName, PORT } from '../identity';
import { script } from '../scripts';
import { sqlFile } from '../setup/sql-file';

/** The parts of the task that are the same for declared and existing servers. */
export const CAPTURES_TASK = {
  ...FREQUENT_TASK,
  name: CAPTURES,
  schedule: '*/5 * * * *',
  command: ['bash', '/etc/task/files/captures.sh'],
  memoryBytes: 64 * MIB,
  cpuMillis: 50,
  temporaryBytes: 16 * MIB,
  files: [
    script('captures.sh'),
    ...[PUBLISH_FILE, REPORT_FILE, LOSSES_FILE].map(({ name, parts }) => sqlFile(name, parts)),
  ],
  activeDeadlineSeconds: 240,
  deniesIngress: true,
} satisfies Partial<TaskPlan>;

/**
 * The task that publishes tables which a migration creates after the setup, and that fails if a slot is in danger or
 * values are lost. With standbys it runs each minute, because the instance on which a slot was created gets no copy of
 * it as a standby, until this task has dropped the original.
 */
export function capturesTask(plan: WorkloadPlan, captures: readonly Capture[], hasOperator: boolean): TaskPlan {
  const [{ image, runAsUser, replicas }] = plan.components;
  const login = hasOperator ? setupLogin(plan) : adminLogin(plan);
  const standbys = replicas - 1;
  return {
    ...CAPTURES_TASK,
    ...(standbys > 0 && { schedule: '* * * * *' }),
    image,
    runAsUser,
    environment: {
      ...login.environment,
      ...(standbys > 0 && {
        STANDBYS: String(standbys),
        STANDBY_HOST: dnsName(plan.site, serviceHostName(plan, 'ro')),
      }),
    },
    secrets: [...login.secrets, ...(hasOperator ? triggerSecrets(plan, captures) : [])],
    secretVariables: login.secretVariables,
    files: [
      ...CAPTURES_TASK.files,
      createTriggerFile(hasOperator),
      ...(standbys > 0 ? [sqlFile('drop-stale.sql', [DROP_STALE_SLOTS])] : []),
      ...captures.map((capture) => sqlFile(`${capture.slot}.capture.sql`, watchCaptureSql(capture))),
    ],
    uses: [PORT.name],
  };
}
