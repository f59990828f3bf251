import { PostgresOptions } from './postgres-options';

/* The contents of the official image of PostgreSQL 17. */

/** The files in /usr/share/postgresql/17/extension. */
export const EXTENSIONS = `
  amcheck autoinc bloom btree_gin btree_gist citext cube dblink dict_int dict_xsyn earthdistance file_fdw fuzzystrmatch hstore insert_username
  intagg intarray isn lo ltree moddatetime pageinspect pg_buffercache pg_freespacemap pg_prewarm pg_stat_statements pg_surgery pg_trgm
  pg_visibility pg_walinspect pgcrypto pgrowlocks pgstattuple plpgsql postgres_fdw refint seg sslinfo tablefunc tcn tsm_system_rows
  tsm_system_time unaccent uuid-ossp xml2`
  .trim()
  .split(/\s+/);

/** The libraries that can be loaded: those of the extensions, and modules without SQL objects. */
export const LIBRARIES = [
  ...EXTENSIONS,
  'auth_delay',
  'auto_explain',
  'basebackup_to_shell',
  'passwordcheck',
  'sepgsql',
];

/** The image generates only this locale, besides those of the C library. */
export const LOCALES = /^(POSIX|C|(C|en_US)\.(utf8|UTF-8))$/;

/** Whether the server runs the image that this file describes. */
export function runsOfficialImage({ image, version }: PostgresOptions, operated: boolean): boolean {
  return !operated && image === undefined && version.proven;
}
