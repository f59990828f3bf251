/*
 * Completes problems with the end of a container's log.
 */

import { StatusEntry, LogSource, StatusProblem } from './report';
import { SUPPORTED_SYSTEMS } from '../../catalogue/systems';
import { hideSecrets } from '../../core/secrets/hide-secrets';
import { LogError } from '../../support/system-support';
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

export const SYSTEM_ERRORS = SUPPORTED_SYSTEMS.flatMap(({ logErrors = [] }) => logErrors);

const KNOWN_ERRORS: readonly LogError[] = [
  {
    pattern: /SignatureDoesNotMatch|InvalidAccessKeyId/,
    text: 'the object store refuses its key',
    nextStep: "correct the keys in the Secret of the store's secretName, and delete the pod",
  },
  { pattern: /AccessDenied/, text: 'the object store denies access', nextStep: 'see docs/stores.md#permissions' },
  {
    // the answer to a HEAD request has no body, and so no error code
    pattern: /StatusCode: 403/,
    text: 'the object store refuses its key, or denies access',
    nextStep: "correct the keys in the Secret of the store's secretName, or see docs/stores.md#permissions",
  },
  {
    pattern: /NoSuchBucket/,
    text: 'the bucket does not exist',
    nextStep:
      'correct the bucket of the store; create it only if it never had data, because an empty one restores nothing',
  },
  // not the option `-XX:+ExitOnOutOfMemoryError`, which servers log at their start
  { pattern: /\bOutOfMemoryError/, text: 'Java runs out of memory', nextStep: 'raise resources.memory' },
  ...SYSTEM_ERRORS,
];

function fullVolumeError({ volumeRunbook }: StatusEntry): LogError {
  const nextStep = volumeRunbook ? `see ${volumeRunbook}` : 'enlarge its PVC';
  return {
    pattern: /No space left on device|less than \d+ MiB free/,
    text: 'its volume is full',
    nextStep,
    isRootCause: true,
  };
}

function finishedSearchErrors({ repeatSearch }: StatusEntry): LogError[] {
  if (repeatSearch === undefined) return [];
  const text = 'it waits for the Job that searches for backups, which has completed';
  return [{ pattern: /-backup-<hash> has (not )?looked for backups/, isWait: true, text, nextStep: repeatSearch }];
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
  const known = [...finishedSearchErrors(entry), fullVolumeError(entry), ...KNOWN_ERRORS].find(({ pattern, isWait }) =>
    pattern.test(isWait ? lastLine : log),
  );
  const error = known?.evidence ?? known?.pattern ?? ERROR_MESSAGE;
  const lastWords = relevantLogLines(log, problem.log?.isSafeToPrint === true, error);
  if (!known) return { ...problem, lastWords };
  return {
    ...problem,
    lastWords,
    text: `${problem.text}: ${known.text}`,
    next: known.nextStep,
    isSymptom: false,
    isRootCause: known.isRootCause,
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
