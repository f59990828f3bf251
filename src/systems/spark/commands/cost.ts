/*
 * The pods that Spark creates from its settings. Source of the defaults:
 * https://spark.apache.org/docs/latest/running-on-kubernetes.html
 */

import { readYaml } from '../../../core/manifests/read/yaml';
import { at, Fields, asMap, asMaps, scalarText } from '../../../core/manifests/value';
import { withoutUndefined } from '../../../core/plan/absent';
import { MIB } from '../../../core/props/bytes';
import { PodUsage } from '../../../support/cost/model';
import {
  AUTOSCALER_GAP,
  hourlyUsage,
  parseJavaBytes,
  readPodUsage,
  uncountedPods,
  UsageReader,
  withRequests,
} from '../../../support/cost/pods';
import { containerCommandLine } from '../../../support/model/read/setting-sources';
import { parseCount } from '../../../support/model/read/workload';

const MIN_OVERHEAD_BYTES = 384 * MIB;

export const SPARK_USAGE: readonly UsageReader[] = [
  [
    /^sparkoperator\.k8s\.io\/SparkApplication$/,
    ({ spec }) => ({
      period: at(spec, 'restartPolicy', 'type') === 'Always' ? 'month' : 'hour',
      pods: sparkApplicationPods(spec),
    }),
  ],
  [
    /^sparkoperator\.k8s\.io\/ScheduledSparkApplication$/,
    ({ spec }) => hourlyUsage(...sparkApplicationPods(at(spec, 'template'))),
  ],
];

/**
 * Returns the executors of a pod that runs a driver with Kubernetes as its master. This library writes their template
 * into a variable.
 */
export function executorsOfDriver(pod: Fields): PodUsage[] {
  const driver = asMaps(pod.containers).find((container) =>
    /(master[= ]+)k8s:\/\//.test(containerCommandLine(container)),
  );
  if (!driver) return [];
  const command = containerCommandLine(driver);
  const conf = Object.fromEntries(
    [...command.matchAll(/\b(spark\.[\w.]+)=([^\s"']+)/g)].map(([, key, value]) => [key, value]),
  );
  const [template] = readYaml(scalarText(asMaps(driver.env).find(({ name }) => name === 'EXECUTOR_POD')?.value) ?? '');
  return executorPods(conf, at(template?.value, 'spec'), /\.py\b/.test(command));
}

/** Returns the pods of a SparkApplication, of which the operator turns the fields into settings. */
function sparkApplicationPods(spec: unknown): PodUsage[] {
  const [driver, executor, dynamic] = ['driver', 'executor', 'dynamicAllocation'].map((key) => asMap(at(spec, key)));
  const fields = {
    ...roleSettings('driver', driver),
    ...roleSettings('executor', executor),
    'spark.executor.instances': executor.instances,
    'spark.dynamicAllocation.enabled': dynamic.enabled,
    'spark.dynamicAllocation.minExecutors': dynamic.minExecutors,
    'spark.kubernetes.memoryOverheadFactor': at(spec, 'memoryOverheadFactor'),
  };
  const conf = {
    ...asMap(at(spec, 'sparkConf')),
    ...withoutUndefined(fields),
  };
  const isNonJvm = ['Python', 'R'].includes(at(spec, 'type'));
  return [
    rolePods('driver', 1, conf, rolePodSpec(driver), isNonJvm),
    ...executorPods(conf, rolePodSpec(executor), isNonJvm),
  ];
}

function roleSettings(role: string, { cores, coreRequest, memory, memoryOverhead }: Fields): Fields {
  return {
    [`spark.${role}.cores`]: cores,
    [`spark.kubernetes.${role}.request.cores`]: coreRequest,
    [`spark.${role}.memory`]: memory,
    [`spark.${role}.memoryOverhead`]: memoryOverhead,
  };
}

function rolePodSpec({ template, nodeSelector, gpu }: Fields): Fields {
  const accelerators = typeof gpu?.name === 'string' ? { [gpu.name]: gpu.quantity } : {};
  return withRequests({ nodeSelector, ...asMap(at(template, 'spec')) }, accelerators);
}

/** Returns the usage of the executors. With dynamic allocation their minimum counts, and at least one. */
function executorPods(conf: Fields, template: unknown, isNonJvm: boolean): PodUsage[] {
  if (scalarText(conf['spark.dynamicAllocation.enabled']) !== 'true') {
    return [rolePods('executor', parseCount(conf['spark.executor.instances'], 2), conf, template, isNonJvm)];
  }
  return [
    rolePods(
      'executor',
      Math.max(1, parseCount(conf['spark.dynamicAllocation.minExecutors'], 1)),
      conf,
      template,
      isNonJvm,
    ),
    uncountedPods(AUTOSCALER_GAP),
  ];
}

function rolePods(role: string, replicas: number, conf: Fields, template: unknown, isNonJvm: boolean): PodUsage {
  const size = (name: string) => parseJavaBytes(conf[`spark.${role}.${name}`], MIB);
  const heap = size('memory') ?? 1024 * MIB;
  const factor = Number(
    scalarText(conf[`spark.${role}.memoryOverheadFactor`] ?? conf['spark.kubernetes.memoryOverheadFactor']) ??
      (isNonJvm ? 0.4 : 0.1),
  );
  const hasOffHeap = role === 'executor' && scalarText(conf['spark.memory.offHeap.enabled']) === 'true';
  const offHeap = hasOffHeap ? (parseJavaBytes(conf['spark.memory.offHeap.size'], 1) ?? 0) : 0;
  const memory =
    heap +
    (size('memoryOverhead') ?? Math.max(MIN_OVERHEAD_BYTES, factor * heap)) +
    (size('pyspark.memory') ?? 0) +
    offHeap;
  const cpu = conf[`spark.kubernetes.${role}.request.cores`] ?? conf[`spark.${role}.cores`] ?? 1;
  return readPodUsage(replicas, { pod: withRequests(template, { cpu, memory }), claims: [] });
}
