import { FindHoldConflicts, HeldServer, HoldConflict } from '../../../core/changes/held-server';
import { USERS_FILE } from '../identity';
import { passwordVolumeName } from '../server';

export const valkeyHoldConflicts: FindHoldConflicts = (before, after) => [
  ...removedPasswordConflicts(before, after),
  ...memoryConflicts(before, after),
];

/** Reports the users that stay, but lose their `passwordSecret`. A removed user is revoked without a restart. */
function removedPasswordConflicts(before: HeldServer, after: HeldServer): HoldConflict[] {
  const users = after.files[USERS_FILE]?.match(/^\S+/gm) ?? [];
  return users
    .map(passwordVolumeName)
    .filter((volume) => before.secrets[volume] !== undefined && after.secrets[volume] === undefined)
    .map((volume) => ({
      path: ['authentication', volume],
      was: before.secrets[volume],
      harm: 'the running servers keep the password of that Secret',
    }));
}

/** A container reads valkey.conf at each start, but its limit belongs to the pod. */
function memoryConflicts(before: HeldServer, after: HeldServer): HoldConflict[] {
  const [was, is] = [before, after].map(({ files }) => /^maxmemory (.*)$/m.exec(files['valkey.conf'] ?? '')?.[1]);
  const grows = parseInt(is ?? '', 10) > parseInt(was ?? '', 10);
  if (!grows || before.memoryLimit === after.memoryLimit) return [];
  const harm = 'a container that restarts gets the new value within the former memory limit, and can be killed for it';
  return [{ path: ['maxmemory'], was, is, harm }];
}
