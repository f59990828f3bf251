import { ControllerProfile } from './abilities';
import { Training } from './resolve-training';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, RolePlan, WorkloadPlan } from '../../../core/plan';
import { admittedVolumeBytes } from '../../../core/platform/limits';
import { referencedNames } from '../../../core/props/variable-references';
import { riskAnnotations } from '../../../render/builtin/annotations/accepted-risks';
import { initStepRoles } from '../../../render/builtin/init-containers/init-step';
import { workingFilesConfigMaps } from '../../../render/builtin/init-containers/working-files';
import { rankVariableNames } from '../../../render/builtin/jobs/ranks';
import {
  waitForPodsVariables,
  commandWithRunScript,
  waitsForPods,
  needsRunScript,
} from '../../../render/builtin/jobs/run-script';
import { Manifest, objectMetadata } from '../../../render/builtin/manifest';
import { monitoringObjects } from '../../../render/builtin/monitoring/monitoring';
import { shortenNameRemedy } from '../../../render/builtin/names';
import { networkPolicy } from '../../../render/builtin/networking/network-policy';
import { podTemplate, renderCommand } from '../../../render/builtin/pods/pod';
import { componentServiceAccounts } from '../../../render/builtin/rbac/service-account';
import { sharedClaims } from '../../../render/builtin/volumes/persistent-volume-claim';
import { queueLabels } from '../../../render/queue-labels';

/** The requirements of a controller for its pods. */
interface RoleTemplateOptions {
  /** The name of the training container. */
  readonly containerName: string;
  /**
   * The name of the port through which the nodes find each other.
   * @default - the name in the plan
   */
  readonly portName?: string;
  /** The environment variables, with `{index}` for the node's number in its role. */
  readonly environment: Record<string, string>;
  /**
   * The pod field that contains the node's number in its role.
   * @default - the field of an indexed Job
   */
  readonly indexField?: string;
  /**
   * The host name of the first pod, and the headless Service of all pods. With them, the pods wait for each other until
   * the start deadline.
   * @default - the command starts immediately
   */
  readonly addresses?: { readonly firstHost: string; readonly service: string };
  /**
   * Whether the controller accepts a changed template, and uses it for later pods of the same run.
   * @default false
   */
  readonly isMutable?: boolean;
}

/**
 * Returns a role as a separate component, with its own resources and additions. Only workers need the folders of
 * drivers, and a TPU slice.
 */
function roleAsComponent({ site }: WorkloadPlan, { component }: Training, role: RolePlan): ComponentPlan {
  const { ranks: _, hostPaths, exclusiveTopologyKey, temporaryBytes, ...rest } = component;
  const inherited =
    role.resources && !role.resources.extendedResources && temporaryBytes
      ? admittedVolumeBytes(site, temporaryBytes)
      : temporaryBytes;
  return {
    ...rest,
    ...(!role.resources && { hostPaths, exclusiveTopologyKey }),
    resources: role.resources ?? component.resources,
    temporaryBytes: role.resources?.ephemeralStorageBytes ?? inherited,
    pod: role.pod ?? component.pod,
  };
}

/**
 * Returns the variables of the controller to which the user's variables refer. The controller appends them, so
 * Kubernetes can't replace these references.
 * @throws if no script starts the command
 */
function findControllerReferences(
  path: string,
  { component }: Training,
  role: RolePlan,
  inTemplate: Record<string, string>,
): string[] {
  const referenced = referencedNames(...Object.values((role.pod ?? component.pod)?.environment ?? {}));
  const names = rankVariableNames(component).filter((name) => referenced.includes(name) && !(name in inTemplate));
  if (names.length > 0 && !needsRunScript(component)) {
    refuse({
      path,
      what: 'pods.environment',
      problem: `the controller adds ${names[0]} after these variables, so only a script can replace $(${names[0]})`,
      change: `write $(${names[0]}) in the arguments instead, or write a command in an image with a shell`,
    });
  }
  return names;
}

/** Returns the pod template of a role. */
export function rolePodTemplate(
  path: string,
  plan: WorkloadPlan,
  training: Training,
  role: RolePlan,
  options: RoleTemplateOptions,
): k8s.PodTemplateSpec {
  const { containerName, portName, indexField, addresses, isMutable } = options;
  const waits = addresses !== undefined && waitsForPods(training.component);
  const start = waits
    ? waitForPodsVariables(training.component, addresses.firstHost, addresses.service, role === training.ranks.roles[0])
    : {};
  const variables = { ...options.environment, ...start };
  const indexed = Object.fromEntries(Object.entries(variables).filter(([, value]) => value.includes('{index}')));
  const plain = Object.fromEntries(Object.entries(variables).filter(([name]) => indexed[name] === undefined));
  const lateVariables = findControllerReferences(path, training, role, options.environment);
  const component = { ...roleAsComponent(plan, training, role), lateVariables };
  const template = podTemplate(path, plan, {
    ...component,
    environment: { ...component.environment, ...plain },
    indexedEnvironment: indexed,
    workingFiles: component.workingFiles && { ...component.workingFiles, pinned: !isMutable },
  });
  const [first, ...sidecars] = template.spec.containers;
  const rendezvousPort = training.ranks.port;
  const main: k8s.Container = {
    ...first,
    name: containerName,
    command: waits
      ? renderCommand(component, commandWithRunScript({ ...component, ranks: { ...training.ranks, roles: [role] } }))
      : first.command,
    ports: first.ports?.map((one) =>
      one.name === rendezvousPort && portName !== undefined ? { ...one, name: portName } : one,
    ),
    env: first.env?.map((variable) =>
      indexField !== undefined && variable.name === 'JOB_COMPLETION_INDEX'
        ? { name: variable.name, valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: indexField } } }
        : variable,
    ),
  };
  return { ...template, spec: { ...template.spec, containers: [main, ...sidecars] } };
}

/**
 * Returns the environment variables of the nodes, with the host names that the controller assigns. Variables that the
 * controller sets itself are omitted.
 */
export function roleEnvironment(
  { ranks }: Training,
  role: RolePlan,
  host: (role: RolePlan, index: number) => string,
  isSetByController: (name: string) => boolean = () => false,
): Record<string, string> {
  const hosts = ranks.roles.flatMap((each) => Array.from({ length: each.replicas }, (_, index) => host(each, index)));
  const variables = Object.entries({ ...ranks.environment, ...role.environment }).filter(
    ([name]) => !isSetByController(name),
  );
  return Object.fromEntries(
    variables.map(([name, value]) => [name, value.replace(/\{host:(\d+)\}/g, (_, index) => hosts[Number(index)])]),
  );
}

/** Renders the PVCs, the ServiceAccount, the files, the network policies and the monitoring of a training job. */
export function supportingObjects(plan: WorkloadPlan, { component }: Training): Manifest[] {
  return [
    ...sharedClaims(plan),
    ...componentServiceAccounts(plan, component),
    ...initStepRoles(plan, component),
    ...workingFilesConfigMaps(plan, component),
    ...(component.ports.length > 0 ? [networkPolicy(plan, component, () => [])] : []),
    ...monitoringObjects(plan),
  ];
}

/** The longest label value, host name or Service name. */
const MAX_NAME_LENGTH = 63;

/**
 * Refuses a job if the names of its pods would be too long. `suffixOf` returns what the controller appends to the
 * job's name for the last pod of a role.
 */
export function checkPodNames(
  path: string,
  plan: WorkloadPlan,
  { ranks }: Training,
  suffixOf = ({ name, replicas }: RolePlan) => `${name}-${replicas - 1}`,
): void {
  const role = ranks.roles.reduce((a, b) => (b.name.length > a.name.length ? b : a));
  const longest = `${plan.name}-${suffixOf(role)}`;
  if (longest.length <= MAX_NAME_LENGTH) return;
  refuse({
    path,
    what: 'name',
    got: `the pod ${longest} with ${longest.length} characters`,
    expected: `at most ${MAX_NAME_LENGTH}`,
    change: shortenNameRemedy(plan, longest.length - MAX_NAME_LENGTH),
  });
}

/** Returns the metadata of a controller's job, with the labels of its queue. */
export function jobMetadata(path: string, plan: WorkloadPlan, { queueKind }: ControllerProfile): k8s.ObjectMeta {
  const metadata = objectMetadata(plan, plan.name, plan.components[0].name, riskAnnotations(plan));
  return { ...metadata, labels: { ...queueLabels(path, plan, queueKind), ...metadata.labels } };
}
