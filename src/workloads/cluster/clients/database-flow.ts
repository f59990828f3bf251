import { IConstruct } from 'constructs';
import { DatabaseFlow } from '../../../core/flow';
import { FlowClient, FlowConnection, SinkUse } from '../../../core/flow/flow-client';
import { JdbcAccess } from '../../../core/flow/flow-database';
import { refuse } from '../../../core/guarantees/message';
import { FlowDirection, FlowEnd } from '../../../core/plan';

/** The delivery capabilities of a database, and its grants. */
interface GrantableDatabase {
  readonly flowName: string;
  readonly keepsAcknowledgedWrites: boolean;
  /** The reason why it has no transactions that span a checkpoint, and the fix. Undefined if it has them. */
  readonly withoutTransactions?: { readonly because: string; readonly change: string };
  readonly jdbc?: JdbcAccess;
  grantRead(job: IConstruct): void;
  grantReadWrite(job: IConstruct): void;
}

/**
 * Returns a database as a source and a sink. The connections have no mounts, because the grant adds those to the job's
 * plan.
 */
export function databaseFlow(database: GrantableDatabase): DatabaseFlow {
  const { flowName: name, keepsAcknowledgedWrites, withoutTransactions, jdbc } = database;
  const connection = { database: { name, jdbc }, secrets: [], configMaps: [] };
  return DatabaseFlow._of({
    flowName: name,
    // Reading does not remove the rows, so a restarted program can read them again.
    _connectSource: (client: FlowClient): FlowConnection => {
      client.whenPlanned(() => database.grantRead(client.peer));
      return { ...connection, flow: { name, direction: FlowDirection.IN, end: FlowEnd.REPLAYABLE } };
    },
    // Only the program can tell whether it inserts or upserts.
    _connectSink: (client: FlowClient, { end }: SinkUse = { end: FlowEnd.PLAIN }): FlowConnection => {
      if (end === FlowEnd.TRANSACTIONAL && withoutTransactions) {
        refuse({
          path: client.path,
          what: 'writes',
          problem: `${name} is declared as transactional, but ${withoutTransactions.because}`,
          change: withoutTransactions.change,
        });
      }
      client.whenPlanned(() => database.grantReadWrite(client.peer));
      return {
        ...connection,
        flow: {
          name,
          direction: FlowDirection.OUT,
          end,
          ...(!keepsAcknowledgedWrites && { losesWrites: true }),
          ...(withoutTransactions && { lacksTransactions: true }),
        },
      };
    },
  });
}
