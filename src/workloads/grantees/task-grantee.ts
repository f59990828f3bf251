import { Chart } from 'cdk8s';
import { INetworkPolicyPeer, Namespaces, Pods } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { GrantedFolder, GrantedValue, Grantee, GranteeContainer } from './grantee';
import { withFolder, withVariable } from './job-grantee';
import { TaskPlan, WorkloadPlan } from '../../core/plan';
import { selectorLabels } from '../../render/builtin/names';

/** The Job of a task. Its user has the name of the plan. */
export class TaskGrantee implements Grantee {
  public readonly chart: Chart;
  public readonly namespaceName: string;
  public readonly userName: string;
  private readonly pods: Pods;
  private readonly container: GranteeContainer;
  private readonly folders: GrantedFolder[] = [];
  private readonly variables: Record<string, GrantedValue> = {};

  constructor(
    public readonly construct: Construct,
    plan: WorkloadPlan,
    taskName: string,
  ) {
    this.chart = Chart.of(construct);
    this.namespaceName = plan.namespaceName;
    this.userName = plan.name;
    const namespaces = Namespaces.select(construct, 'namespace', { names: [plan.namespaceName] });
    this.pods = Pods.select(construct, 'pods', { labels: selectorLabels(plan, taskName), namespaces });
    this.container = {
      name: taskName,
      longRunning: true,
      hasVariable: (name) => Object.hasOwn(this.variables, name),
      mount: (folders) => void this.folders.push(...folders),
      setVariables: (variables) => void Object.assign(this.variables, variables),
    };
  }

  public peer(): INetworkPolicyPeer {
    return this.pods;
  }

  public containers(): GranteeContainer[] {
    return [this.container];
  }

  /** Returns the task with the files and variables of its grants. */
  public withGrants(task: TaskPlan): TaskPlan {
    return Object.entries(this.variables).reduce(
      withVariable<TaskPlan>,
      this.folders.reduce(withFolder<TaskPlan>, task),
    );
  }
}
