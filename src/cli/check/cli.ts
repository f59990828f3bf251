import { Arguments, parseArguments } from './arguments';
import { compareSides, pairEnvironments } from './environments';
import { readAcceptedFindings } from './input/accepted';
import { checkHasManifests } from './input/empty-side';
import { readSides } from './input/read-sides';
import { Side } from './input/sides';
import { formatGithubReport } from './output/github';
import { formatJsonReport } from './output/json';
import { formatMarkdownReport } from './output/markdown';
import { reportOfObjects, reportOfProgram } from './output/report';
import { formatTextReport } from './output/text';
import { isUnlisted, needsNoComment } from './output/unlisted';
import { explainFindings } from './program/explain';
import { decideVerdict } from './verdict';
import { stringifyJson } from '../../core/manifests/json-text';
import { Note } from '../../core/manifests/read/manifests';
import { compareAccess } from '../access/changes';
import { OutputFormat } from '../command/arguments';
import { VerdictPatterns } from '../command/color';
import { CommandResult } from '../command/result';
import { notesOfReadFiles } from '../repository/repository';

export const VERDICTS: VerdictPatterns = {
  good: /^(can be applied|nothing changes)\b|(?<=^ {2})ok\b/gm,
  doubtful:
    /(?<=^ {2})(data movement|downtime|survives less|not judged|review)\b|^(no problem found|nothing fails), but .*/gm,
  bad: /(?<=^ {2})(destroys data|forbidden by Kubernetes|impossible|needs two steps|STOP)\b|^must not be applied.*/gm,
};

/** Runs the command `check` with its arguments. */
export function run(args: string[]): CommandResult {
  const options = parseArguments(args);
  const { exitCode, formatReport } = check(options);
  return { exitCode, out: formatReport(options.format), err: '' };
}

/** Compares the manifests, and returns the exit code and a function that formats the report. */
export function check(options: Arguments): { exitCode: number; formatReport(format: OutputFormat): string } {
  const { previous, next, allowedRules, acceptedFile, strict, listsAll } = options;
  const { before, after } = readSides(options, true);
  checkHasManifests(after, next);
  const environments = pairEnvironments({ before, after });
  const verdict = decideVerdict(
    compareSides({ before, after }, environments),
    allowedRules,
    { strict, failOn: options.failOn, accepted: readAcceptedFindings(next, acceptedFile) },
    compareAccess(environments),
  );
  const collectNotes = (select: (side: Side) => Note[]) => {
    const notes = [before, after].flatMap((side) =>
      select(side).map((note) => ({ ...note, file: side.displayPath(note.file) })),
    );
    return [...new Map(notes.map((note) => [stringifyJson(note), note])).values()];
  };
  const unlisted = new Set(
    listsAll
      ? []
      : verdict.findings.filter((one) => !one.isUnwantedRestart && (one.implied || (!strict && isUnlisted(one)))),
  );
  const explanation = explainFindings(verdict.findings, environments);
  const ofProgram = explanation && reportOfProgram(verdict, explanation, unlisted, strict);
  const report = (listsAll ? undefined : ofProgram) ?? reportOfObjects(verdict, unlisted);
  const formats = {
    text: () =>
      formatTextReport(
        report,
        collectNotes(notesOfReadFiles),
        after.skipped.map(({ file }) => file),
      ),
    json: () =>
      formatJsonReport(
        verdict,
        previous,
        next,
        collectNotes(({ notes }) => notes),
        ofProgram?.constructs ?? [],
      ),
    markdown: () =>
      needsNoComment(verdict) && !listsAll
        ? ''
        : formatMarkdownReport(
            report,
            next,
            collectNotes(({ notes }) => notes),
          ),
    github: () => formatGithubReport(verdict, strict, unlisted),
  };
  return { exitCode: verdict.exitCode, formatReport: (format) => formats[format]() };
}
