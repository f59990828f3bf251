import { createHash } from 'crypto';
import { join } from 'path';
import { elementId, systemSection } from './system';
import { BACKUPS_NOTE, verdictBadge, verdictLegend } from './verdicts';
import { formatCount } from '../../../core/guarantees/words';
import { scriptReader } from '../../../core/script/script-folder';
import { formatExternalSystem } from '../../command/external';
import { html, Html } from '../../command/html';
import { EVENT_LABELS, EventName, EVENTS, NotJudged, Report, SystemReport } from '../../model/report';
import { groupByReason } from '../grouping';
import { describeUnlisted } from '../result';

const readScript = scriptReader(join(__dirname, 'scripts'));

/**
 * The page of `--html`: one file that loads nothing else. Only the what-ifs need its script.
 *
 * @param input the files or folders that were read, as the user named them
 */
export function htmlPage(report: Report, input: string, cost: Html | false = false): string {
  const { systems } = report;
  const hasOverview = systems.length > 1;
  // Browsers hash the text after they have normalized its line ends.
  const [style, code] = ['page.css', 'page.mjs'].map((name) => readScript(name).replace(/\r\n/g, '\n'));
  return html`<!doctype html>
    <html lang="en">
    <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="${new Html(contentSecurityPolicy(style, code))}">
      <meta http-equiv="x-dns-prefetch-control" content="off">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>What the data systems survive: ${input}</title>
      <link rel="icon" href="data:,">
      <style>${new Html(style)}</style>
    </head>
    <body>
      <header class="title">
        <h1>What the data systems survive</h1>
        <p>
          ${formatCount(systems.length, 'data system')} in <code>${input}</code>, judged by <code>cdk8s-data survives</code>
          from the manifests alone. Each verdict is the worst case among the placements that they permit.
          ${cost && html`<a href="#cost">What they cost</a> is at the end.`}
        </p>
      </header>
      <main>
        ${hasOverview && [overviewTable(systems), verdictLegend()]}
        ${notJudgedSection(report)}
        ${systems.map((system, index) => systemSection(system, index, hasOverview))}
        ${!hasOverview && verdictLegend()}
        ${cost}
      </main>
      <script type="module">${new Html(code)}</script>
    </body>
    </html>
  `.markup;
}

/**
 * Permits the page's own style and script, and no request. The empty icon keeps browsers from asking a web server for
 * one.
 */
function contentSecurityPolicy(style: string, code: string): string {
  const hash = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
  return `default-src 'none'; style-src ${hash(style)}; script-src ${hash(code)}; img-src data:; base-uri 'none'; form-action 'none'`;
}

function notJudgedSection({ notes: allNotes, notJudged: unjudged, external = [] }: Report): Html | false {
  const listed = new Set(unjudged.filter(({ object }) => object === undefined).map(({ name }) => name));
  const notes = allNotes.filter(({ file }) => !listed.has(file));
  const entries = groupByReason(unjudged).flat();
  const likely = entries.filter(({ data }) => data === 'likely');
  const others = entries.filter(({ data }) => data !== 'likely');
  const item = ({ name, reason, next }: NotJudged) =>
    html`<li><code>${name}</code> may hold data: ${reason}. Next: ${next}.</li>`;
  return (
    notes.length + unjudged.length + external.length > 0 &&
    html`<section class="card not-judged" aria-labelledby="not-judged">
    <h2 id="not-judged">Not judged</h2>
    <ul>
      ${likely.map(item)}
      ${external.map((system) => html`<li><code>${formatExternalSystem(system)}</code> is external.</li>`)}
      ${notes.map((note) => html`<li><code>${note.file}:${note.line}</code>: ${note.text}</li>`)}
    </ul>
    ${others.length > 0 && html`<details><summary>${describeUnlisted(others.length)}</summary><ul>${others.map(item)}</ul></details>`}
  </section>`
  );
}

/** A table of all systems and events. Each verdict links to its finding. */
function overviewTable(systems: readonly SystemReport[]): Html {
  const heading = (event: EventName) => {
    const serving = systems.filter(({ events }) => events[event].verdict === 'serves').length;
    return html`<th scope="col">${EVENT_LABELS[event]} <small>${serving} of ${systems.length} ${serving === 1 ? 'serves' : 'serve'}</small></th>`;
  };
  return html`<section class="card overview" id="overview" aria-label="All systems">
    <table>
      <thead><tr><th scope="col">system</th>${EVENTS.map(heading)}</tr></thead>
      <tbody>${systems.map(overviewRow)}</tbody>
    </table>
    ${BACKUPS_NOTE}
  </section>`;
}

function overviewRow({ name, namespace, environment, summary, events }: SystemReport, index: number): Html {
  const cell = (event: EventName) => html`<td>
    <span class="event">${EVENT_LABELS[event]}</span><a href="#${elementId(index, event)}">${verdictBadge(events[event].verdict)}</a>${events[event].accepted !== undefined && html` <small>accepted</small>`}
  </td>`;
  return html`<tr>
    <th scope="row"><a href="#${elementId(index)}">${name}</a> <small>${[environment, namespace, summary].filter(Boolean).join(' · ')}</small></th>
    ${EVENTS.map(cell)}
  </tr>`;
}
