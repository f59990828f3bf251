import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, WorkloadPlan } from '../../../../core/plan';
import { MIB } from '../../../../core/props/bytes';
import { objectMetadata } from '../../../../render/builtin/manifest';
import { partName } from '../../../../render/builtin/names';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { resourceRequirements } from '../../../../render/builtin/pods/pod';
import { escapeDollars } from '../../../../render/builtin/pods/variable-expansion';
import { FACTS_FILE, GUARD } from '../../identity';
import { strippedScript } from '../../scripts';

/*
 * The init container that keeps a JobManager from starting without the last state in its store:
 * scripts/guard-leader.sh.
 */

const SCRIPTS = ['flink-member.sh', 'guard-leader.sh', 'record.sh', 'runs.sh', 'store.sh'];
const SCRIPTS_PATH = '/etc/flink/guard';
/** The volume with the job's configuration, which Flink adds to the pod (FlinkConfMountDecorator). */
export const FLINK_CONFIG_MOUNT: k8s.VolumeMount = {
  name: 'flink-config-volume',
  mountPath: '/etc/flink/config',
  readOnly: true,
};
/** For Hadoop's shell, a Java process with a heap of 96 MiB. */
const MEMORY_BYTES = 512 * MIB;

/**
 * Returns the folder of the processor in its store, if the job keeps checkpoints in the layout that the script knows.
 */
function findStateFolder({ settings = {} }: ComponentPlan): string | undefined {
  return /^(.+)\/checkpoints$/.exec(settings['execution.checkpointing.dir'] ?? '')?.[1];
}

/** Renders the ConfigMap with the scripts, and with the facts for `check`. */
export function stateGuardConfigMap(plan: WorkloadPlan, leader: ComponentPlan, worker: ComponentPlan): k8s.ConfigMap[] {
  if (findStateFolder(leader) === undefined) return [];
  const files = [...(worker.files ?? []).filter(({ name }) => name === FACTS_FILE), ...SCRIPTS.map(strippedScript)];
  return [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: objectMetadata(plan, partName(plan, GUARD), leader.name),
      data: Object.fromEntries(files.map(({ name, content }) => [name, content])),
    },
  ];
}

/**
 * Adds the init container to the pod template of the JobManager. It has the variables and volumes of the JobManager,
 * and so its access to the store.
 */
export function withStateGuard(
  plan: WorkloadPlan,
  leader: ComponentPlan,
  template: k8s.PodTemplateSpec,
): k8s.PodTemplateSpec {
  const stateFolder = findStateFolder(leader);
  if (stateFolder === undefined) return template;
  const {
    containers: [main],
    initContainers = [],
    volumes = [],
  } = template.spec;
  const { beginsWith, replacesState } = leader.program!;
  const startArguments = beginsWith === undefined ? [] : [beginsWith, ...(replacesState ? [leader.run!] : [])];
  const { cpuMillis, cpuLimitMillis = cpuMillis, memoryBytes } = leader.resources;
  const guard: k8s.Container = {
    name: GUARD,
    image: leader.image,
    imagePullPolicy: main.imagePullPolicy,
    command: ['bash', `${SCRIPTS_PATH}/guard-leader.sh`, stateFolder, plan.name, ...startArguments].map(escapeDollars),
    env: [...(main.env ?? []), { name: 'MEMBER_DIR', value: `/tmp/${GUARD}` }],
    resources: withContainerLimits(
      plan.site,
      resourceRequirements({ cpuMillis, cpuLimitMillis, memoryBytes: Math.min(MEMORY_BYTES, memoryBytes) }),
    ),
    securityContext: main.securityContext,
    volumeMounts: [
      ...(main.volumeMounts ?? []),
      FLINK_CONFIG_MOUNT,
      { name: GUARD, mountPath: SCRIPTS_PATH, readOnly: true },
    ],
  };
  const scripts: k8s.Volume = { name: GUARD, configMap: { name: partName(plan, GUARD) } };
  return {
    ...template,
    spec: { ...template.spec, initContainers: [...initContainers, guard], volumes: [...volumes, scripts] },
  };
}
