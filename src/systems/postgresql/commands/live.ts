import { join } from 'path';
import { lockFaults } from './locks';
import { formatCount } from '../../../core/guarantees/words';
import { scriptReader } from '../../../core/script/script-folder';
import {
  execArguments,
  findFact,
  Fault,
  LiveDefinition,
  HealthCheck,
  healthCheckScript,
  CheckOutput,
  RunningPod,
  findVolumeFault,
} from '../../../support/model/live';

export const readScript = scriptReader(join(__dirname, 'scripts'));

const ALERTS_PAGE = 'docs/postgresql/alerts.md';

export function instanceHealthCheck(member: RunningPod): HealthCheck {
  return { candidates: [member], script: healthCheckScript(readScript('health.sh')), timeoutSeconds: 70 };
}

/** Returns the faults of one instance. Those of the primary block writes. */
export function instanceFaults(output: CheckOutput, isPrimary: boolean, noAnswerPage: string): Fault[] {
  const baseFault = { member: output.member.name, effect: isPrimary ? 'blocked' : 'impaired' } as const;
  const volume = findVolumeFault(output);
  if (volume) {
    const alert = output.facts.has('stalled-seconds') ? 'postgresdiskstalled' : 'postgresvolumefilling';
    return [{ ...baseFault, text: volume, runbook: `${ALERTS_PAGE}#${alert}` }];
  }
  if (!output.facts.has('role')) {
    const error = findFact(output, 'silent');
    return [{ ...baseFault, text: `answers no query${error ? `: ${error}` : ''}`, runbook: noAnswerPage }];
  }
  if (Number(findFact(output, 'free-connections')) <= 0) {
    const runbook = `${ALERTS_PAGE}#postgresconnectionsnearlimit`;
    return [
      { ...baseFault, effect: 'warning', text: 'refuses new clients, because all connections are used', runbook },
      ...lockFaults(output),
    ];
  }
  const waiting = Number(findFact(output, 'waiting-commits'));
  if (waiting > 0) {
    const runbook = 'docs/postgresql/cloudnative-pg.md#postgrescommitswait';
    return [{ ...baseFault, text: `has ${formatCount(waiting, 'commit')} that no standby confirms`, runbook }];
  }
  return lockFaults(output);
}

/** One instance on built-in objects. */
export const POSTGRESQL_LIVE: LiveDefinition = {
  deepHealth: {
    checks: (ready) => ready.map(instanceHealthCheck),
    faults: ({ outputs }) =>
      outputs.flatMap((output) => instanceFaults(output, true, 'docs/postgresql/README.md#when-the-server-hangs')),
  },
  clientArguments: ([server]) => execArguments(server, 'psql'),
  runbooks: {
    volume: `${ALERTS_PAGE}#postgresvolumefilling`,
    job: `${ALERTS_PAGE}#postgresjobfailed`,
    backup: `${ALERTS_PAGE}#postgresbackupold`,
  },
};
