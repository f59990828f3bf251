import { Arguments, parseArguments } from './arguments';
import { assessStatus } from './assess';
import { readClusterView, discoverCustomResources } from './collect';
import { statusConclusion } from './conclusion';
import { HealthChecks } from './deep';
import { formatJson } from './json';
import { Status } from './report';
import { progressLines, formatText } from './text';
import { formatRoundedDuration } from './view';
import { nearestWord } from '../../core/guarantees/nearest';
import { Host, processHost } from '../cluster/host';
import { Kubectl } from '../cluster/kubectl';
import { refuse } from '../command/arguments';
import { VerdictPatterns } from '../command/color';
import { joinBlocks } from '../command/lines';
import { CommandResult } from '../command/result';

const POLL_INTERVAL_SECONDS = 5;

export const VERDICTS: VerdictPatterns = {
  good: /(?<= {2})healthy(?= {2}|$)|^healthy(?=:)|can be drained/gm,
  doubtful: /(?<= {2})(at risk|unknown|leftovers)(?= {2}|$)|^unknown(?=,)/gm,
  bad: /(?<= {2})down(?= {2}|$)|^not healthy(?=:)|^do not drain|must not be drained/gm,
};

/** Runs the command `status` with its arguments. */
export async function run(args: string[], host: Host = processHost()): Promise<CommandResult> {
  const options = parseArguments(args);
  const startedAt = host.now();
  const kubectl = await Kubectl.open(host.kubectl, options);
  const discovery = await discoverCustomResources(kubectl);
  const namespace = options.allNamespaces ? undefined : (options.namespace ?? kubectl.defaultNamespace);
  const checks = new HealthChecks(kubectl, options.deep);
  let previousLines: string[] = [];
  for (;;) {
    const view = await readClusterView(kubectl, discovery, namespace, host.now);
    const status = await assessStatus(kubectl, checks, view, { ...options, namespace });
    refuseUnknownNode(status, options);
    const conclusion = statusConclusion(status, options);
    const waited = (host.now() - startedAt) / 1000;
    if (conclusion.isFinal || waited >= (options.waitSeconds ?? 0)) {
      const out = options.json
        ? formatJson(status, conclusion)
        : formatText(status, conclusion, options, kubectl.contextArgs);
      return { exitCode: conclusion.passed ? 0 : 1, out, err: '' };
    }
    const lines = progressLines(status, conclusion);
    const newLines = lines.filter((line) => !previousLines.includes(withoutFigures(line)));
    if (newLines.length > 0) {
      host.showProgress(joinBlocks([newLines.map((line) => `${formatRoundedDuration(waited).padStart(7)}  ${line}`)]));
    }
    previousLines = lines.map(withoutFigures);
    await host.sleep(POLL_INTERVAL_SECONDS * 1000);
  }
}

/** A cause is not new if only its age or a count has changed. */
function withoutFigures(line: string): string {
  return line.replace(/ \d+ (%|(s|min|h|full|sessions)\b)/g, '');
}

/**
 * Refuses a node that the cluster doesn't have. A misspelled node has no members, so its drain would be reported as
 * safe.
 */
function refuseUnknownNode({ nodes }: Status, { draining }: Arguments): void {
  if (draining === undefined || nodes === undefined || nodes.includes(draining)) return;
  const change = nodes.length > 0 ? `write --draining ${nearestWord(draining, nodes).word}` : 'check the context';
  refuse(`--draining ${draining}`, 'a node of the cluster', change);
}
