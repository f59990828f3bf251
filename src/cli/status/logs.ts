/*
 * Completes problems with the end of a container's log.
 */

import { StatusEntry, LogSource, StatusProblem } from './report';
import { hideSecrets } from '../../core/secrets/hide-secrets';
import { formatShellCommand, Kubectl } from '../cluster/kubectl';
import { valueOrUndefined } from '../cluster/lists';

export const MAX_LOGS = 20;
const MAX_LOG_LINES = 100;
const MAX_LOG_BYTES = 200_000;
const MAX_LINE_LENGTH = 400;

/**
 * The lines with which the scripts of this library explain why they wait or stop. The runner of several tasks adds the
 * task's name.
 */
const SCRIPT_MESSAGE =
  /^([\w-]+: )?(refused: |waiting[: ]|gave up |failed to set up |the volume is empty|the password of |the store can't )/;
const WAITING_MESSAGE = /^waiting[: ]/;
const ERROR_MESSAGE = /\b(ERROR|FATAL|PANIC|CRITICAL)\b|\b[Ee]rror: |Failed to |Exception: /;

interface KnownError {
  readonly pattern: RegExp;
  /** Whether only the last line counts, because the error is a wait that later lines have ended. */
  readonly isWait?: boolean;
  /** The line to print. @default - the line with the error */
  readonly evidence?: RegExp;
  readonly text: string;
  nextStep(entry: StatusEntry): string;
}

const RUN_JOB_AGAIN = 'if the Job has failed, delete it and apply again';
const USE_DIRECT_ADDRESS = 'write the direct address of the server as admin.host and admin.port, and apply';

/** The obstacles of PostgreSQL's Jobs, in the words of their scripts, the server and PgBouncer. */
const POSTGRES_JOB_ERRORS: readonly KnownError[] = [
  {
    pattern: /^refused: the server does not accept the administrator's/m,
    text: "the server refuses the administrator's password",
    nextStep: () => `correct the Secret of admin; ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /^psql: error: .*authentication failed/m,
    text: 'the server refuses its password',
    nextStep: () => 'correct the Secret of its login',
  },
  {
    pattern: /^refused: the administrator can't connect to admin\.database/m,
    text: 'its first database is missing or closed',
    nextStep: () => 'write a database that exists as admin.database, and apply',
  },
  {
    pattern: /^refused: the server's certificate does not name/m,
    text: "the server's certificate is for another host",
    nextStep: () => 'write a name from the certificate as host or admin.host, and apply',
  },
  {
    pattern: /the Job does not run in transaction mode/,
    text: 'it connects through a pooler in transaction mode',
    nextStep: () => USE_DIRECT_ADDRESS,
  },
  {
    pattern: /^gave up after \d+ s: the server does not answer/m,
    text: 'the server does not answer',
    nextStep: () => `check its address, its firewall and the egress rules; ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /not allowed in statement pooling mode|no such database: /,
    text: 'a pooler refuses it',
    nextStep: () => USE_DIRECT_ADDRESS,
  },
  {
    pattern: /^gave up after \d+ s: the lock of the setup Jobs/m,
    text: 'another session holds the lock of the setup Jobs',
    nextStep: () => `if no other setup Job runs, end that session with pg_terminate_backend(); ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /^waiting: the lock of the setup Jobs/,
    isWait: true,
    text: 'another session holds the lock of the setup Jobs',
    nextStep: () => 'wait; if no other setup Job runs, end that session with pg_terminate_backend()',
  },
  {
    // a later error is the cause of a later failure
    pattern: /^psql:.*canceling statement due to lock timeout(?![^]*ERROR)/m,
    evidence: /^blocked: /,
    text: 'another session holds a lock that it needs',
    nextStep: () => `wait for that transaction, or end it with pg_terminate_backend(); ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /ERROR: +.* is locked by /,
    text: 'another session holds a lock that it needs',
    nextStep: () => `wait for that transaction, or end it with pg_terminate_backend(); ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /^refused: nothing was changed/m,
    text: 'the server has obstacles',
    nextStep: () => `remove each obstacle that its log lists; ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /ERROR: +the server has refused the /,
    evidence: /WARNING: +the .* is unchanged/,
    text: 'the server refuses a setting, a limit, a group or the schema of an extension',
    nextStep: () => `correct that option, or run the statement of its log; ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /\.(database|init)\.sql:\d+: ERROR/,
    text: 'the SQL for a database fails',
    nextStep: () => 'correct its initSql or extensions, and apply',
  },
  {
    pattern: /^warning: a pooler in transaction mode/,
    isWait: true,
    text: 'it connects through a pooler in transaction mode',
    nextStep: () => USE_DIRECT_ADDRESS,
  },
];

const KNOWN_ERRORS: readonly KnownError[] = [
  {
    pattern: /No space left on device|less than \d+ MiB free/,
    text: 'its volume is full',
    nextStep: ({ volumeRunbook }) => (volumeRunbook ? `see ${volumeRunbook}` : 'enlarge its PVC'),
  },
  {
    pattern: /SignatureDoesNotMatch|InvalidAccessKeyId/,
    text: 'the object store refuses its key',
    nextStep: () => "correct the keys in the Secret of the store's secretName, and delete the pod",
  },
  { pattern: /AccessDenied/, text: 'the object store denies access', nextStep: () => 'see docs/buckets.md' },
  {
    // the answer to a HEAD request has no body, and so no error code
    pattern: /StatusCode: 403/,
    text: 'the object store refuses its key, or denies access',
    nextStep: () => "correct the keys in the Secret of the store's secretName, or see docs/buckets.md",
  },
  {
    pattern: /NoSuchBucket/,
    text: 'the bucket does not exist',
    nextStep: () =>
      'correct the bucket of the store; create it only if it never had data, because an empty one restores nothing',
  },
  { pattern: /OutOfMemoryError/, text: 'Java runs out of memory', nextStep: () => 'raise resources.memory' },
  ...POSTGRES_JOB_ERRORS,
];

function finishedSearchErrors({ repeatSearch }: StatusEntry): KnownError[] {
  if (repeatSearch === undefined) return [];
  const text = 'it waits for the Job that searches for backups, which has completed';
  return [
    { pattern: /-backup-<hash> has (not )?looked for backups/, isWait: true, text, nextStep: () => repeatSearch },
  ];
}

function logsArguments({ namespace, pod, container, previous }: LogSource): string[] {
  return ['logs', `--namespace=${namespace}`, pod, `--container=${container}`, ...(previous ? ['--previous'] : [])];
}

/** Reads the logs of the first problems that have one. */
export async function withLogs(kubectl: Kubectl, entries: readonly StatusEntry[]): Promise<StatusEntry[]> {
  const sources = entries.flatMap(({ problems }) => problems.flatMap(({ log }) => log ?? [])).slice(0, MAX_LOGS);
  const limits = [`--tail=${MAX_LOG_LINES}`, `--limit-bytes=${MAX_LOG_BYTES}`];
  const texts = await Promise.all(sources.map((source) => kubectl.request([...logsArguments(source), ...limits])));
  const logs = new Map(sources.map((source, i) => [source, valueOrUndefined(texts[i])]));
  const explain = (entry: StatusEntry, problem: StatusProblem) => {
    if (!problem.log) return problem;
    const logsCommand = formatShellCommand(['kubectl', ...kubectl.contextArgs, ...logsArguments(problem.log)]);
    return withLogDiagnosis(
      entry,
      { ...problem, next: problem.next ?? `read its log: ${logsCommand}` },
      logs.get(problem.log),
    );
  };
  return entries.map((entry) => ({ ...entry, problems: entry.problems.map((problem) => explain(entry, problem)) }));
}

function withLogDiagnosis(entry: StatusEntry, problem: StatusProblem, log: string = ''): StatusProblem {
  const lastLine = log.trimEnd().split('\n').at(-1)!;
  const known = [...finishedSearchErrors(entry), ...KNOWN_ERRORS].find(({ pattern, isWait }) =>
    pattern.test(isWait ? lastLine : log),
  );
  const error = known?.evidence ?? known?.pattern ?? ERROR_MESSAGE;
  const lastWords = relevantLogLines(log, problem.log?.isSafeToPrint === true, error);
  if (!known) return { ...problem, lastWords };
  return {
    ...problem,
    lastWords,
    text: `${problem.text}: ${known.text}`,
    next: known.nextStep(entry),
    isSymptom: false,
  };
}

/** Returns the last explanation of a script and the last error, or else the last line. */
function relevantLogLines(log: string, isSafeToPrint: boolean, error: RegExp): string[] {
  // indented lines continue an error, and a wait is over if other lines follow it
  const lines = log.split('\n').filter((line) => /^\S/.test(line));
  const current = lines.filter((line, i) => i === lines.length - 1 || !WAITING_MESSAGE.test(line));
  const lastMatching = (pattern: RegExp) => current.filter((line) => pattern.test(line)).slice(-1);
  const explanations = new Set([...lastMatching(SCRIPT_MESSAGE), ...(isSafeToPrint ? lastMatching(error) : [])]);
  const inOrder = [...explanations].sort((a, b) => current.lastIndexOf(a) - current.lastIndexOf(b));
  const relevant = inOrder.length === 0 && isSafeToPrint ? current.slice(-1) : inOrder;
  return relevant.map((line) => truncateLine(hideSecrets(line)));
}

function truncateLine(line: string): string {
  return line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH)}...` : line;
}
