// Three instances on CloudNativePG, three brokers and two workers with a capture. Until it is removed, a second capture
// has a slot that standbys don't copy.
import { CLOUDNATIVE_PG_VERSION } from '../../../../harness/artifacts';
import { chartIn } from '../../../../harness/chart';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { CLUSTER, OPERATOR_NAMESPACE } from '../../../postgresql/cloudnative-pg/declaration';
import { addOrders, CAPTURE, EVENTS, READER, TABLES } from '../declaration';
import { DEBEZIUM } from '../plugin';
import { addKafka, addTools, addWorkers, small, STORAGE } from '../workloads';
import { CloudNativePg, Failure, Metrics, PostgresCluster, PostgresVersion, Risk, Rule } from 'cdk8s-data';

export const NAMESPACE = 'capture-failover',
  CONTROL = 'control',
  BROKERS = 3;
/** The most log that a slot keeps, in files of 16 MiB. */
export const KEPT_FILES = 16;

interface FailoverDeclaration {
  readonly control: boolean;
  /** The memory of an instance. */
  readonly mebibytes: number;
  readonly snapshotAgain?: string;
}

export const WITH_CONTROL: FailoverDeclaration = { control: true, mebibytes: 512 };
export const WITHOUT_CONTROL: FailoverDeclaration = { ...WITH_CONTROL, control: false };
export const ENLARGED: FailoverDeclaration = { ...WITHOUT_CONTROL, mebibytes: 640 };
export const COPIED_AGAIN: FailoverDeclaration = { ...ENLARGED, snapshotAgain: 'again' };

/** Returns the synthesized manifests, with the defect of the control. */
export function declare({ control, mebibytes, snapshotAgain }: FailoverDeclaration): KubeObject[] {
  const chart = chartIn(NAMESPACE);
  const acceptedRisks = [Risk.accept(Rule.QUORUM_DEDICATED, 'the test machine has two cores')];
  const events = addKafka(chart, EVENTS, { replicas: BROKERS, guarantees: { survives: Failure.NODE }, acceptedRisks });
  const connect = addWorkers(chart, events, [DEBEZIUM]);
  const database = addOrders(
    chart,
    new PostgresCluster(chart, CLUSTER, {
      version: PostgresVersion.V17,
      replicas: 3,
      storage: STORAGE,
      resources: small(mebibytes),
      guarantees: { survives: Failure.ZONE },
      metrics: Metrics.ofSystem(),
      // New standbys wait for a checkpoint, which is otherwise spread over minutes.
      config: {
        checkpoint_completion_target: '0',
        max_slot_wal_keep_size: `${16 * KEPT_FILES}MB`,
        wal_keep_size: '64MB',
      },
      operator: CloudNativePg.existing({
        version: CLOUDNATIVE_PG_VERSION,
        namespaceName: OPERATOR_NAMESPACE,
        watches: [NAMESPACE],
      }),
    }),
  );
  const reader = addTools(chart, READER);
  const [table] = TABLES;
  connect
    .addCapture(CAPTURE, { database, tables: TABLES, snapshotAgain })
    .topic(table)
    .grantConsume(reader, { group: CAPTURE });
  if (control) {
    connect
      .addCapture(CONTROL, { database, tables: [table] })
      .topic(table)
      .grantConsume(reader, { group: CONTROL });
  }
  return chart.toJson().map(withoutFailoverSlot);
}

/** Gives the control Debezium's default, which the library refuses. */
function withoutFailoverSlot(object: KubeObject): KubeObject {
  const file = `${CONTROL}.connector.json`;
  if (object.data?.[file] === undefined) {
    return object;
  }
  return {
    ...object,
    data: {
      ...object.data,
      [file]: JSON.stringify({ ...JSON.parse(object.data[file]), 'slot.failover': 'false' }, undefined, 1),
    },
  };
}
