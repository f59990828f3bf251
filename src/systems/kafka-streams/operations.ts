import { Automation, OperationPlan } from '../../core/plan';

const { AUTOMATIC, MANUAL, NONE } = Automation;
const PROOF = 'docs/reference/proof.md#kafka-streams';
const PAGE = 'docs/kafka-streams/README.md';

/** The operations on a Kafka Streams program. docs/kafka-streams/README.md describes each. */
export const OPERATIONS: OperationPlan[] = [
  {
    name: 'lost worker',
    automation: AUTOMATIC,
    how: 'after the session timeout, other pods take over its tasks, with their standby replicas',
    source: PROOF,
  },
  {
    name: 'lost leader',
    automation: AUTOMATIC,
    how: 'there is no leader pod: a Kafka broker coordinates the pods',
    source: PAGE,
  },
  {
    name: 'lost disk',
    automation: MANUAL,
    how: 'delete the PVC and the pod; the new pod restores its state from the changelog topics',
    source: PAGE,
  },
  {
    name: 'change of the program',
    automation: AUTOMATIC,
    how: 'one commit: the pods restart one at a time and keep their state, if the stores keep their names',
    source: PAGE,
  },
  {
    name: 'rescale',
    automation: AUTOMATIC,
    how: 'one commit: Kafka Streams moves tasks, and restores their state',
    source: PROOF,
  },
  { name: 'autoscaling', automation: NONE, how: 'the parallelism is declared', source: PAGE },
  {
    name: 'reprocessing',
    automation: MANUAL,
    how: 'a second processor with another application id reads the topics from their beginning',
    source: PAGE,
  },
];
