import { Decision, headline, verdict } from './decision';
import { Flip, flipCondition } from './flips';
import { Origin, reasonsOf, Report } from './report';

type Row = readonly [subject: string, text: string];
type Section = readonly [label: string, rows: Row[]];

const LABEL_WIDTH = 10;
const LINE_WIDTH = 120;
const ORIGINS: readonly Origin[] = ['declared', 'recorded', 'set', 'assumed'];

/** Formats a decision for a terminal. */
export function reportText(report: Report): string[] {
  const { subject, decision, flips } = report;
  const flipped: Section = ['flips', flipRows(flips)];
  const remains: Section = ['remains', remainingRows(decision, flips)];
  const sections: Section[] = [
    ['because', [
      ...grouped('everywhere', decision.gaps.map(({ text }) => text)),
      ...decision.candidates.flatMap((candidate) => grouped(candidate.mechanism.title, reasonsOf(candidate, decision))),
    ]],
    ...decision.chosen ? [remains, flipped] : [flipped, remains],
  ];
  const width = Math.max(...sections.flatMap(([, rows]) => rows.map(([first]) => first.length))) + 2;
  return [
    `${titleOf(report)}: ${headline(decision)}`,
    ...sections.flatMap(([label, rows]) => labelled(label, rows.map(([first, text]) => first.padEnd(width) + text))),
    ...ORIGINS.flatMap((origin) => labelled(origin, wrapped([
      ...report.answers.filter((answer) => answer.origin === origin).map(({ name, value }) => `${name}=${value}`),
      ...origin === 'recorded' && report.answers.some((answer) => answer.origin === origin) ? [`  (in ${subject.file})`] : [],
      ...origin === 'assumed' ? hintFor(report) : [],
    ]))),
  ];
}

/** `PostgreSQL`, `orders (PostgreSQL)`. */
export function titleOf({ subject: { name, system } }: Report): string {
  return name === system.id ? system.title : `${name} (${system.title})`;
}

/** `YES, Strimzi 1.2` or `NO`: the place for a NO matters less in a list of flips. */
export function shortVerdict(decision: Decision): string {
  return decision.chosen ? verdict(decision) : 'NO';
}

function flipRows(flips: readonly Flip[]): Row[] {
  if (flips.length === 0) return [['never', 'no single answer changes it']];
  const verdicts = [...new Set(flips.map(({ decision }) => shortVerdict(decision)))];
  return verdicts.flatMap((one) => grouped(`to ${one}`, flips.filter(({ decision }) => shortVerdict(decision) === one).map((flip) => `if ${flipCondition(flip)}`)));
}

/** A NO leaves no risks on Kubernetes, so those of the first flip are shown. */
function remainingRows(decision: Decision, flips: readonly Flip[]): Row[] {
  const [first] = flips;
  const texts = ({ risks }: Decision) => risks.map(({ text }) => text);
  if (decision.chosen) return grouped('with it', decision.risks.length > 0 ? texts(decision) : ['no known risk']);
  return [...grouped('now', texts(decision)), ...first ? grouped(flips.length > 1 ? 'after the first flip' : 'after that', texts(first.decision)) : []];
}

function hintFor({ answers }: Report): string[] {
  return answers.some(({ origin }) => origin === 'assumed') ? ['  (change: --set onCall=always)'] : [];
}

function grouped(subject: string, texts: readonly string[]): Row[] {
  return texts.map((text, i) => [i === 0 ? subject : '', text]);
}

function labelled(label: string, lines: readonly string[]): string[] {
  return lines.map((line, i) => `  ${(i === 0 ? label : '').padEnd(LABEL_WIDTH)}${line}`);
}

function wrapped(words: readonly string[]): string[] {
  const lines: string[] = [];
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && longer.length <= LINE_WIDTH - LABEL_WIDTH) lines[lines.length - 1] = longer;
    else lines.push(word.trimStart());
  }
  return lines;
}
