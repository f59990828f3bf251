// The event trigger of a capture, on an instance whose Jobs' role is no superuser.
import { Chart } from 'cdk8s';
import { expected } from '../../../../harness/guarantees/broken';
import { Figures } from '../../../../harness/record';
import { Backend } from '../../access/backend';
import { OPERATED } from '../../access/pods';
import { Deployment, Program } from '../../access/programs';
import { CREATE_MIGRATED_TABLES, migrateCapturedTables, MIGRATED_TABLES } from '../../processes/migrated-tables';
import { same } from '../../processes/provider';
import { KafkaCluster, KafkaConnect, KafkaVersion, PostgresVersion } from 'cdk8s-data';

export function deploymentOf(name: string): Deployment {
  return { ...OPERATED, name, hasBackups: false, version: PostgresVersion.V18 };
}

const UNCAPTURED: Program = {
  database: { initSql: CREATE_MIGRATED_TABLES },
  users: { web: { grant: 'allowReadWrite' } },
};

/** Kafka and its workers are in another chart, which is not applied. */
export const CAPTURED: Program = {
  ...UNCAPTURED,
  extend: (database, _, app) => {
    const chart = new Chart(app, 'events', { namespace: OPERATED.namespace });
    const kafka = KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1 });
    const tables = MIGRATED_TABLES.map((table) => `public.${table}`);
    new KafkaConnect(chart, 'connect', { kafka, replicas: 1 }).addCapture('cdc', { database, tables });
  },
};

const SUPERUSERS = `SELECT rolname, rolpassword IS NULL, (SELECT count(*) FROM pg_auth_members WHERE roleid = pg_authid.oid)
  FROM pg_authid WHERE rolsuper ORDER BY 1`;
const CERTIFICATE_RULES = "SELECT count(*) FROM pg_hba_file_rules WHERE 'cdk8s_data_trigger' = ANY (user_name)";

/** The first setup Job installs the trigger. Its superuser has no password and no member. */
export async function newCapture(backend: Backend): Promise<Figures> {
  await backend.apply(CAPTURED);
  const changes = await migrateCapturedTables(18, (...statements) => backend.query('web', ...statements));
  same(await backend.asAdministrator(SUPERUSERS), 'cdk8s_data_trigger|t|0\npostgres|t|0', 'the superusers');
  const { err } = await backend.attempt('web', '\\connect - cdk8s_data_trigger');
  expected(err.includes('requires a valid client certificate'), `a client's login as that superuser: ${err}`);
  return { changes };
}

/** A running cluster gets a capture without a restart. With the capture, the superuser loses its login. */
export async function addedCapture(backend: Backend): Promise<Figures> {
  const startTime = () => backend.asAdministrator('SELECT pg_postmaster_start_time()');
  await backend.apply(UNCAPTURED);
  const started = await startTime();
  const figures = await newCapture(backend);
  await backend.apply(UNCAPTURED);
  await backend.expectSoon(undefined, CERTIFICATE_RULES, '0');
  same(await startTime(), started, 'the start of the server');
  return figures;
}
