import { groupList, placementPicture } from './picture';
import { ScenarioResult, Scenarios } from './scenarios';
import { BACKUPS_NOTE, verdictBadge, judgementDetails, reasonParagraph } from './verdicts';
import { Html, html, jsonElement } from '../../command/html';
import { EVENT_LABELS, EventName, EVENTS, SITE_LOSS_LABEL, SystemReport } from '../../model/report';

/**
 * The id of a system's section, or of one of its findings. It contains no text from the manifests, and is unique if two
 * systems have one name.
 */
export function elementId(index: number, event?: EventName): string {
  return `system-${index + 1}${event === undefined ? '' : `-${event}`}`;
}

/** The section of a system: its findings beside its picture, then its accepted risks and sources. */
export function systemSection(system: SystemReport, index: number, hasOverview: boolean): Html {
  const id = elementId(index);
  const scenarios = new Scenarios(system);
  // The findings add the placements that the pictures show, so they are written first.
  const findings = EVENTS.map((event) => findingBlock(system, event, elementId(index, event), scenarios));
  return html`<article class="card system" id="${id}" aria-labelledby="${id}-name">
    <header>
      <h2 id="${id}-name">${system.name}${system.namespace !== undefined && html` <small>in ${system.namespace}</small>`}</h2>
      <p>${[system.summary, system.environment].filter(Boolean).join(' · ')}</p>
      ${hasOverview && html`<a href="#overview">All systems</a>`}
    </header>
    <div class="columns">
      ${system.placement.zones.length > 0 && whatIfPanel(system, elementId(index, EVENTS[0]), scenarios)}
      <div class="findings"><h3>Worst case of each event</h3>${findings}${siteLossBlock(system)}${BACKUPS_NOTE}</div>
    </div>
    ${risksBlock(system)}
    ${sourcesBlock(system)}
  </article>`;
}

/** The pictures, of which one is visible, and the result of the chosen incident. */
function whatIfPanel(system: SystemReport, skipTargetId: string, scenarios: Scenarios): Html {
  const pictures = scenarios.placements.values.map(
    (_, index) => html`<div class="picture"${index > 0 && html` hidden`}>
    <p class="caption">${caption(system, index, scenarios)}</p>
    ${placementPicture(index, system.groups, scenarios)}
  </div>`,
  );
  return html`<div class="what-if">
    <h3>Placement</h3>
    <a class="skip" href="#${skipTargetId}">Skip the picture</a>
    ${pictures}
    <div class="outcome">
      <div role="status"><p class="hint">Lose a zone or a node, or drain a node, to see what still serves.</p></div>
      <div class="details"></div>
      <button type="button" class="reset" hidden>Reset</button>
    </div>
    ${groupList(system.groups)}
    ${scenarios.results.values.map(outcomeTemplate)}
    ${jsonElement(scenarios.all.values)}
  </div>`;
}

function caption({ events, running }: SystemReport, index: number, scenarios: Scenarios): string {
  if (index === 0) {
    return running
      ? 'The placement of the Pods in the input.'
      : 'The most crowded placement that the manifests permit.';
  }
  const worstFor = EVENTS.filter(
    (event) => events[event].worst && scenarios.addPlacement(events[event].worst.placement) === index,
  );
  return `A permitted placement with the worst case for: ${worstFor.map((event) => EVENT_LABELS[event]).join(', ')}.`;
}

function findingBlock(system: SystemReport, event: EventName, id: string, scenarios: Scenarios): Html {
  const finding = system.events[event];
  const scenario =
    finding.worst && scenarios.add(finding.worst.incident, scenarios.addPlacement(finding.worst.placement));
  const showButton = html`<button type="button" data-scenario="${scenario}" aria-pressed="false" aria-label="Show ${EVENT_LABELS[event]}">Show</button>`;
  return html`<div class="finding" id="${id}" tabindex="-1">
    <p class="of-system">${system.name}</p>
    <div class="bar"><h4>${EVENT_LABELS[event]}</h4> ${verdictBadge(finding.verdict)} ${scenario !== undefined && showButton}</div>
    ${reasonParagraph(finding)}
    ${finding.accepted !== undefined && html`<p class="accepted"><b>Accepted:</b> ${finding.accepted}</p>`}
    ${judgementDetails(finding)}
  </div>`;
}

/** The finding for a lost site. It has no picture, because the other site is not in the input. */
function siteLossBlock({ siteLoss: judgement }: SystemReport): Html | false {
  return (
    judgement !== undefined &&
    html`<div class="finding">
    <div class="bar"><h4>${SITE_LOSS_LABEL}</h4> ${verdictBadge(judgement.verdict)}</div>
    ${reasonParagraph(judgement)}
    ${judgementDetails(judgement)}
  </div>`
  );
}

/**
 * Renders the result of an incident as a `<template>`. The page's script copies its elements, so that it never turns a
 * string into markup.
 */
function outcomeTemplate(result: ScenarioResult): Html {
  const worst =
    result.worst &&
    html`<p class="worst">This is not the worst case of the event, which is ${verdictBadge(result.worst)}</p>`;
  return html`<template>${verdictBadge(result.verdict)}<div>${reasonParagraph(result)}${worst}</div>${judgementDetails(result)}</template>`;
}

function risksBlock(system: SystemReport): Html | false {
  return (
    system.risks.length > 0 &&
    html`<div class="risks">
    <h3>Accepted risks</h3>
    <dl>${system.risks.map(({ rule, reason }) => html`<div class="accepted"><dt><code>${rule}</code></dt><dd>${reason}</dd></div>`)}</dl>
  </div>`
  );
}

function sourcesBlock(system: SystemReport): Html | false {
  const source = (url: string) =>
    url.startsWith('https://') ? html`<a href="${url}" rel="noreferrer">${url.slice('https://'.length)}</a>` : url;
  return (
    system.sources.length > 0 &&
    html`<div class="sources">
    <h3>Sources</h3>
    <ul>${system.sources.map((url) => html`<li>${source(url)}</li>`)}</ul>
  </div>`
  );
}
