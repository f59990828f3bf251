// Updates the tables of docs/training/controllers.md from the data of the renderers.
import { head, row } from './markdown';
import { INTEGRATIONS } from '../src/operators/kueue/frameworks';
import { CONTROLLER_PROFILES } from '../src/systems/training/controllers/abilities';
import { Ability } from '../src/workloads/training/needs';

function tables(): string {
  return [
    ...head('', ...CONTROLLER_PROFILES.map(({ kind }) => `\`${kind}\``)),
    row(
      'declared by',
      ...CONTROLLER_PROFILES.map(({ constructName }) =>
        constructName.includes(' ') ? constructName : `\`${constructName}\``,
      ),
    ),
    row('runs', ...CONTROLLER_PROFILES.map(({ frameworks }) => frameworks.join(', '))),
    ...Object.values(Ability).map((ability) =>
      row(
        ability,
        ...CONTROLLER_PROFILES.map(
          ({ abilities }) => `${abilities[ability].isSupported ? 'yes' : 'no'}: ${abilities[ability].explanation}`,
        ),
      ),
    ),
    row('can wait in a queue of Kueue', ...CONTROLLER_PROFILES.map(({ queueKind }) => heldBack(queueKind))),
    '',
    ...head('kind', 'sources'),
    ...CONTROLLER_PROFILES.map(({ kind, sources }) =>
      row(
        `\`${kind}\``,
        sources
          .map(
            (source) =>
              `[${source
                .split('/')
                .filter((part) => part !== '')
                .at(-1)}](${source})`,
          )
          .join(', '),
      ),
    ),
  ].join('\n');
}

function heldBack(work: string): string {
  const integration = INTEGRATIONS.find(({ name }) => name === work);
  if (!integration) return 'no';
  return integration.offByDefaultSince === undefined
    ? 'yes'
    : `yes before ${integration.offByDefaultSince}, later only with \`frameworks\`; ${integration.note}`;
}

/** Returns the page with updated tables. */
export function trainingControllersMarkdown(page: string): string {
  return page.replace(/(?<=<!-- made -->\n)[^]*?(?=<!-- \/made -->)/, () => `${tables()}\n`);
}
