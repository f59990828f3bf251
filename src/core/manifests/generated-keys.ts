/*
 * The names by which the commands recognize the Job of a `GeneratedSecret`. Its instance label is the Secret's name.
 */

/** The value of the label with the system's name. */
export const GENERATED_SECRET = 'generated-secret';

/** The variable with the fingerprints of `abandonedKeys`. */
export const ABANDONED_VARIABLE = 'ABANDONED';
