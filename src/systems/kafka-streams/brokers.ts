import { FlowServer } from '../../core/flow/flow-server';
import { refuse } from '../../core/guarantees/message';
import { formatEnumConstant } from '../../core/guarantees/words';
import { ConflictPlan, Delivery, Failure, FlowDirection, FlowEnd } from '../../core/plan';
import { StreamRequest } from '../../workloads/stream/stream-request';

/*
 * A Kafka Streams program is a client of one Kafka cluster, which holds its sources, its sinks, its state and its
 * transactions.
 */

/** Returns the declared cluster of a processor, or undefined for an external one. */
export function resolveKafkaCluster(request: StreamRequest, config: Record<string, string>): FlowServer | undefined {
  const { path, servers = [], flows } = request;
  if (servers.length > 1) {
    refuse({
      path,
      what: 'reads and writes',
      got: `topics of the clusters ${servers.map(({ name }) => name).join(' and ')}`,
      expected: 'topics of one cluster, because Kafka Streams connects to only one',
      change: 'copy the topics to one cluster, or use FlinkApplication',
    });
  }
  const server: FlowServer | undefined = servers[0];
  if (server ? Object.keys(server.partitions).length === 0 : !config['bootstrap.servers']) {
    refuse({
      path,
      what: 'reads',
      problem: 'it has no topic of a KafkaCluster, but Kafka Streams reads from Kafka only',
      change: `write reads: [cluster.addTopic('orders', { partitions: 12 })]${server ? '' : ", or for an external cluster config: { 'bootstrap.servers': '...' } in the application"}`,
    });
  }
  for (const flow of flows.filter(
    ({ direction, end }) => direction === FlowDirection.OUT && end === FlowEnd.TRANSACTIONAL,
  )) {
    checkTransactionalSink(request, flow.name, server);
  }
  return server;
}

function checkTransactionalSink({ path, guarantees }: StreamRequest, sink: string, server?: FlowServer): void {
  if (guarantees.delivery !== Delivery.EXACTLY_ONCE) {
    refuse({
      path,
      what: 'writes',
      problem: `${sink} is declared as transactional, but Kafka Streams uses transactions only for exactly-once delivery`,
      change: 'write guarantees: { delivery: Delivery.EXACTLY_ONCE }, or remove Sink.transactional()',
    });
  }
  if (server && !sink.startsWith(`${server.name}/`)) {
    refuse({
      path,
      what: 'writes',
      problem: `${sink} is declared as transactional, but the transactions of Kafka Streams only cover the topics of the cluster ${server.name}`,
      change: 'write Sink.idempotent() if repeated writes have no further effect, or write to a topic',
    });
  }
}

const FAILURES_BY_SEVERITY = [Failure.NONE, Failure.NODE, Failure.ZONE];
const MIN_IN_SYNC_KEY = 'topic.min.insync.replicas';

/** Returns conflicts if the cluster or the internal topics survive less than the processor must. */
export function brokerConflicts(
  { guarantees: { survives } }: StreamRequest,
  config: Record<string, string>,
  server?: FlowServer,
): ConflictPlan[] {
  if (!server) return [];
  const guarantee = `survives: ${formatEnumConstant('Failure', survives)}`;
  if (FAILURES_BY_SEVERITY.indexOf(server.survives) < FAILURES_BY_SEVERITY.indexOf(survives)) {
    return [
      {
        setting: `guarantees.survives of the cluster ${server.name}`,
        got: formatEnumConstant('Failure', server.survives),
        expected: `at least ${formatEnumConstant('Failure', survives)}, because the state of Kafka Streams is stored there`,
        guarantee,
      },
    ];
  }
  const got = config[MIN_IN_SYNC_KEY];
  const [min, max] = survives === Failure.NONE || server.copies < 3 ? [1, server.copies] : [2, server.copies - 1];
  if (got === undefined || (Number(got) >= min && Number(got) <= max)) return [];
  const expected = `${min === max ? min : `from ${min} to ${max}`}, because the internal topics have ${server.copies} copies`;
  return [{ setting: `config['${MIN_IN_SYNC_KEY}']`, got, expected, guarantee }];
}
