// The program of test/fixtures/released/2f5c2a9e/clusters/capture.k8s.yaml.gz: PostgreSQL with backups and a capture.
import { chartIn } from '../../harness/chart';
import { KubeObject } from '../../harness/kubernetes/api';
import { storeIn } from '../../harness/object-store';
import {
  addOrders,
  addPostgres,
  CAPTURE,
  DATABASE,
  EVENTS,
  READER,
  TABLES,
} from '../../systems/kafka/connect/declaration';
import { DEBEZIUM } from '../../systems/kafka/connect/plugin';
import { addKafka, addTools, addWorkers, SINGLE } from '../../systems/kafka/connect/workloads';
import { YEARLY } from '../../systems/postgresql/worlds';

export const NAMESPACE = 'capture-taken-over';

export function declare(snapshotAgain?: string): KubeObject[] {
  const chart = chartIn(NAMESPACE);
  const connect = addWorkers(chart, addKafka(chart, EVENTS, SINGLE), [DEBEZIUM], { replicas: 1 });
  const db = addPostgres(chart, 'db', { backup: { store: storeIn(NAMESPACE), schedule: YEARLY } });
  connect
    .addCapture(CAPTURE, { database: addOrders(chart, db), tables: TABLES, snapshotAgain })
    .topic('public.orders')
    .grantConsume(addTools(chart, READER), { group: CAPTURE });
  return chart.toJson();
}

/** Returns a cluster that starts from the newest backup. */
export function declareRestored(name: string): KubeObject[] {
  const chart = chartIn(NAMESPACE);
  addPostgres(chart, name, { restore: { store: storeIn(NAMESPACE), clusterName: 'db' } }).addDatabase(DATABASE);
  return chart.toJson();
}
