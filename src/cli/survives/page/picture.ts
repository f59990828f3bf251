import { Scenarios } from './scenarios';
import { Storage } from '../../../support/model/verdict';
import { Html, html } from '../../command/html';
import { Incident, Member, PoolReport, PlacedNode, Placement } from '../../model/report';

const STORAGE_LABELS: Readonly<Record<Storage, string>> = {
  region: 'data on a volume that all zones can mount',
  zone: 'data on a network disk in its zone',
  node: 'data on a disk of its node',
  pod: 'data is deleted with the pod',
  none: 'no data',
};

/** The number of colours for groups in page.css. */
const COLOUR_COUNT = 5;

/** The zones, nodes and members of one of the placements, with a button for each incident. */
export function placementPicture(index: number, groups: readonly PoolReport[], scenarios: Scenarios): Html {
  const button = (verb: string, target: string, incident: Incident) =>
    html`<button type="button" data-scenario="${scenarios.add(incident, index)}" aria-pressed="false" aria-label="${verb} ${target}">${verb}</button>`;

  const member = ({ name, group, role }: Member) => html`<li class="member" data-member="${name}">
    ${groupIcon(groups, group)}<span class="name">${name}</span> <span class="role">${role}</span> <span class="state"></span>
  </li>`;

  const node = ({ name, members }: PlacedNode) => html`<li class="node" data-node="${name}">
    <div class="bar">
      <span class="name">${name}</span> <span class="state"></span>
      ${button('Lose', withKindPrefix('node', name), { lostNodes: [name] })}
      ${button('Drain', withKindPrefix('node', name), { drainedNode: name })}
    </div>
    ${members.length > 0 && html`<ul>${members.map(member)}</ul>`}
  </li>`;

  const zone = ({ name, nodes }: Placement['zones'][number]) => html`<li class="zone" data-zone="${name}">
    <div class="bar">
      <span class="name">${withKindPrefix('zone', name)}</span> <span class="state"></span>
      ${button('Lose', withKindPrefix('zone', name), { lostZones: [name] })}
    </div>
    ${nodes.length > 0 ? html`<ul>${nodes.map(node)}</ul>` : html`<p class="empty">no members</p>`}
  </li>`;

  return html`<ul class="zones" aria-label="Zones">${scenarios.placements.values[index].zones.map(zone)}</ul>`;
}

/** The legend of the picture. */
export function groupList(groups: readonly PoolReport[]): Html {
  return html`<ul class="groups" aria-label="Groups of members">${groups.map(
    ({ name, object, role, replicas, storage }) => html`<li>
    ${groupIcon(groups, name)}<span><b>${replicas} × ${role}</b> <code>${object}</code>, ${STORAGE_LABELS[storage]}</span>
  </li>`,
  )}</ul>`;
}

/**
 * The symbol of a group's members: a disk, a dashed disk for data that is deleted with the pod, or a hexagon without
 * data.
 */
function groupIcon(groups: readonly PoolReport[], group: string): Html {
  const index = groups.findIndex(({ name }) => name === group);
  const { storage } = groups[index];
  const shape =
    storage === 'none'
      ? 'M8 1.5l5.6 3.2v6.6L8 14.5l-5.6-3.2V4.7z'
      : 'M2.5 4c0-3 11-3 11 0v8c0 3-11 3-11 0zc0 3 11 3 11 0';
  return html`<svg class="mark colour-${index % COLOUR_COUNT} on-${storage}" viewBox="0 0 16 16" aria-hidden="true"><path d="${shape}"/></svg>`;
}

/** `zone 1` for the name `1`, but `zone-1` for `zone-1`. */
function withKindPrefix(kind: string, name: string): string {
  return name.startsWith(kind) ? name : `${kind} ${name}`;
}
