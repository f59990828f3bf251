// The manifests of the development variant of examples/shop.
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { example } from '../api/examples';
import { KubeObject } from '../harness/kubernetes/api';

export const NAMESPACE = 'shop-dev';

/** The constructs whose pods the short suite omits: Kafka, Flink, Spark and the training. */
const HEAVY = ['events', 'sales', 'report', 'forecast'];
const WORKLOADS = ['StatefulSet', 'Deployment', 'Job', 'CronJob'];

let synthesized: KubeObject[] | undefined;

export function development(): KubeObject[] {
  if (!synthesized) {
    const scratch = mkdtempSync(join(tmpdir(), 'conformance-shop-'));
    try {
      synthesized = example('shop', scratch).objects.filter(({ metadata }) => metadata.namespace === NAMESPACE);
    } finally {
      rmSync(scratch, { recursive: true });
    }
  }
  return synthesized;
}

/**
 * Returns all objects except the workloads that need a JVM or its results. Kafka's certificates stay, because the web
 * application mounts one.
 */
export function withoutJvm(): KubeObject[] {
  return development().filter(
    ({ kind, metadata: { name } }) => !WORKLOADS.includes(kind) || !HEAVY.includes(name.split('-')[0]),
  );
}
