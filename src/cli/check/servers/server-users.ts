/*
 * Compares the user that runs a server with the owner of its data.
 */

import { ServerEffect } from './effects';
import { DataServer, formatServerWorkload, podSpecPath, ServerChange } from './servers';
import { Effect } from '../../../core/changes/known-kind';
import { at, asMaps } from '../../../core/manifests/value';
import { findDistribution } from '../../../support/model/read/image';
import { containerCommandLine } from '../../../support/model/read/setting-sources';
import { podSpecOf } from '../../../support/model/read/workload';

const USER_FIELD = ['securityContext', 'runAsUser'];

/** Returns the effects of another user on a server with a volume. */
export function userEffects(change: ServerChange): ServerEffect[] {
  return change.previous.pool.storage.value === 'pod' ? [] : [...ownerEffects(change), ...nonRootEffects(change)];
}

/** Official images start as root, and then switch to their user. */
function nonRootEffects({ previous, next }: ServerChange): ServerEffect[] {
  const [was, is] = [previous, next].map((server) => readSecurityField(server, 'runAsNonRoot'));
  if (was === true || is !== true || declaredUser(next) !== undefined) return [];
  const { source } = next.pool;
  const remedy = `the kubelet refuses an image that starts as root: write runAsUser with the owner of the data${imageUser(next) ? `, ${imageUser(next)}` : ''}`;
  return [
    {
      object: source,
      path: [...podSpecPath(source), 'securityContext', 'runAsNonRoot'],
      was,
      is,
      effect: Effect.NOT_KNOWN,
      remedy,
    },
  ];
}

function ownerEffects({ previous, next }: ServerChange): ServerEffect[] {
  const [was, is] = [previous, next].map(declaredUser);
  const [owner, user] = [was ?? imageUser(previous), is ?? imageUser(next)];
  if (was === is || (owner !== undefined && owner === user)) return [];
  const { source } = next.pool;
  const isInContainer = at((is === undefined ? previous : next).container, ...USER_FIELD) !== undefined;
  const path = [...podSpecPath(source), ...(isInContainer ? ['containers', `[${next.container.name}]`] : [])];
  const change = { object: source, path: [...path, ...USER_FIELD], was, is };
  const server = `the server of ${formatServerWorkload(next)}`;
  // an image that starts as root gives the folder to its user, and so may an init container
  const changesOwner = asMaps(podSpecOf(source).initContainers).some((init) =>
    /chown/.test(containerCommandLine(init)),
  );
  if (next.system.data.mustOwnFolder && owner && is && !changesOwner) {
    const remedy =
      `user ${owner} owns the data, so ${server} refuses to start as ${is}, and fsGroup changes only the group: ` +
      `write runAsUser: ${owner}, or add an init container that runs chown -R ${is} on the folder as root`;
    return [{ ...change, effect: Effect.START_REFUSED, remedy }];
  }
  const remedy = `${server} runs as another user than the one who wrote its data: check the owner and the permissions of its files`;
  return [{ ...change, effect: Effect.NOT_KNOWN, remedy }];
}

function readSecurityField({ container, pool }: DataServer, field: string): unknown {
  return at(container, 'securityContext', field) ?? at(podSpecOf(pool.source), 'securityContext', field);
}

function declaredUser(server: DataServer): number | undefined {
  const user = readSecurityField(server, 'runAsUser');
  return typeof user === 'number' ? user : undefined;
}

function imageUser({ data: { family, image } }: DataServer): number | undefined {
  return (findDistribution(image) === 'Alpine' ? family?.family.alpineUser : undefined) ?? family?.family.user;
}
