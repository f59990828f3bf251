/*
 * The pods that Spark creates from its settings. Source of the defaults: https://spark.apache.org/docs/latest/running-on-kubernetes.html
 */

import { AUTOSCALED, javaBytes, podsOf, uncounted, withRequests } from './pods';
import { readYaml } from '../../../core/manifests/read/yaml';
import { at, Fields, mapOf, mapsOf } from '../../../core/manifests/value';
import { withoutUndefined } from '../../../core/plan/absent';
import { textOf } from '../../survives/read/selectors';
import { commandOf } from '../../survives/read/settings';
import { countOf } from '../../survives/read/workload';
import { Pods } from '../model';

const MIB = 2 ** 20;
const LEAST_OVERHEAD = 384 * MIB;

/** Returns the executors of a pod that runs a driver with Kubernetes as its master. This library writes their template into a variable. */
export function executorsOfDriver(pod: Fields): Pods[] {
  const driver = mapsOf(pod.containers).find((container) => /(master[= ]+)k8s:\/\//.test(commandOf(container)));
  if (!driver) return [];
  const command = commandOf(driver);
  const conf = Object.fromEntries(
    [...command.matchAll(/\b(spark\.[\w.]+)=([^\s"']+)/g)].map(([, key, value]) => [key, value]),
  );
  const [template] = readYaml(textOf(mapsOf(driver.env).find(({ name }) => name === 'EXECUTOR_POD')?.value) ?? '');
  return executors(conf, at(template?.value, 'spec'), /\.py\b/.test(command));
}

/** Returns the pods of a SparkApplication, of which the operator turns the fields into settings. */
export function sparkApplicationPods(spec: unknown): Pods[] {
  const [driver, executor, dynamic] = ['driver', 'executor', 'dynamicAllocation'].map((key) => mapOf(at(spec, key)));
  const fields = {
    ...settingsOf('driver', driver),
    ...settingsOf('executor', executor),
    'spark.executor.instances': executor.instances,
    'spark.dynamicAllocation.enabled': dynamic.enabled,
    'spark.dynamicAllocation.minExecutors': dynamic.minExecutors,
    'spark.kubernetes.memoryOverheadFactor': at(spec, 'memoryOverheadFactor'),
  };
  const conf = {
    ...mapOf(at(spec, 'sparkConf')),
    ...withoutUndefined(fields),
  };
  const isScript = ['Python', 'R'].includes(at(spec, 'type'));
  return [
    rolePods('driver', 1, conf, templateOf(driver), isScript),
    ...executors(conf, templateOf(executor), isScript),
  ];
}

function settingsOf(role: string, { cores, coreRequest, memory, memoryOverhead }: Fields): Fields {
  return {
    [`spark.${role}.cores`]: cores,
    [`spark.kubernetes.${role}.request.cores`]: coreRequest,
    [`spark.${role}.memory`]: memory,
    [`spark.${role}.memoryOverhead`]: memoryOverhead,
  };
}

function templateOf({ template, nodeSelector, gpu }: Fields): Fields {
  const accelerators = typeof gpu?.name === 'string' ? { [gpu.name]: gpu.quantity } : {};
  return withRequests({ nodeSelector, ...mapOf(at(template, 'spec')) }, accelerators);
}

/** With dynamic allocation the minimum counts, and at least one executor. */
function executors(conf: Fields, template: unknown, isScript: boolean): Pods[] {
  if (textOf(conf['spark.dynamicAllocation.enabled']) !== 'true') {
    return [rolePods('executor', countOf(conf['spark.executor.instances'], 2), conf, template, isScript)];
  }
  return [
    rolePods(
      'executor',
      Math.max(1, countOf(conf['spark.dynamicAllocation.minExecutors'], 1)),
      conf,
      template,
      isScript,
    ),
    uncounted(AUTOSCALED),
  ];
}

function rolePods(role: string, replicas: number, conf: Fields, template: unknown, isScript: boolean): Pods {
  const size = (name: string) => javaBytes(conf[`spark.${role}.${name}`], MIB);
  const heap = size('memory') ?? 1024 * MIB;
  const factor = Number(
    textOf(conf[`spark.${role}.memoryOverheadFactor`] ?? conf['spark.kubernetes.memoryOverheadFactor']) ??
      (isScript ? 0.4 : 0.1),
  );
  const hasOffHeap = role === 'executor' && textOf(conf['spark.memory.offHeap.enabled']) === 'true';
  const offHeap = hasOffHeap ? (javaBytes(conf['spark.memory.offHeap.size'], 1) ?? 0) : 0;
  const memory =
    heap +
    (size('memoryOverhead') ?? Math.max(LEAST_OVERHEAD, factor * heap)) +
    (size('pyspark.memory') ?? 0) +
    offHeap;
  const cpu = conf[`spark.kubernetes.${role}.request.cores`] ?? conf[`spark.${role}.cores`] ?? 1;
  return podsOf(replicas, { pod: withRequests(template, { cpu, memory }), claims: [] });
}
