import { findVersionInTag } from '../../../core/props/image';
import { IMAGES } from '../../../core/props/known-images';
import { PostgresOptions } from '../postgres-options';

/* The contents of the official images of PostgreSQL, and of those of CloudNativePG. */

/** The files in /usr/share/postgresql/17/extension. */
const EXTENSIONS = `
  amcheck autoinc bloom btree_gin btree_gist citext cube dblink dict_int dict_xsyn earthdistance file_fdw fuzzystrmatch hstore insert_username
  intagg intarray isn lo ltree moddatetime pageinspect pg_buffercache pg_freespacemap pg_prewarm pg_stat_statements pg_surgery pg_trgm
  pg_visibility pg_walinspect pgcrypto pgrowlocks pgstattuple plpgsql postgres_fdw refint seg sslinfo tablefunc tcn tsm_system_rows
  tsm_system_time unaccent uuid-ossp xml2`
  .trim()
  .split(/\s+/);

/** The extensions that other major versions have in addition. */
const EXTRA_EXTENSIONS_BY_MAJOR: Readonly<Record<number, readonly string[]>> = {
  15: ['adminpack', 'old_snapshot'],
  16: ['adminpack', 'old_snapshot'],
  17: [],
  18: ['pg_logicalinspect'],
};

/** The additions of the variant `standard`: docker-bake.hcl of https://github.com/cloudnative-pg/postgres-containers */
const OPERATOR_IMAGE_EXTENSIONS = ['pgaudit', 'vector'];

/** The libraries without SQL objects. */
const MODULES = ['auth_delay', 'auto_explain', 'basebackup_to_shell', 'passwordcheck', 'sepgsql'];

/** The contents of an image that the server runs. */
export interface ImageContents {
  /** Its name in messages. */
  readonly name: string;
  readonly extensions: readonly string[];
  /** The libraries that can be loaded. */
  readonly libraries: readonly string[];
}

/** Returns the contents of the server's image, or undefined for a custom image or a newer version. */
export function findImageContents(
  { image, version }: PostgresOptions,
  hasOperator: boolean,
): ImageContents | undefined {
  const isKnown = image === undefined || (!hasOperator && findVersionInTag(image, IMAGES.postgres) !== undefined);
  if (!isKnown || !Object.hasOwn(EXTRA_EXTENSIONS_BY_MAJOR, version.major)) return undefined;
  const extensions = [
    ...EXTENSIONS,
    ...EXTRA_EXTENSIONS_BY_MAJOR[version.major],
    ...(hasOperator ? OPERATOR_IMAGE_EXTENSIONS : []),
  ];
  const libraries = [...extensions, ...MODULES];
  if (version.major >= 18) libraries.push('pg_overexplain');
  if (hasOperator) libraries.push('pg_failover_slots');
  return { name: hasOperator ? "CloudNativePG's image" : 'the official image', extensions, libraries };
}

/** The image generates only this locale, besides those of the C library. */
export const OFFICIAL_IMAGE_LOCALES = /^(POSIX|C|(C|en_US)\.(utf8|UTF-8))$/;

/** Whether the server runs the default image, in a version whose contents tests have confirmed. */
export function runsOfficialImage({ image, version }: PostgresOptions, hasOperator: boolean): boolean {
  return !hasOperator && image === undefined && version.proven;
}
