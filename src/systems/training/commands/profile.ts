import { Automation, OperationPlan } from '../../../core/plan';
import { Skill } from '../../../core/props/decision';
import {
  BUILT_IN_MECHANISM,
  DecisionRisk,
  itemsIf,
  Mechanism,
  needsGangScheduling,
  operatorMechanism,
  SystemProfile,
} from '../../../support/decide/profile';
import { KUEUE_PROJECT, Project, VOLCANO_PROJECT, VOLCANO_SCHEDULER_PROJECT } from '../../../support/decide/projects';
import { queueRisks } from '../../../support/decide/risks';
import { Ability, abilityFeatureName } from '../../../workloads/training/needs';
import { SINGLE_PROCESS } from '../../../workloads/training/single-process';
import {
  BUILT_IN as JOB,
  JOB_SET,
  PYTORCH_JOB,
  ControllerProfile,
  TF_JOB,
  TRAIN_JOB,
  VOLCANO_JOB,
} from '../controllers/abilities';

/** `topTwoPercent` is that of the branch release-1.9, which had six commits. */
const TRAINING_OPERATOR_PROJECT: Project = {
  id: 'training-operator',
  title: 'training-operator',
  version: '1.9',
  apiVersion: 'v1',
  topTwoPercent: 50,
  latestReleaseDate: '2026-08-18',
  source: 'https://github.com/kubeflow/trainer/tree/v1.9.4',
};

const TRAINER_PROJECT: Project = {
  id: 'trainer',
  title: 'Kubeflow Trainer',
  version: '2.3',
  apiVersion: 'v1alpha1',
  topTwoPercent: 35,
  latestReleaseDate: '2026-08-06',
  source: 'https://github.com/kubeflow/trainer/blob/v2.3.0/README.md',
};

const JOBSET_PROJECT: Project = {
  id: 'jobset',
  title: 'JobSet',
  version: '0.12',
  apiVersion: 'v1alpha2',
  deprecationPolicy: true,
  topTwoPercent: 59,
  latestReleaseDate: '2026-05-08',
  source: 'https://github.com/kubernetes-sigs/jobset/blob/v0.12.0/README.md',
};

/** The values of `needs`. Gang scheduling follows from the number of pods. */
const FEATURES = Object.fromEntries(
  Object.values(Ability)
    .filter((ability) => ability !== Ability.GANG)
    .map((ability) => [abilityFeatureName(ability), ability]),
);

const LOST_NODE: OperationPlan = {
  name: 'lost node',
  automation: Automation.MANUAL,
  how: 'a dead node keeps its pod until a person or the platform deletes the node or taints it out-of-service',
  source: 'https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown',
};

const SUPERSEDED: DecisionRisk = {
  id: 'operator/superseded',
  text: 'the training-operator is being phased out (it only gets fixes, and Kueue has deprecated its kinds)',
  source: 'docs/training/controllers.md',
};

/** A controller, with the queue that starts its pods together unless the program declares another. */
interface Controller {
  readonly runner: ControllerProfile;
  readonly projects: [Project, ...Project[]];
  readonly queue?: Project;
  readonly risks?: DecisionRisk[];
}

const CONTROLLERS: readonly Controller[] = [
  { runner: JOB_SET, projects: [JOBSET_PROJECT], queue: KUEUE_PROJECT },
  { runner: VOLCANO_JOB, projects: [VOLCANO_PROJECT] },
  { runner: TRAIN_JOB, projects: [TRAINER_PROJECT, JOBSET_PROJECT], queue: KUEUE_PROJECT },
  { runner: PYTORCH_JOB, projects: [TRAINING_OPERATOR_PROJECT], queue: VOLCANO_SCHEDULER_PROJECT, risks: [SUPERSEDED] },
  { runner: TF_JOB, projects: [TRAINING_OPERATOR_PROJECT], queue: VOLCANO_SCHEDULER_PROJECT, risks: [SUPERSEDED] },
];

const TITLES: Readonly<Record<string, string>> = {
  jax: 'JAX',
  pytorch: 'PyTorch',
  tensorflow: 'TensorFlow',
  [SINGLE_PROCESS]: 'Single-process training',
};

/** The frameworks of training jobs. A Kubernetes Job runs all of them. */
export const FRAMEWORKS: readonly SystemProfile[] = JOB.frameworks.map(frameworkSystem);

function frameworkSystem(id: string): SystemProfile {
  return {
    id,
    title: TITLES[id] ?? id,
    kind: 'training',
    skill: Skill.TRAINING,
    features: FEATURES,
    mechanisms: (answers, declaration) => {
      const declaredQueue = [KUEUE_PROJECT, VOLCANO_SCHEDULER_PROJECT].find((queue) => queue.id === declaration?.queue);
      const needsQueue = needsGangScheduling(answers) && !answers.accept.includes('gang/all-or-nothing');
      return [
        { ...BUILT_IN_MECHANISM, operations: runnerOperations(JOB) },
        {
          ...operatorMechanism(KUEUE_PROJECT),
          title: `Jobs with ${operatorMechanism(KUEUE_PROJECT).title}`,
          operations: runnerOperations(JOB, KUEUE_PROJECT),
          risks: queueRisks(KUEUE_PROJECT),
        },
        ...CONTROLLERS.filter(({ runner }) => runner.frameworks.includes(id)).map((controller) => {
          const declared = controller.projects[0].id === declaration?.operator?.name ? declaredQueue : undefined;
          return controllerMechanism(
            controller,
            controller.queue && (declared ?? (needsQueue ? controller.queue : undefined)),
          );
        }),
      ];
    },
  };
}

function controllerMechanism({ runner, projects, risks = [] }: Controller, queue?: Project): Mechanism {
  const { id, title } = operatorMechanism(projects[0]);
  return {
    id,
    title: queue ? `${title} with ${queue.title}` : title,
    projects: [...projects, ...itemsIf(queue !== undefined, queue!)],
    operations: runnerOperations(runner, queue, id === VOLCANO_PROJECT.id),
    risks: [...risks, ...queueRisks(queue)],
  };
}

/**
 * Returns a controller's table of operations, derived from the abilities that its renderer checks. `hasGangScheduler`:
 * whether the controller starts pods together without a queue.
 */
function runnerOperations(
  { kind, abilities, sources: [source] }: ControllerProfile,
  queue?: Project,
  hasGangScheduler = false,
): OperationPlan[] {
  const rows = Object.values(Ability).map((name): OperationPlan => {
    const { isSupported, explanation } = abilities[name];
    if (name !== Ability.GANG || hasGangScheduler) {
      return {
        name,
        automation: isSupported ? Automation.AUTOMATIC : Automation.NONE,
        how: isSupported ? explanation : `a ${kind} ${explanation}`,
        source,
      };
    }
    return queue
      ? {
          name,
          automation: Automation.AUTOMATIC,
          how: `${queue.title} admits a job when there is room for all of its pods`,
          source: 'docs/training/controllers.md',
        }
      : { name, automation: Automation.NONE, how: `a ${kind} needs a queue`, source };
  });
  return [...rows, LOST_NODE];
}
