// Reads the metrics of pods, and converts them to series with the label `pod`, as Prometheus stores them.

import { Api, KubeObject } from '../kubernetes/api';

/** Whether an object needs the CRDs of the Prometheus operator. */
export const forPrometheusOperator = ({ apiVersion }: KubeObject) => apiVersion.startsWith('monitoring.coreos.com/');

export interface Sample {
  readonly metric: string;
  /** `kafka_cluster="a/b",pod="c"` */
  readonly labels: string;
  readonly value: number;
}

/**
 * Parses the metrics of a system in Prometheus' text format. `system` is the prefix of their names. Values that are not
 * numbers yet are omitted.
 */
export function samples(system: string, pod: string, answer: string): Sample[] {
  return [...answer.matchAll(/^(\w+)\{(.*?),?\} (\S+)\r?$/gm)]
    .filter(([, metric]) => metric.startsWith(`${system}_`))
    .map(([, metric, labels, value]) => ({ metric, labels: `${labels},pod="${pod}"`, value: Number(value) }))
    .filter(({ value }) => Number.isFinite(value));
}

/** Repeats the values for two hours, with one value every 30 s. */
export function lasting(seen: readonly Sample[]): Record<string, string> {
  return Object.fromEntries(seen.map(({ metric, labels, value }) => [`${metric}{${labels}}`, `${value}x240`]));
}

/**
 * Returns the series of scrapes that were 30 s apart. A missing sample makes a series stale, as after a failed scrape.
 */
export function recordedSeries(scrapes: readonly (readonly Sample[])[]): Record<string, string> {
  const series: Record<string, (number | 'stale')[]> = {};
  scrapes.forEach((seen, i) => {
    for (const { metric, labels, value } of seen) {
      (series[`${metric}{${labels}}`] ??= scrapes.map(() => 'stale'))[i] = value;
    }
  });
  return Object.fromEntries(Object.entries(series).map(([name, values]) => [name, values.join(' ')]));
}

/** Returns all values of a metric. */
export function valuesOf(seen: readonly Sample[], metric: string): number[] {
  return seen.filter((sample) => sample.metric === metric).map(({ value }) => value);
}

/**
 * Reads the metrics of pods from inside their containers. With HTTP 1.0 the response is not chunked, and the server
 * closes the connection at its end.
 */
export async function scrape(
  api: Api,
  namespace: string,
  system: string,
  port: number,
  members: readonly { readonly pod: string; readonly container: string }[],
): Promise<Sample[]> {
  const ask = `exec 3<>/dev/tcp/127.0.0.1/${port}; printf "GET /metrics HTTP/1.0\\r\\n\\r\\n" >&3; cat <&3`;
  return (
    await Promise.all(
      members.map(async ({ pod, container }) => {
        const { code, out, err } = await api.exec(namespace, pod, container, ['bash', '-c', ask]);
        if (code !== 0) {
          throw new Error(`${namespace}: ${pod} returned no metrics (${code}): ${err.slice(-300)}`);
        }
        return samples(system, pod, out);
      }),
    )
  ).flat();
}
