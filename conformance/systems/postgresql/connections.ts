// Uses all connections of PostgreSQL, on any backend.
import { Client } from './client';
import { PSQL, WITNESS } from './witness';
import { Accident } from '../../status/accidents/accidents';

const MAX_CONNECTIONS = 30;

export const FEW_CONNECTIONS = { max_connections: String(MAX_CONNECTIONS) };

const IDLE_SESSIONS = `for i in {1..${MAX_CONNECTIONS}}; do
  sleep 600 2> /dev/null | PGAPPNAME=idle ${PSQL} > /dev/null 2>&1 &
  sleep 0.1
done`;
const END_SESSIONS = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'idle'";

/** `page` has the runbooks of the backend. */
export function allConnectionsUsed(page: string): Accident {
  return {
    event: 'clients use all connections',
    async begin({ cluster: { api }, namespace, member, container }) {
      await new Client(api, namespace, WITNESS).run('bash', '-c', IDLE_SESSIONS);
      return () => api.output(namespace, member.pod, container, ['psql', '--command', END_SESSIONS]);
    },
    cause: new RegExp(`all connections are used -> see ${page}#postgresconnectionsnearlimit$`),
    logged: /has logged \d+ s ago that all connections are used/,
  };
}
