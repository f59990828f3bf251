/**
 * The maximum length of a savepoint's name. Object names contain it, so a higher maximum would leave fewer characters
 * for the processor's name.
 */
export const MAX_SAVEPOINT_NAME_LENGTH = 12;
