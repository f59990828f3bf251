import { TrainingRequest } from './framework';
import { parseLauncher } from './launcher';
import { parseShellPipelines, Pipeline, SHELL_PROGRAM } from './shell';
import { StartedScript } from './started-scripts';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';

/** Programs that print what a script knows already, so that their pipe into `tee` hides no failed work. */
const REPORTER = /^(echo|printf|cat|date|env|printenv|ls|df|git|pip3?|nvidia-smi)$/;
/** Programs that may train, besides Python and the launchers. */
const TRAINER = /\.(py|sh)$|^\.\/|^(tune|trl|axolotl|llamafactory-cli|litgpt|yolo)$/;
/** What ends a script at the first failure. */
const ENDS_AT_FAILURE = /\bset\s+([-\w]+\s+)*(-[a-z]*e|-o\s+errexit)|\btrap\b.*\bERR\b/;
const READS_EXIT_CODE = /\$\{?\?|PIPESTATUS/;
/** A command after `||` that fails, or notes the failure in a variable. */
const REPORTS_FAILURE = /^[({ ]*((exit|return)\b(?! 0)|false|kill|die|fail|fatal|error|abort|\w+=)/;
/** A command that replaces the shell, prepares or describes the environment, or has its code in the script. */
const HIDES_NOTHING = /(^| )(exec |pip3? |<<|accelerate (env|config))/;
const ERREXIT_OPTION = /^(-[a-z]*e[a-z]*|errexit)$/;

/** Refuses a script that replaces the exit code of a trainer with that of another command. */
export function checkHiddenFailures({ path, args }: TrainingRequest, scripts: StartedScript[]): void {
  const what = args ? 'args' : 'command';
  for (const { text, options, file } of scripts) {
    const pipelines = parseShellPipelines(text);
    const report = (kind: string, stage: string[] | undefined, place: string, change: string) => {
      if (stage === undefined) return;
      const problem = `${file ?? 'the script'} has "${stage.join(' ')}" ${place}, so the run would count as complete if that fails`;
      refuseUnlessAccepted(Rule.DATA_INTEGRITY, `${what}: ${kind}`, { path, what, problem, change });
    };
    if (!/pipefail|PIPESTATUS/.test(options.join() + text)) {
      const change = file
        ? `start it with bash -o pipefail ${file}`
        : `begin ${what} with 'bash', '-o', 'pipefail', '-c'`;
      report('pipe', findStageBeforeFilter(pipelines), 'before a pipe without pipefail', change);
    }
    report('||', findStageBeforeFallback(pipelines), 'before ||', 'remove that fallback, or end it with exit 1');
    report('&', findStageInBackground(pipelines), 'in the background', 'write wait $! for each such command');
    if (READS_EXIT_CODE.test(text)) continue;
    const isTurnedOn = options.some((word) => ERREXIT_OPTION.test(word)) || ENDS_AT_FAILURE.test(text);
    const change = `begin ${file ?? 'the script'} with set -e`;
    if (!isTurnedOn) {
      report('statement', findStageBeforeStatement(pipelines), 'before a statement without set -e', change);
    }
    const afterOff = parseShellPipelines(/\bset \+e\b(.*?)(\bset -e\b|$)/s.exec(text)?.slice(1).join('') ?? '');
    report('statement', findStageBeforeStatement(afterOff), 'after set +e', 'remove set +e');
    const beforeAnd = findStageBeforeStatement(pipelines, '&&');
    report('&&', beforeAnd, 'before &&, where set -e has no effect', 'write ; instead of &&');
  }
}

function isTrainer(stage: string[]): boolean {
  const capturesOutput = /^(\w+=|export$)/.test(stage[0]) && stage.some((word) => /^\w+=(\$\(|`)/.test(word));
  if (capturesOutput || (REPORTER.test(stage[0]) && stage[0] !== 'env')) return false;
  const program = stage.find((word) => !/^(then|else|do|time|\w+=.*)$/.test(word) && !SHELL_PROGRAM.test(word)) ?? '';
  return TRAINER.test(program) || stage.some((_, at) => parseLauncher(stage.slice(at)).by !== 'other');
}

/** Returns the first command that may be a trainer, and that has its exit code replaced by that of a filter. */
function findStageBeforeFilter(pipelines: Pipeline[]): string[] | undefined {
  return pipelines.find(({ commands: [first, ...filters] }) => {
    const isLogged = filters.some(([program]) => program === 'tee');
    return filters.length > 0 && !REPORTER.test(first[0]) && (isLogged || isTrainer(first));
  })?.commands[0];
}

function findTrainer({ commands }: Pipeline): string[] | undefined {
  if (/^(if|elif|while|until)$/.test(commands[0][0])) return undefined;
  return commands.find((stage) => isTrainer(stage) && !HIDES_NOTHING.test(stage.join(' ')));
}

/** Returns the first command that may be a trainer, if the commands after its `||` neither fail nor train. */
function findStageBeforeFallback(pipelines: Pipeline[]): string[] | undefined {
  let trainer: string[] | undefined;
  let depth = 0;
  let isFallback = false;
  for (const pipeline of pipelines) {
    const words = pipeline.commands[0].join(' ');
    if (isFallback && REPORTS_FAILURE.test(words)) trainer = undefined;
    if (isFallback) depth += Number(/^[({]/.test(words)) - Number(/^[^({]*[)}]$|^[({].*[)}]$/.test(words));
    const own = findTrainer(pipeline);
    if (own) [trainer, isFallback, depth] = [own, false, 0];
    if (pipeline.end === '||') {
      isFallback = true;
    } else if (pipeline.end !== '&&' && depth <= 0) {
      if (trainer && isFallback) return trainer;
      [trainer, isFallback, depth] = [undefined, false, 0];
    }
  }
  return undefined;
}

/** Returns a trainer in the background if the script only waits for all its commands, which always succeeds. */
function findStageInBackground(pipelines: Pipeline[]): string[] | undefined {
  const waits = pipelines.map(({ commands: [words] }) => words).filter((words) => words.includes('wait'));
  if (waits.length === 0 || waits.some((words) => words.at(-1) !== 'wait')) return undefined;
  return pipelines.map((each) => (each.end === '&' ? findTrainer(each) : undefined)).find(Boolean);
}

/**
 * Returns the last command that may be a trainer, if the script continues after its failure.
 * @param before the operator that must follow the command
 */
function findStageBeforeStatement(pipelines: Pipeline[], before?: string): string[] | undefined {
  // Whether another statement runs after the current one, and after each `if` around it.
  let continues = false;
  const afterBlocks: boolean[] = [];
  let listEnd = ';';
  for (const [index, { commands, end }] of [...pipelines.entries()].reverse()) {
    const [first] = commands[0];
    if (end !== '&&') listEnd = end;
    // The script leaves after a success, so the next statements are for a failure.
    if (pipelines[index - 1]?.end === '&&' && /^(exit|break|return)$/.test(first)) listEnd = '||';
    const trainer = findTrainer(pipelines[index]);
    if (trainer && continues && listEnd === ';' && end === (before ?? end)) return trainer;
    if (pipelines[index - 1]?.end === '&&') continue;
    if (first === 'if') afterBlocks.pop();
    if (first === 'fi') afterBlocks.push(continues);
    else if (/^(else|elif)$/.test(first)) continues = afterBlocks.at(-1) ?? false;
    else if (!/^(esac|[})]|exit)$/.test(commands[0].join(' '))) continues = true;
  }
  return undefined;
}
