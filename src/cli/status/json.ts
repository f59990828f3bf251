import { Conclusion } from './conclusion';
import { StatusEntry, isPassingState, Status, StatusProblem, withCausesFirst } from './report';
import { printableJson } from '../command/printable';

/** The version of the format. It changes only if programs that read the former one would misread the new one. */
const FORMAT_VERSION = 1;

/** Formats the status as JSON for programs. docs/commands/status.md describes the format. */
export function formatJson(
  { context, namespace, entries, leftovers, unread, notJudged }: Status,
  { passed, text }: Conclusion,
): string {
  const report = {
    format: FORMAT_VERSION,
    context,
    namespace,
    passed,
    conclusion: text,
    entries: entries.map(entryJson),
    leftovers,
    unread,
    notJudged,
  };
  return printableJson(report);
}

function entryJson({
  type,
  name,
  namespace,
  title,
  state,
  summary,
  problems,
  members,
  survives,
  drains,
  wasAsked,
  unasked,
}: StatusEntry) {
  return {
    type,
    name,
    namespace,
    title,
    state,
    summary: summary.join('; '),
    problems: problems.map(problemJson),
    cause: isPassingState(state) ? undefined : withCausesFirst(problems).map(problemJson)[0],
    members,
    survives,
    drains,
    wasAsked,
    unasked,
  };
}

function problemJson({ state, subjects, text, next, lastWords }: StatusProblem) {
  return { state, subjects, text, next, lastWords };
}
