// The claims of the suite `postgresql-applications`.
import { TOOLS } from './tools';
import { Claim, claim, DERIVED } from '../../../harness/claim';

const proves = claim('postgresql-applications');

export const POSTGRESQL_APPLICATION_CLAIMS: readonly Claim[] = [
  proves('added-key', DERIVED, [], 'a `GeneratedSecret` keeps its values, also when a key is added or removed'),
  proves(
    'lost-key',
    DERIVED,
    [],
    'its Job refuses a deleted Secret, a restored dump without the Secret, and another value, until the key is back or abandoned',
  ),
  proves(
    'earlier-data',
    DERIVED,
    [],
    'it generates no key beside the tables of an existing database, until the Secret exists',
  ),
  ...TOOLS.map(({ name }) =>
    proves(
      name,
      DERIVED,
      [],
      `${name} applies each release with the grant of a Job, beside four clients of a transaction pooler; the control through the pooler fails`,
    ),
  ),
];
