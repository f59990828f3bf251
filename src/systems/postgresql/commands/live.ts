import { join } from 'path';
import { CLOSED_RUNBOOK, closureFaults } from './closed';
import { lockFaults } from './locks';
import { formatCount } from '../../../core/guarantees/words';
import { scriptReader } from '../../../core/script/script-folder';
import {
  execArguments,
  findFact,
  Fault,
  LiveDefinition,
  LogSign,
  HealthCheck,
  healthCheckScript,
  CheckOutput,
  RunningPod,
  findVolumeFault,
} from '../../../support/model/live';

export const readScript = scriptReader(join(__dirname, 'scripts'));

export const ALERTS_PAGE = 'docs/runbooks/postgresql.md';

export function instanceHealthCheck(member: RunningPod): HealthCheck {
  return { candidates: [member], script: healthCheckScript(readScript('health.sh')), timeoutSeconds: 70 };
}

/** The server's refusals of a client for which it has no connection. */
const NO_CONNECTION = /too many clients already|remaining connection slots are reserved/;

/** Its refusals of a session that can't load a library or apply a setting. */
const SETTING_REFUSAL = /(could not (access file|load library)|invalid value for parameter) .*/;

export const INSTANCE_LOG_SIGNS: readonly LogSign[] = [
  { pattern: NO_CONNECTION, text: 'all connections are used', runbook: `${ALERTS_PAGE}#postgresconnectionsnearlimit` },
  {
    pattern: /all server processes terminated; reinitializing/,
    text: 'it has crashed',
    runbook: 'docs/troubleshooting.md#a-server-has-crashed',
  },
];

/** Returns the faults of one instance. Those of the primary block writes. */
export function instanceFaults(output: CheckOutput, isPrimary: boolean, noAnswerPage: string): Fault[] {
  const baseFault = { member: output.member.name, effect: isPrimary ? 'blocked' : 'impaired' } as const;
  const volume = findVolumeFault(output);
  if (volume) {
    const alert = output.facts.has('stalled-seconds') ? 'postgresdiskstalled' : 'postgresvolumefilling';
    return [{ ...baseFault, text: volume, runbook: `${ALERTS_PAGE}#${alert}` }];
  }
  // these commits may also use up the connections
  const waiting = Number(findFact(output, 'waiting-commits'));
  if (waiting > 0) {
    const runbook = `${ALERTS_PAGE}#postgrescommitswait`;
    return [{ ...baseFault, text: `has ${formatCount(waiting, 'commit')} that no standby confirms`, runbook }];
  }
  const error = findFact(output, 'silent') ?? '';
  if (Number(findFact(output, 'free-connections')) <= 0 || NO_CONNECTION.test(error)) {
    const runbook = `${ALERTS_PAGE}#postgresconnectionsnearlimit`;
    return [
      { ...baseFault, effect: 'warning', text: 'refuses new clients, because all connections are used', runbook },
      ...lockFaults(output),
    ];
  }
  const refusal = SETTING_REFUSAL.exec(error)?.[0];
  if (refusal !== undefined) {
    const next = 'correct the setting with that value in config or settings, and apply';
    return [{ ...baseFault, text: `refuses each login: ${refusal}`, next, runbook: CLOSED_RUNBOOK }];
  }
  if (!output.facts.has('role')) {
    return [{ ...baseFault, text: `answers no query${error && `: ${error}`}`, runbook: noAnswerPage }];
  }
  return [...(isPrimary ? closureFaults(output) : []), ...lockFaults(output)];
}

/** One instance on built-in objects. */
export const POSTGRESQL_LIVE: LiveDefinition = {
  deepHealth: {
    checks: (ready) => ready.map(instanceHealthCheck),
    faults: ({ outputs }) =>
      outputs.flatMap((output) => instanceFaults(output, true, 'docs/postgresql/README.md#when-the-server-hangs')),
  },
  logSigns: INSTANCE_LOG_SIGNS,
  clientArguments: ([server]) => execArguments(server, 'psql'),
  runbooks: {
    volume: `${ALERTS_PAGE}#postgresvolumefilling`,
    job: `${ALERTS_PAGE}#postgresjobfailed`,
    backup: `${ALERTS_PAGE}#postgresbackupold`,
  },
};
