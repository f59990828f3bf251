import { runPolicy, withDeadline } from './run-policy';
import { refuse } from '../../../../../core/guarantees/message';
import { DoneWhen, RolePlan, WorkloadPlan } from '../../../../../core/plan';
import { acceptedRisks } from '../../../../../render/builtin/accepted-risks';
import { Manifest, metadata } from '../../../../../render/builtin/manifest';
import { withFlavors } from '../../../../../render/queue-flavors';
import { queueLabels } from '../../../../../render/queued';
import { TF_JOB } from '../../abilities';
import { Training, trainingOf } from '../../asked';
import { around, checkLength, rankTemplate } from '../../pods';

/** The roles in TFJob's notation. The operator sets TF_CONFIG, so the library does not. */
const REPLICAS: Readonly<Record<string, string>> = {
  chief: 'Chief',
  evaluator: 'Evaluator',
  ps: 'PS',
  worker: 'Worker',
};

/** Renders a TFJob: kubeflow.org/v1, at the tag v1.9.4 of https://github.com/kubeflow/trainer. */
export function tfJob(path: string, plan: WorkloadPlan, name: string, gangs: boolean): Manifest[] {
  const training = trainingOf(path, TF_JOB, name, plan);
  const { component, ranks } = training;
  const longest = ranks.roles.reduce((a, b) => (b.name.length > a.name.length ? b : a));
  checkLength(path, plan, 'pod', (of) => `${of}-${longest.name}-${longest.replicas - 1}`);
  const chief = component.finish?.doneWhen === DoneWhen.FIRST;
  const own = metadata(plan, plan.name, component.name, acceptedRisks(plan));
  return [
    ...around(path, plan, training),
    withFlavors(path, plan, {
      apiVersion: 'kubeflow.org/v1',
      kind: 'TFJob',
      metadata: { ...own, labels: { ...queueLabels(path, plan, TF_JOB.work), ...own.labels } },
      spec: {
        runPolicy: runPolicy(path, plan, training, gangs),
        successPolicy: chief ? undefined : 'AllWorkers',
        tfReplicaSpecs: Object.fromEntries(
          ranks.roles.map((role) => [replicaOf(path, role), replicaSpec(path, plan, training, role)]),
        ),
      },
    }),
  ];
}

function replicaOf(path: string, { name }: RolePlan): string {
  return (
    REPLICAS[name] ??
    refuse({
      path,
      what: 'framework',
      got: `the role ${name} for a TFJob`,
      expected: `one of ${Object.keys(REPLICAS).join(', ')}`,
      change: 'remove operator',
    })
  );
}

/** Returns the pods of a role. The operator replaces failed pods, including evicted ones: pkg/controller.v1/common/pod.go. */
function replicaSpec(path: string, plan: WorkloadPlan, training: Training, role: RolePlan): object {
  return {
    replicas: role.replicas,
    restartPolicy: 'OnFailure',
    template: withDeadline(
      training,
      rankTemplate(path, plan, training, role, { container: 'tensorflow', port: 'tfjob-port', told: {} }),
    ),
  };
}
