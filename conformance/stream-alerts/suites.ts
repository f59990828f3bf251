// The suite of the alerts that all stream systems have.
import { declare, FLINK, KAFKA_STREAMS, SPARK } from './declaration';
import { Suite } from '../harness/suite';

export const STREAM_ALERT_SUITES: readonly Suite[] = [
  {
    name: 'stream-alerts',
    file: 'stream-alerts/tests/stream-alerts.test.ts',
    about:
      'a stream processor pages when it keeps crashing or exceeds its maxLag, and not while it is idle or suspended',
    worlds: [],
    declared: () => [KAFKA_STREAMS, SPARK, FLINK].flatMap(declare),
    alone: true,
    long: true, // because of its builds
  },
];
