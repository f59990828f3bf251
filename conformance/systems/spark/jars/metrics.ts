// Scrapes a driver as Prometheus does, and compares its metrics with those that the alerts read.
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';

/** Returns the values by the name of their metric. The address is in the annotations of the pod. */
export async function scrape({ metadata: { annotations = {} }, status }: KubeObject): Promise<Map<string, number>> {
  const answer = await fetch(
    `http://${status.podIP}:${annotations['prometheus.io/port']}${annotations['prometheus.io/path']}`,
  );
  expected(answer.ok, `the scrape got the status ${answer.status}`);
  return new Map(
    [...(await answer.text()).matchAll(/^(\w+)(?:\{.*\})? (\S+)$/gm)].map(([, name, value]) => [name, Number(value)]),
  );
}

/**
 * The alerts must select the driver, which must serve each of Spark's metrics that they read. Returns the number of
 * these metrics.
 */
export async function servesAlerts(driver: KubeObject, objects: readonly KubeObject[]): Promise<number> {
  const rules = Object.values<string>(objects.find(({ metadata }) => metadata.name.endsWith('-alerts'))!.data).join();
  const matches = (pattern: string, name: string) => new RegExp(`^(?:${pattern})$`).test(name);
  const pods = [...rules.matchAll(/pod=~"([^"]+)"/g)].map(([, pattern]) => pattern);
  expected(
    pods.length > 0 && pods.every((pattern) => matches(pattern, driver.metadata.name)),
    `the alerts select ${pods}, but the driver is ${driver.metadata.name}`,
  );
  const served = [...(await scrape(driver)).keys()],
    read = [...new Set(rules.match(/metrics_[\w.+]+/g))];
  const missing = read.filter((pattern) => !served.some((name) => matches(pattern, name)));
  expected(read.length > 0 && missing.length === 0, `the alerts read ${missing}, but the driver serves ${served}`);
  return read.length;
}
