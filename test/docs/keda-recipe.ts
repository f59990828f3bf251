import { readFileSync } from 'fs';
import { join } from 'path';
import { Chart } from 'cdk8s';
import { runProgram } from './run-program';
import { KafkaCluster, KafkaVersion } from '../../src';

const RECIPE = join(__dirname, '../../examples/kafka/keda.ts');

/** Declares a small Kafka cluster and the manual's recipe for KEDA. */
export function declareKedaRecipe(chart: Chart): void {
  const events = KafkaCluster.development(chart, 'events', { version: KafkaVersion.V4_3_1, combined: true });
  const { addAutoscaledConsumer } = runProgram(readFileSync(RECIPE, 'utf8'));
  (addAutoscaledConsumer as (scope: Chart, kafka: KafkaCluster) => void)(chart, events);
}
