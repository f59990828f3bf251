import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { starterName } from './builtin/names';
import { refuse } from '../core/guarantees/message';
import { AfterPlan, WorkloadPlan } from '../core/plan';
import { checkImage, checkImageRegistry } from '../core/props/image';
import { imageName, IMAGES } from '../core/props/known-images';

/** The kinds that report their end in conditions, by API group. */
const AWAITABLE_KINDS = [
  'batch/Job',
  'jobset.x-k8s.io/JobSet',
  'kubeflow.org/PyTorchJob',
  'kubeflow.org/TFJob',
  'trainer.kubeflow.org/TrainJob',
];

/** A job that another one waits for. */
export interface AwaitedJob {
  readonly construct: IConstruct;
  readonly plan: WorkloadPlan;
}

/** The props that choose the image for the library's own scripts. */
interface ScriptImageProps {
  readonly scriptImage?: string;
  readonly imageRegistry?: string;
}

/** Returns the image for the library's own scripts, such as that of the pod that waits. */
export function resolveScriptImage(path: string, { scriptImage, imageRegistry }: ScriptImageProps): string {
  return checkImage(
    path,
    'scriptImage',
    scriptImage ?? imageName(IMAGES.bash, checkImageRegistry(path, imageRegistry)),
  );
}

/** @throws if a job with `after` also has a schedule, or is suspended */
export function checkAfterIsAllowed(path: string, scheduled: boolean, suspended = false): void {
  if (scheduled) {
    refuse({
      path,
      what: 'after',
      problem: 'a job starts either after another one or on a schedule',
      change: 'remove after or schedule',
    });
  }
  if (suspended) {
    refuse({
      path,
      what: 'suspended',
      problem: 'a job with after is created in the cluster, so later changes of its declaration do not reach it',
      change: 'remove suspended, and set spec.suspend of the Job with kubectl',
    });
  }
}

/** Returns the object to wait for. @throws if the job is in another namespace, or has no end that can be observed */
export function afterPlan(
  path: string,
  namespaceName: string,
  { construct, plan }: AwaitedJob,
  props: ScriptImageProps,
): AfterPlan {
  const location = { path, what: 'after' },
    awaitedPath = construct.node.path;
  if (plan.namespaceName !== namespaceName) {
    refuse({
      ...location,
      problem: `${awaitedPath} is in the namespace ${plan.namespaceName}, but a job in ${namespaceName} can't use its PVCs and Secrets`,
      change: 'declare both jobs in the same namespace',
    });
  }
  const finish = plan.components.find((component) => component.job)?.job;
  if (finish?.schedule) {
    refuse({
      ...location,
      problem: `${awaitedPath} has a schedule, so it never ends`,
      change: 'run both steps in the command of the scheduled job',
    });
  }
  const object = construct.node.children
    .filter(ApiObject.isApiObject)
    .find(({ apiGroup, kind }) =>
      finish?.after ? kind === 'CronJob' : AWAITABLE_KINDS.includes(`${apiGroup}/${kind}`),
    );
  if (!object) {
    refuse({
      ...location,
      problem: `the controller of ${awaitedPath} reports no condition when the job ends`,
      change: 'remove the controller or operator of that job',
    });
  }
  return {
    apiVersion: object!.apiVersion,
    resource: finish?.after ? 'jobs' : `${object!.kind.toLowerCase()}s`,
    name: object!.name,
    ...(finish?.after && { starter: starterName(plan) }),
    image: resolveScriptImage(path, props),
  };
}
