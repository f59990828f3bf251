import { withPodsOnOneNode } from './one-node';
import { StreamRequest } from './stream-request';
import { withDefaultDelivery } from './stream-guarantees';
import { IStreamApplication } from './stream-processor-props';
import { ISink, Sink } from '../../core/flow';
import { Declaration, PropEdits } from '../../core/guarantees/declaration';
import { fix } from '../../core/guarantees/fix';
import { Rule } from '../../core/guarantees/rule';
import { Delivery, FlowDirection, FlowEnd, FlowPlan } from '../../core/plan';

/** Returns the parts of a stream processor that its user can change, for the errors of rules. */
export function streamDeclaration(
  application: IStreamApplication,
  request: StreamRequest,
  writes: ISink[] = [],
): Declaration<StreamRequest> {
  const unwrapped = writes.filter((sink) => !(sink instanceof Sink)).map(({ flowName }) => flowName);
  return {
    request,
    plan: (edited) => {
      const guarantees = withDefaultDelivery(edited.guarantees, edited.state !== undefined);
      return withPodsOnOneNode(application._plan(withDefaultSinkUse({ ...edited, guarantees }, unwrapped)));
    },
    guarantees: ['survives', 'servesDuringMaintenance', 'delivery', 'recoveryPoint'],
    props: request.flows.filter(mayHaveTransactions).map(transactionEdits),
  };
}

/** Without `Delivery.EXACTLY_ONCE`, only the sinks that the user has wrapped are written in transactions. */
function withDefaultSinkUse(request: StreamRequest, unwrapped: string[]): StreamRequest {
  if (request.guarantees.delivery === Delivery.EXACTLY_ONCE) return request;
  const flows = request.flows.map((flow) =>
    flow.end === FlowEnd.TRANSACTIONAL && unwrapped.includes(flow.name) ? { ...flow, end: FlowEnd.PLAIN } : flow,
  );
  return { ...request, flows };
}

function mayHaveTransactions({ direction, end, lacksTransactions }: FlowPlan): boolean {
  return direction === FlowDirection.OUT && end === FlowEnd.PLAIN && !lacksTransactions;
}

function transactionEdits(sink: FlowPlan): PropEdits<StreamRequest> {
  const apply = (request: StreamRequest) => ({
    ...request,
    flows: request.flows.map((flow) => (flow === sink ? { ...flow, end: FlowEnd.TRANSACTIONAL } : flow)),
  });
  return {
    rules: [Rule.DELIVERY_END_TO_END],
    edits: [{ fix: fix`wrap it in Sink.transactional() if the program writes in transactions`, apply }],
  };
}
