// Generates docs/reference/what-charts-survive.md from the manifests in a folder, which are not part of this repository.
// The page names the commands.
import { filesOf, judge, Judged } from './charts/judged';
import { SetUp } from './charts/set-ups';
import { HELM_FLAGS, helmFlag, isChart } from './charts/source';
import { head, row } from './markdown';
import { EVENT_LABELS, EventName, EVENTS, SystemReport, VERDICT_LABELS } from '../src/cli/model/report';
import { DecidingField, Judgement } from '../src/support/model/verdict';

/** A shell script that writes the manifests of all set-ups to the current folder. */
export function commands(setUps: Record<string, SetUp[]>): string {
  const files = Object.values(setUps).flat().flatMap(filesOf);
  return [`FLAGS='${HELM_FLAGS}'`, ...files.map(({ name, command }) => `${command} > ${name}`), ''].join('\n');
}

export function chartsMarkdown(setUps: Record<string, SetUp[]>, folder: string): string {
  const chapters = Object.entries(setUps).map(([title, ofChapter]) => ({
    title,
    judged: ofChapter.map((setUp) => judge(setUp, folder)),
  }));
  const all = chapters.flatMap(({ judged }) => judged);
  return [
    '# What charts survive',
    '',
    `The verdicts of [\`cdk8s-data survives\`](../commands/survives.md) for ${all.length} public Helm charts and examples of operators, with their default values unless`,
    'the command sets others.',
    '',
    'This is no ranking, and no list of defects. Defaults and examples are written to start on any cluster, also on one node, so most of them leave',
    'placement and synchronous replication to you. This page shows what follows from that, and which values change it.',
    '',
    '- A verdict is the worst case among the placements that the manifests permit in three zones. A preferred anti-affinity usually spreads pods, but',
    "  doesn't guarantee it.",
    '- "Loses last writes" is the verdict "loses data" where only the writes are lost that an asynchronous replica had not received. Many applications',
    '  accept that in return for faster writes.',
    '- The verdicts come from the manifests and from the documented defaults of each system and operator. These set-ups were not run on a cluster.',
    '- Each set of suggested values was applied and judged again. Required placement rules need enough nodes and zones, or pods stay Pending.',
    '',
    '**On a running system, these values can delete data or block writes.** Run `survives` on its manifests, and [follow the steps](../commands/survives.md#apply-a-change-to-a-running-system).',
    '',
    ...head('set-up', ...EVENTS.map((event) => EVENT_LABELS[event])),
    ...all.flatMap(({ setUp, systems }) =>
      systems.map(({ before }) =>
        row(
          `[${setUp.title}](#${setUp.id})${systems.length > 1 ? `: ${before.name}` : ''}`,
          ...EVENTS.map((event) => wordsOf(before.events[event])),
        ),
      ),
    ),
    '',
    '## Repeat a result',
    '',
    'Pipe a command of this page into `npx cdk8s-data survives -`. The Helm commands use this variable (in zsh, write `$=FLAGS`):',
    '',
    '```sh',
    `FLAGS='${HELM_FLAGS}'`,
    '```',
    '',
    'This page is generated from the full output of all commands. The set-ups are listed in `build/charts/set-ups.ts`. For the committed page,',
    'Helm 4.2 rendered each chart from its source at the tag of that version.',
    '',
    '```sh',
    'npm run generate -- charts-script ../charts && (cd ../charts && sh -e render.sh)',
    'npm run generate -- charts ../charts',
    '```',
    '',
    ...chapters.flatMap(({ title, judged }) => [`## ${title}`, '', ...judged.flatMap(section)]),
  ].join('\n');
}

function section({ setUp, systems }: Judged): string[] {
  const { id, title, source, note, mend } = setUp;
  const version = isChart(source)
    ? `Chart \`${source.name}\` ${source.version}`
    : `\`${source.project}\` at ${source.ref}`;
  const what = isChart(source) ? 'values' : 'fields';
  return [
    `### <a id="${id}"></a>${title}`,
    '',
    `${version}.${note === undefined ? '' : ` ${note}`}`,
    '',
    ...block('sh', [filesOf(setUp)[0].command]),
    ...systems.flatMap(({ before, after }) => [
      `**${before.summary}.** ${settings(before)}`,
      '',
      ...head('event', 'verdict', 'why', ...(mend ? [`with the ${what} below`] : ['what helps'])),
      ...rowsOf(before, (event) => (mend ? outlook(after.events[event]) : (before.events[event].change ?? ''))),
      '',
    ]),
    ...(mend
      ? block(
          'text',
          mend.map((value) => (isChart(source) ? helmFlag(value) : value.replace('.', ' ').replace('=', ': '))),
        )
      : []),
  ];
}

/**
 * The command has one verdict for all losses. A comparison of projects must distinguish the last writes from the whole
 * database.
 */
function wordsOf({ verdict, reason }: Judgement): string {
  return verdict === 'loses-data' && /asynchronous/.test(reason) ? 'loses last writes' : VERDICT_LABELS[verdict];
}

function outlook(judgement: Judgement): string {
  return judgement.change === undefined ? wordsOf(judgement) : `${wordsOf(judgement)}; next, ${judgement.change}`;
}

/** One row for all events with the same cells. */
function rowsOf({ events }: SystemReport, last: (event: EventName) => string): string[] {
  const rows = new Map<string, { cells: string[]; names: string[] }>();
  for (const event of EVENTS) {
    const cells = [wordsOf(events[event]), events[event].reason, last(event)];
    rows.set(cells.join(), { cells, names: [...(rows.get(cells.join())?.names ?? []), EVENT_LABELS[event]] });
  }
  return [...rows.values()].map(({ cells, names }) => row(names.join(', '), ...cells));
}

/** The fields that decide any verdict, by object. */
function settings({ events }: SystemReport): string {
  const fields = EVENTS.flatMap((event) => events[event].fields);
  const text = ({ path, value }: DecidingField) =>
    `\`${path.replace(/^spec\.(template\.spec\.)?/, '')}\`: ${value ?? 'not set'}`;
  const ofObject = (name: string) => [...new Set(fields.filter(({ object }) => object === name).map(text))].join('; ');
  return [
    'The deciding fields:\n',
    ...[...new Set(fields.map(({ object }) => object))].map((name) => `- ${name}: ${ofObject(name)}`),
  ].join('\n');
}

function block(language: string, lines: string[]): string[] {
  return ['```' + language, ...lines, '```', ''];
}
