import { BUILTIN_SCHEMAS, findSchemaNameProblem } from './name-check';
import { refuse, warn, refuseOrWarn } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { formatValue, formatPropCode } from '../../../core/props/values';
import { checkAdoption, checkNoAdoption } from '../existing/adoption/adoption-check';
import { PostgresDatabaseOptions } from '../postgres-database';
import { PostgresOptions } from '../postgres-options';
import { checkConnectionLimit } from '../roles/user-options';
import { extensionImageHint } from '../server/images';
import { findImageContents, OFFICIAL_IMAGE_LOCALES, runsOfficialImage } from '../server/official-image';

/** @throws if a database of this name is declared */
export function checkDatabaseIsNew(path: string, name: string, databases: readonly { databaseName: string }[]): void {
  if (!databases.some(({ databaseName }) => databaseName === name)) return;
  refuse({
    path,
    what: `addDatabase('${name}')`,
    got: 'the same name twice',
    expected: 'a unique name',
    change: 'use the result of the first call',
  });
}

/** Checks the options of a database on any server. */
export function checkDatabaseOptions(path: string, name: string, options: PostgresDatabaseOptions): void {
  const { extensions = [], initSql = [], locale } = options;
  const check = (option: string, valid: boolean, got: unknown, expected: string, example: string) => {
    const what = `addDatabase('${name}').${option}`;
    if (!valid) {
      refuse({ path, what, got: formatValue(got), expected, change: `write ${formatPropCode(what, example)}` });
    }
  };
  const isListMatching = (list: string[], pattern: RegExp) => list.every((item) => pattern.test(item));
  check(
    'extensions',
    isListMatching(extensions, /^[a-z][a-z0-9_-]*$/),
    extensions,
    'a list of names in lower case',
    "['pg_trgm']",
  );
  check(
    'extensions',
    !extensions.includes('pgvector'),
    'pgvector',
    "'vector', which is the name of that project's extension",
    "['vector']",
  );
  check(
    'locale',
    locale === undefined || isListMatching([locale], /^[\w.@-]+$/),
    locale,
    'the name of a locale',
    "'en_US.utf8'",
  );
  checkExtensionSchemas(path, name, options);
  checkConnectionLimit(path, `addDatabase('${name}')`, options.connectionLimit);
  if (!isListMatching(initSql, /\S/)) {
    // without the value, which may be long or contain a password
    refuse({
      path,
      what: `addDatabase('${name}').initSql`,
      problem: 'one of its texts is empty',
      change: 'remove that text',
    });
  }
  if (initSql.some((sql) => /\b(ROLE|USER)\b[^;]*\bPASSWORD\s+E?'/i.test(sql))) {
    refuse({
      path,
      what: `addDatabase('${name}').initSql`,
      problem: 'it contains a password, which would be readable in the manifests',
      change: 'declare the user with addUser()',
    });
  }
  checkAdoption(path, name, options);
}

/** Checks the options of a database against those of its cluster. */
export function checkDatabase(
  path: string,
  name: string,
  options: PostgresDatabaseOptions,
  cluster: PostgresOptions,
  hasOperator: boolean,
): void {
  checkNoAdoption(path, name, options, 'declared');
  checkDatabaseOptions(path, name, options);
  const { extensions = [], locale } = options;
  const libraries = cluster.config?.shared_preload_libraries;
  if (
    !hasOperator &&
    extensions.includes('pg_stat_statements') &&
    libraries?.includes('pg_stat_statements') === false
  ) {
    warn('postgresql/library-not-loaded', {
      path,
      what: `addDatabase('${name}').extensions`,
      problem: "pg_stat_statements fails at each query, because config['shared_preload_libraries'] omits it",
      change: 'add it to that setting',
    });
  }
  const contents = findImageContents(cluster, hasOperator);
  if (contents === undefined) return;
  const isOfficial = runsOfficialImage(cluster, hasOperator);
  if (!hasOperator && !OFFICIAL_IMAGE_LOCALES.test(locale ?? 'C')) {
    const what = `addDatabase('${name}').locale`;
    refuseOrWarn(isOfficial, 'postgresql/missing-in-image', {
      path,
      what,
      got: formatValue(locale),
      expected: 'one of the official image: C.UTF-8, C or en_US.utf8',
      change: `write ${formatPropCode(what, "'en_US.utf8'")}`,
    });
  }
  for (const missing of extensions.filter((extension) => !contents.extensions.includes(extension))) {
    refuseOrWarn(isOfficial, 'postgresql/missing-in-image', {
      path,
      what: `addDatabase('${name}').extensions`,
      problem: `${contents.name} does not contain '${missing}'`,
      change: extensionImageHint(missing, cluster.version, hasOperator),
    });
  }
}

/** @throws if `extensionSchemas` names an extension that is not declared, or a schema that can't be used */
function checkExtensionSchemas(path: string, database: string, options: PostgresDatabaseOptions): void {
  const { extensions = [], extensionSchemas = {}, config } = options;
  const what = `addDatabase('${database}').extensionSchemas`;
  for (const [extension, schema] of Object.entries(extensionSchemas)) {
    if (!extensions.includes(extension)) {
      refuse({
        path,
        what,
        problem: `'${extension}' is not in extensions`,
        change: `add '${extension}' to extensions`,
      });
    }
    const reason = BUILTIN_SCHEMAS.includes(schema) ? undefined : findSchemaNameProblem(schema);
    if (reason !== undefined) {
      const problem = `the schema '${schema}' can't be used, because ${reason}`;
      refuse({ path, what, problem, change: `write '${extension}': 'extensions'` });
    }
  }
  // Without their operators, the types of other extensions cause errors. This one has an implicit cast to text.
  const { citext = 'public' } = extensionSchemas;
  const searched = config?.search_path?.split(',').map((schema) => schema.trim().replaceAll('"', '')) ?? [];
  if ([...BUILTIN_SCHEMAS, ...searched].includes(citext)) return;
  refuseUnlessAccepted(Rule.DATA_INTEGRITY, `database ${database}: search_path`, {
    path,
    what,
    problem: `citext compares like text, without an error, in sessions whose search_path lacks ${citext}`,
    change: `write config: { search_path: '${config?.search_path ?? 'public'}, ${citext}' } for the database`,
  });
}
