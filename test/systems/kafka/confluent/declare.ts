import { ConfluentOperator, KafkaClusterProps } from '../../../../src';
import { declare as declareKafka } from '../strimzi/declare';

export const CONFLUENT = ConfluentOperator.existing({ version: '3.4.0', watches: ['orders'], globalLicense: true });

/**
 * Declares a Kafka cluster with three brokers in three zones, by default on Confluent for Kubernetes with a licence.
 */
export function declare(props: Partial<KafkaClusterProps> = {}) {
  const declared = declareKafka({ operator: CONFLUENT, ...props });
  return {
    ...declared,
    brokers: () => declared.object('Kafka', 'events-broker'),
    controllers: () => declared.object('KRaftController', 'events-controller'),
    job: () => declared.objects().find(({ kind }) => kind === 'Job').spec.template,
  };
}

/** Returns the environment of a pod's first container. */
export function variablesOf({
  spec,
}: {
  spec: { containers: { env: { name: string; value?: string }[] }[] };
}): Record<string, string | undefined> {
  return Object.fromEntries(spec.containers[0].env.map(({ name, value }) => [name, value]));
}
