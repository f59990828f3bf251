// Runs in the browser. It shows the scenarios that the command has judged, and writes only text and copies of templates into the page.

/** @import { MemberState } from '../../../model/report.js' */
/** @import { Scenario } from '../scenarios.js' */

/** @type {Record<MemberState, { one: string, several: string }>} */
const STATE_WORDS = {
  'returns': { one: 'restarts elsewhere', several: 'restart elsewhere' },
  'returns-empty': { one: 'restarts empty', several: 'restart empty' },
  'waits': { one: 'stays down', several: 'stay down' },
  'stays': { one: 'is not evicted', several: 'are not evicted' },
};

/** The summary of a scenario counts the members in a state if there are more than this. */
const MOST_NAMES = 4;

/** @type {(parent: ParentNode, selector: string) => HTMLElement[]} */
const all = (parent, selector) => [...parent.querySelectorAll(selector)].filter((found) => found instanceof HTMLElement);

/** @type {(parent: ParentNode, selector: string) => HTMLElement} */
const first = (parent, selector) => /** @type {HTMLElement} */ (parent.querySelector(selector));

/** @type {(tag: string, className: string, ...content: (Node | string)[]) => HTMLElement} */
function element(tag, className, ...content) {
  const made = Object.assign(document.createElement(tag), { className });
  made.append(...content);
  return made;
}

/** @type {(box: HTMLElement, state?: string, words?: string) => void} */
function setState(box, state = '', words = state) {
  box.dataset.state = state;
  first(box, '.state').textContent = words;
}

/**
 * Marks the zones, nodes and members that a scenario affects, and removes all other marks.
 *
 * @type {(picture: HTMLElement, scenario?: Scenario) => void}
 */
function mark(picture, scenario) {
  for (const zone of all(picture, '.zone')) setState(zone, scenario?.lostZones?.includes(zone.dataset.zone ?? '') ? 'lost' : '');
  for (const node of all(picture, '.node')) {
    const name = node.dataset.node ?? '';
    if (scenario?.lostNodes?.includes(name)) setState(node, 'lost');
    else setState(node, scenario?.drainedNode === name ? 'drained' : '');
  }
  const states = new Map(scenario?.members);
  for (const member of all(picture, '.member')) {
    const state = states.get(member.dataset.member ?? '');
    setState(member, state, state && STATE_WORDS[state].one);
  }
}

/**
 * The incident that is marked in a picture: `zone 1 lost`.
 *
 * @type {(picture: HTMLElement) => string}
 */
function incidentIn(picture) {
  return all(picture, ':is(.zone, .node):not([data-state=""])').map((box) => `${first(box, '.name').textContent} ${box.dataset.state}`).join(', ');
}

/**
 * The picture in words, also for screen readers.
 *
 * @type {(scenario: Scenario, total: number) => string}
 */
function summaryOf({ members }, total) {
  const running = total - members.filter(([, state]) => state !== 'stays').length;
  const affected = Object.entries(STATE_WORDS).flatMap(([state, { one, several }]) => {
    const names = members.filter((member) => member[1] === state).map(([name]) => name);
    if (names.length === 0) return [];
    return `${names.length > MOST_NAMES ? names.length : new Intl.ListFormat('en-GB').format(names)} ${names.length === 1 ? one : several}`;
  });
  return `${[`Still running: ${running} of ${total} ${total === 1 ? 'member' : 'members'}`, ...affected].join('; ')}.`;
}

/**
 * Makes the buttons of a system work.
 *
 * @type {(system: HTMLElement) => void}
 */
function connect(system) {
  /** @type {Scenario[]} */
  const scenarios = JSON.parse(first(system, 'script').textContent ?? '');
  const pictures = all(system, '.picture');
  const results = system.querySelectorAll('template');
  const buttons = all(system, '[data-scenario]');
  const [outcome, status, details, reset] = ['.outcome', '[role=status]', '.details', '.reset'].map((part) => first(system, part));
  const hint = [...status.children];

  /**
   * The button of the scenario that is shown.
   *
   * @type {HTMLElement | undefined}
   */
  let chosen;

  /** @type {(button?: HTMLElement) => void} */
  function show(button) {
    chosen = button;
    const scenario = button && scenarios[Number(button.dataset.scenario)];
    // A picture stays while it has the focus, so that a second press on one of its buttons doesn't hide that button.
    const picture = scenario ? pictures[scenario.placement] : pictures.find((other) => other.contains(document.activeElement)) ?? pictures[0];
    for (const other of pictures) other.hidden = other !== picture;
    for (const other of buttons) other.ariaPressed = String(other.dataset.scenario === button?.dataset.scenario);
    mark(picture, scenario);
    reset.hidden = scenario === undefined;
    outcome.classList.toggle('chosen', scenario !== undefined);
    if (scenario === undefined) {
      status.replaceChildren(...hint);
      details.replaceChildren();
      return;
    }
    const [badge, reason, ...rest] = document.importNode(results[scenario.result].content, true).children;
    status.replaceChildren(
      element('p', 'bar', element('b', 'incident', incidentIn(picture)), ' ', badge),
      reason,
      element('p', 'summary', summaryOf(scenario, all(picture, '.member').length)),
    );
    details.replaceChildren(...rest);
  }

  system.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element)) return;
    // A click on a zone or a node loses it, unless the reader is selecting a name.
    const box = getSelection()?.type === 'Range' ? null : target.closest('.node, .zone');
    const button = target.closest('[data-scenario]') ?? box?.querySelector('[data-scenario]');
    if (!(button instanceof HTMLElement)) return;
    show(button.ariaPressed === 'true' ? undefined : button);
    if (chosen !== undefined && button.closest('.finding')) outcome.scrollIntoView({ block: 'nearest' });
  });
  reset.addEventListener('click', () => {
    const button = chosen;
    reset.focus();
    show();
    // The button that was chosen may be in a picture that is now hidden.
    (button?.checkVisibility() ? button : buttons[0]).focus();
  });
  system.addEventListener('keydown', ({ key }) => {
    if (key === 'Escape' && chosen !== undefined) reset.click();
  });
}

all(document, '.system').filter((system) => system.querySelector('.what-if')).forEach(connect);
document.documentElement.classList.add('interactive');
