/** Schedules by their interval in seconds, from the rarest to the most frequent. */
export const SCHEDULES: [number, string][] = [
  [24 * 3600, '0 3 * * *'],
  ...[12, 8, 6, 4, 3, 2].map((hours): [number, string] => [hours * 3600, `0 */${hours} * * *`]),
  [3600, '0 * * * *'],
  ...[30, 15, 5].map((minutes): [number, string] => [minutes * 60, `*/${minutes} * * * *`]),
];

/** An allowance for creating volumes, pulling images and starting pods. */
export const RESTORE_STARTUP_SECONDS = 300;

/** The smallest `recoveryPoint` that the derived schedules provide, if a copy takes one second. */
export const MIN_COPY_RECOVERY_POINT_SECONDS = SCHEDULES[SCHEDULES.length - 1][0] + 1;
