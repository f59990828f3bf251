import { join } from 'path';
import { CLOSED_RUNBOOK, closureFaults, LOGGED_REFUSALS } from './closed';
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
  isOnlyFull,
} from '../../../support/model/live';

export const readScript = scriptReader(join(__dirname, 'scripts'));

export const ALERTS_PAGE = 'docs/runbooks/postgresql.md';

export function instanceHealthCheck(member: RunningPod): HealthCheck {
  return { candidates: [member], script: healthCheckScript(readScript('health.sh')), timeoutSeconds: 70 };
}

/** The server's refusals of a client for which it has no connection. */
const NO_CONNECTION = /too many clients already|remaining connection slots are reserved/;

/** The errors with which a wrong setting fails even the queries of the health check. */
const SETTING_ERRORS = [
  {
    pattern: /(could not (access file|load library)|invalid value for parameter) .*/,
    effect: 'refuses each login',
    next: 'correct the setting with that value in config, and apply',
  },
  {
    // the server may report a timeout that fires between two steps as a request of the user
    pattern: /\w+ \w+ due to (statement timeout|transaction timeout|user request)/,
    effect: 'cancels even short queries',
    next: 'raise the timeouts in config, where a number without a unit means milliseconds, and apply',
  },
];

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
  const text = findVolumeFault(output);
  if (!text) return serverFaults(output, isPrimary, noAnswerPage);
  const alert = output.facts.has('stalled-seconds') ? 'postgresdiskstalled' : 'postgresvolumefilling';
  const fault = { member: output.member.name, text, runbook: `${ALERTS_PAGE}#${alert}` };
  return isOnlyFull(output)
    ? [{ ...fault, effect: 'endangered' }, ...serverFaults(output, isPrimary, noAnswerPage)]
    : [{ ...fault, effect: isPrimary ? 'blocked' : 'impaired' }];
}

function serverFaults(output: CheckOutput, isPrimary: boolean, noAnswerPage: string): Fault[] {
  const baseFault = { member: output.member.name, effect: isPrimary ? 'blocked' : 'impaired' } as const;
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
  for (const { pattern, effect, next } of SETTING_ERRORS) {
    const found = pattern.exec(error)?.[0];
    if (found) return [{ ...baseFault, text: `${effect}: ${found}`, next, runbook: CLOSED_RUNBOOK }];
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
  loggedFacts: {
    ...LOGGED_REFUSALS,
    'failed-write': /\b(ERROR|FATAL|PANIC)\b(?!.*shared memory).*: No space left on device/,
  },
  refusals: {
    text: 'has failed to log in',
    // CloudNativePG escapes the quotes
    pattern: /(?:password authentication failed for user|role(?= \S+ is not permitted to log in)) \\?"([\w-]+)\\?"/,
  },
  clientArguments: ([server]) => execArguments(server, 'psql'),
  runbooks: {
    volume: `${ALERTS_PAGE}#postgresvolumefilling`,
    job: `${ALERTS_PAGE}#postgresjobfailed`,
    backup: `${ALERTS_PAGE}#postgresbackupold`,
  },
};
