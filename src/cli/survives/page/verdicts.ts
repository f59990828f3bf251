import { formatCount } from '../../../core/guarantees/words';
import { DecidingField, Judgement, Verdict, VERDICTS } from '../../../support/model/verdict';
import { Html, html } from '../../command/html';
import { VERDICT_LABELS } from '../../model/report';
import { STEPS_TITLE } from '../steps';

/** Each verdict has a shape, so that it is recognizable without colour. The paths are drawn in a square of 16 units. */
const SHAPES: Readonly<Record<Verdict, string>> = {
  'serves': 'M3 8.5l3.5 3.5L13 4.5',
  'unknown': 'M5.5 5.5a2.5 2.5 0 1 1 3.8 2.1C8.5 8.1 8 8.6 8 9.5M8 13v.1',
  'pauses': 'M5.5 3.5v9M10.5 3.5v9',
  'drain-blocked': 'M8 2.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11M4.2 11.8l7.6-7.6',
  'stops-until-repaired': 'M4 4h8v8H4z',
  'loses-data': 'M4 4l8 8M12 4l-8 8',
};

const MEANINGS: Readonly<Record<Verdict, string>> = {
  'serves': 'Reads and writes continue, at most after an election or a failover. No acknowledged write is lost.',
  'unknown': "The manifests don't decide it. The reason says which information is missing.",
  'pauses': 'Some data or all writes wait until a stopped pod runs again. No person has to act.',
  'drain-blocked':
    'A PodDisruptionBudget (PDB) refuses an eviction although all pods are healthy, so the drain never ends.',
  'stops-until-repaired': 'Clients wait for a person or for the lost zone. No acknowledged write is lost.',
  'loses-data': 'Acknowledged writes are lost.',
};

export const BACKUPS_NOTE = html`<p class="hint">Backups are not judged: one may restore lost data, and a system that serves may have none.</p>`;

export function verdictBadge(verdict: Verdict): Html {
  const shape = html`<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${SHAPES[verdict]}"/></svg>`;
  return html`<span class="badge ${verdict}">${shape}${VERDICT_LABELS[verdict]}</span>`;
}

export function verdictLegend(): Html {
  return html`<details class="legend">
    <summary>What the verdicts mean</summary>
    <dl>${VERDICTS.map((verdict) => html`<div><dt>${verdictBadge(verdict)}</dt><dd>${MEANINGS[verdict]}</dd></div>`)}</dl>
  </details>`;
}

export function reasonParagraph({ reason }: Judgement): Html {
  return html`<p class="reason">${reason}</p>`;
}

/** The change that improves a verdict, its steps, and the fields that decide it. */
export function judgementDetails({ fields, change, steps }: Judgement): Html {
  const objects = [...new Set(fields.map(({ object }) => object))];
  const objectEntry = (name: string) =>
    html`<dt>${name}</dt>${fields.filter(({ object }) => object === name).map(fieldEntry)}`;
  const list = html`<details class="fields"><summary>${formatCount(fields.length, 'deciding field')}</summary><dl>${objects.map(objectEntry)}</dl></details>`;
  const stepList = steps && html`<ol class="steps">${steps.map((step) => html`<li>${step}</li>`)}</ol>`;
  return html`${change !== undefined && html`<p class="change"><b>Change:</b> ${change}${steps && `; ${STEPS_TITLE}:`}</p>`}${stepList}${fields.length > 0 && list}`;
}

function fieldEntry({ path, value }: DecidingField): Html {
  const breakable = path.split(/(?<=\.)/).map((step) => html`${step}<wbr>`);
  return html`<dd><code>${breakable}</code>${value === undefined ? html` <i>not set</i>` : html`<code>: <b>${value}</b></code>`}</dd>`;
}
