import { LogError } from '../../../support/system-support';

const RUN_JOB_AGAIN = 'if the Job has failed, delete it and apply again';
const USE_DIRECT_ADDRESS = 'write the direct address of the server as admin.host and admin.port, and apply';

/** The refusal of start.sh. */
export const EMPTY_VOLUME_ERROR: LogError = {
  pattern: /^refused: the volume is empty, but this cluster had data/m,
  text: 'its volume is empty, but the cluster had data',
  nextStep: 'see docs/troubleshooting.md#bring-back-a-released-volume',
  isRootCause: true,
};

/** The obstacles of PostgreSQL's Jobs, in the words of their scripts, the server and PgBouncer. */
export const POSTGRES_JOB_ERRORS: readonly LogError[] = [
  {
    pattern: /^refused: the server does not accept the administrator's/m,
    text: "the server refuses the administrator's password",
    nextStep: `correct the Secret of admin; ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /^psql: error: .*authentication failed/m,
    text: 'the server refuses its password',
    nextStep: 'correct the Secret of its login',
  },
  {
    pattern: /^refused: the administrator can't connect to admin\.database/m,
    text: 'its first database is missing or closed',
    nextStep: 'write a database that exists as admin.database, and apply',
  },
  {
    pattern: /^refused: the server's certificate does not name/m,
    text: "the server's certificate is for another host",
    nextStep: 'write a name from the certificate as host or admin.host, and apply',
  },
  {
    pattern: /the Job does not run in transaction mode/,
    text: 'it connects through a pooler in transaction mode',
    nextStep: USE_DIRECT_ADDRESS,
  },
  {
    pattern: /^gave up after \d+ s: the server does not answer/m,
    text: 'the server does not answer',
    nextStep: `check its address, its firewall and the egress rules; ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /not allowed in statement pooling mode|no such database: /,
    text: 'a pooler refuses it',
    nextStep: USE_DIRECT_ADDRESS,
  },
  {
    pattern: /^gave up after \d+ s: the lock of the setup Jobs/m,
    text: 'another session holds the lock of the setup Jobs',
    nextStep: `if no other setup Job runs, end that session with pg_terminate_backend(); ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /^waiting: the lock of the setup Jobs/,
    isWait: true,
    text: 'another session holds the lock of the setup Jobs',
    nextStep: 'wait; if no other setup Job runs, end that session with pg_terminate_backend()',
  },
  {
    // a later error is the cause of a later failure
    pattern: /^psql:.*canceling statement due to lock timeout(?![^]*ERROR)/m,
    evidence: /^blocked: /,
    text: 'another session holds a lock that it needs',
    nextStep: `wait for that transaction, or end it with pg_terminate_backend(); ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /ERROR: +.* is locked by /,
    text: 'another session holds a lock that it needs',
    nextStep: `wait for that transaction, or end it with pg_terminate_backend(); ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /^refused: nothing was changed/m,
    text: 'the server has obstacles',
    nextStep: `remove each obstacle that its log lists; ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /ERROR: +the server has refused the /,
    evidence: /WARNING: +the .* is unchanged/,
    text: 'the server refuses a setting, a limit, a group or the schema of an extension',
    nextStep: `correct that option, or run the statement of its log; ${RUN_JOB_AGAIN}`,
  },
  {
    pattern: /\.(database|init)\.sql:\d+: ERROR/,
    text: 'the SQL for a database fails',
    nextStep: 'correct its initSql or extensions, and apply',
  },
  {
    pattern: /^warning: a pooler in transaction mode/,
    isWait: true,
    text: 'it connects through a pooler in transaction mode',
    nextStep: USE_DIRECT_ADDRESS,
  },
];
