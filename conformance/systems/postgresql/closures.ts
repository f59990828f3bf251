// Keeps the witness from writing with a statement, on any backend.
import { Client } from './client';
import { WITNESS } from './witness';
import { Accident } from '../../status/accidents/accidents';

const END_SESSIONS = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '$user'";

/** `$database` and `$user` in the statement are those of the witness. The repair is the printed statement. */
function closure(event: string, statement: string, cause: RegExp): Accident {
  return {
    event,
    async begin({ cluster: { api }, namespace, member, container }) {
      const witness = new Client(api, namespace, WITNESS);
      const [database, user] = (await witness.run('bash', '-c', 'echo "$PGDATABASE $PGUSER"')).out.trim().split(' ');
      const run = async (sql: string) => {
        for (const command of [sql, END_SESSIONS]) {
          const text = command.replace('$database', database).replace('$user', user);
          await api.output(namespace, member.pod, container, ['psql', '--command', text]);
        }
      };
      await run(statement);
      return ({ firstProblem }) => run(/ run (ALTER [^;]+);/.exec(firstProblem)![1]);
    },
    cause,
  };
}

export const CLOSURES: Readonly<Record<string, Accident>> = {
  'read-only': closure(
    'a database is made read-only',
    'ALTER DATABASE "$database" SET default_transaction_read_only = on',
    /refuses the writes of the database /,
  ),
  'closed': closure(
    'a user may open no connection',
    'ALTER ROLE "$user" CONNECTION LIMIT 0',
    /refuses the logins of the user /,
  ),
};
