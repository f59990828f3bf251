// An application with an untidy database, and the program that adopts it.
import { documentedSteps } from '../../../harness/documented';
import { declareManaging, ManagingProgram } from '../processes/declaration';
import { ADMIN, PASSWORD_SQL, Provider } from '../processes/provider';
import { PostgresAdoption } from 'cdk8s-data';

/** The old owner. Its name needs quotes. */
export const LEGACY = 'Legacy-App';
export const LEGACY_SQL = `"${LEGACY}"`;
export const DEFINER = 'function public.count_secrets()';

export function adopting(adopt: Partial<PostgresAdoption> = {}, database = 'crm'): ManagingProgram {
  return {
    database,
    options: { adopt: { owner: LEGACY, keep: [DEFINER], ...adopt } },
    grants: { web: 'allowReadWrite', clerk: 'allowReadWriteData', report: 'allowRead' },
  };
}
export const ADOPTING = adopting();

export const setUp = (server: Provider, program: ManagingProgram) =>
  server.runJob(declareManaging(server.port, program));

/** Returns the commands of the manual that undo an adoption. */
export function undoCommands(): string {
  return documentedSteps('postgresql/moving-in.md', 'Undo an adoption').join('');
}

const SCHEMA = `
CREATE EXTENSION citext;
CREATE SCHEMA "Sales Dept";
CREATE TYPE mood AS ENUM ('ok');
CREATE TYPE pair AS (a int, b int);
CREATE TYPE span AS RANGE (subtype = float8);
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE COLLATION bytes (locale = 'C');
CREATE CONVERSION latin FOR 'LATIN1' TO 'UTF8' FROM iso8859_1_to_utf8;
CREATE TEXT SEARCH DICTIONARY words (template = simple);
CREATE TEXT SEARCH CONFIGURATION search (copy = simple);
CREATE FUNCTION twice(int) RETURNS int IMMUTABLE RETURN $1 * 2;
REVOKE ALL ON FUNCTION twice FROM PUBLIC;
CREATE OPERATOR !! (rightarg = int, function = twice);
CREATE AGGREGATE tally(*) (sfunc = int8inc, stype = int8, initcond = 0);
CREATE PROCEDURE rest(INOUT n int) LANGUAGE sql AS 'SELECT n';
CREATE SEQUENCE tickets;

CREATE TABLE customers (id serial PRIMARY KEY, name citext, mood mood);
CREATE INDEX ON customers (twice(id));
CREATE STATISTICS names ON id, name FROM customers;
CREATE VIEW names AS SELECT name FROM customers;
CREATE TABLE "Sales Dept".deals (id int GENERATED ALWAYS AS IDENTITY, customer int REFERENCES customers ON DELETE CASCADE);
CREATE TABLE events (day int) PARTITION BY LIST (day);
CREATE TABLE events_1 PARTITION OF events FOR VALUES IN (1);
CREATE TABLE audit (entry text);
REVOKE UPDATE, DELETE, TRUNCATE ON audit FROM CURRENT_USER;
CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO public.audit VALUES (TG_OP); RETURN OLD; END';
CREATE TRIGGER log BEFORE DELETE ON "Sales Dept".deals FOR EACH ROW EXECUTE FUNCTION log();
CREATE TABLE secrets (secret text);
INSERT INTO secrets VALUES ('a');
ALTER TABLE secrets ENABLE ROW LEVEL SECURITY;
CREATE POLICY own ON secrets TO CURRENT_USER USING (secret = current_user);
CREATE VIEW all_secrets AS SELECT * FROM secrets;
CREATE OR REPLACE VIEW names AS SELECT name FROM customers, all_secrets;
CREATE MATERIALIZED VIEW totals AS SELECT count(*) FROM all_secrets;
CREATE FUNCTION count_secrets() RETURNS bigint SECURITY DEFINER RETURN (SELECT count(*) FROM secrets);
REVOKE ALL ON FUNCTION count_secrets FROM PUBLIC;
CREATE PUBLICATION feed FOR TABLE customers;
SELECT lo_from_bytea(777, 'x');

GRANT SELECT (name) ON customers TO bi;
GRANT SELECT ON names TO bi WITH GRANT OPTION;
GRANT EXECUTE ON FUNCTION count_secrets TO bi;
GRANT INSERT ON events TO PUBLIC;
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO bi;
ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT USAGE ON SEQUENCES TO bi;
ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;`;

/** One request of the old application. It fails if a statement is denied or returns too few rows. */
export const REQUEST = `DO $$
DECLARE
  customer int;
BEGIN
  INSERT INTO customers (name) VALUES ('Zoe') RETURNING id INTO customer;
  INSERT INTO "Sales Dept".deals (customer) VALUES (customer);
  INSERT INTO events VALUES (1);
  ASSERT EXISTS (SELECT FROM names) AND count_secrets() = 1 AND lo_get(777) = 'x' AND nextval('tickets') > 0;
  DELETE FROM customers WHERE id = customer;
  CREATE TEMPORARY TABLE scratch () ON COMMIT DROP;
END $$`;

/**
 * Creates the old owner with the databases `crm` and `wiki`. `worker` is its member, `bi` has some privileges, and
 * `probe` has only those of PUBLIC.
 */
export async function addLegacyRoles(server: Provider): Promise<void> {
  await server.query(
    ADMIN,
    'postgres',
    ...[LEGACY_SQL, 'worker', 'bi', 'probe'].map((role) => `CREATE ROLE ${role} LOGIN ${PASSWORD_SQL}`),
    `GRANT ${LEGACY_SQL} TO ${ADMIN}, worker`,
    `CREATE DATABASE wiki OWNER ${LEGACY_SQL}`,
  );
  await server.query(LEGACY, 'wiki', 'CREATE SCHEMA wiki CREATE TABLE pages ()');
}

export async function addLegacyDatabase(server: Provider, name = 'crm'): Promise<void> {
  await server.query(ADMIN, 'postgres', `CREATE DATABASE ${name} OWNER ${LEGACY_SQL}`);
  await server.query(ADMIN, name, `GRANT ALL ON SCHEMA public TO ${LEGACY_SQL}`);
  await server.query(LEGACY, name, SCHEMA);
}

export async function addLegacyApplication(server: Provider): Promise<void> {
  await addLegacyRoles(server);
  await addLegacyDatabase(server);
}
