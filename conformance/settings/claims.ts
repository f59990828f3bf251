// The claims of the suite that compares the ranges of settings.
import { Claim, claim, DERIVED } from '../harness/claim';

export const SETTINGS_CLAIMS: readonly Claim[] = ['PostgreSQL 17', 'PostgreSQL 18', 'Valkey', 'Redis'].map((server) =>
  claim('settings')(
    server.toLowerCase().replace(' ', '-'),
    DERIVED,
    [],
    `${server} reads the values at and beyond the limits of each numeric setting, and agrees with the library`,
  ),
);
