import { Html, html } from './html';
import { idOf } from './system';
import { badge } from './verdicts';
import { EVENT_WORDS, EventName, EVENTS, SystemReport } from '../report';

/** A table of all systems and events. Each verdict links to its finding. */
export function overview(systems: readonly SystemReport[]): Html {
  const heading = (event: EventName) => {
    const serving = systems.filter(({ events }) => events[event].verdict === 'serves').length;
    return html`<th scope="col">${EVENT_WORDS[event]} <small>${serving} of ${systems.length} ${serving === 1 ? 'serves' : 'serve'}</small></th>`;
  };
  return html`<section class="card overview" id="overview" aria-label="All systems">
    <table>
      <thead><tr><th scope="col">system</th>${EVENTS.map(heading)}</tr></thead>
      <tbody>${systems.map(row)}</tbody>
    </table>
  </section>`;
}

function row({ name, namespace, summary, events }: SystemReport, index: number): Html {
  const cell = (event: EventName) => html`<td>
    <a href="#${idOf(index, event)}">${badge(events[event].verdict)}</a>${events[event].accepted !== undefined && html` <small>accepted</small>`}
  </td>`;
  return html`<tr>
    <th scope="row"><a href="#${idOf(index)}">${name}</a> <small>${namespace !== undefined && `${namespace} · `}${summary}</small></th>
    ${EVENTS.map(cell)}
  </tr>`;
}
