import { Chart } from 'cdk8s';
import { INetworkPolicyPeer } from 'cdk8s-plus-27';
import { GrantedFolder, GrantedValue, Grantee, GranteeContainer } from './grantee';
import { rightsOfWorkload } from './workload-rights';
import { ComponentPlan, PodOptions, SecretMountPlan, SitePlan, TaskPlan } from '../../core/plan';
import { withoutShadowedVariables } from '../../core/platform/defaults';
import { variableNames } from '../../core/props/pod';
import { addAccessRecord, recordMetadata } from '../../render/access-record';
import { publicRootsFile } from '../../render/builtin/init-containers/ca-bundle';
import { PlannedWorkload } from '../../render/planned-workload';

/**
 * A stream processor, a batch job or a training job. The main container of each component gets the grants, through the
 * plan.
 */
export class JobGrantee implements Grantee {
  public readonly chart: Chart;
  public readonly sharedUserKey: string;
  private mainContainers: GranteeContainer[] = [];
  private readonly postponedGrants: (() => void)[] = [];

  /** @param userName the name of the work, without its run */
  constructor(
    public readonly construct: INetworkPolicyPeer,
    public readonly namespaceName: string,
    public readonly userName: string,
  ) {
    this.chart = Chart.of(construct);
    this.sharedUserKey = `the job ${namespaceName}/${userName}`;
  }

  /** Postpones a grant of `reads` or `writes`, which are connected before the job has a plan. */
  public readonly whenPlanned = (grant: () => void): void => {
    this.postponedGrants.push(grant);
  };

  /**
   * Takes the job's pods, and makes the postponed grants. `hasKeytool`: whether an init container can write a trust
   * store for Java.
   */
  public attachWorkload(workload: PlannedWorkload, hasKeytool = false): void {
    this.mainContainers = workload.components.map(({ name }) => mainContainer(workload, name, hasKeytool));
    addAccessRecord(this.construct, 'access-record', recordMetadata(workload.plan), () => rightsOfWorkload(this));
    workload.changeTogether(() => {
      for (const grant of this.postponedGrants) grant();
    });
  }

  public peer(): INetworkPolicyPeer {
    return this.construct;
  }

  public containers(): GranteeContainer[] {
    return this.mainContainers;
  }
}

function mainContainer(workload: PlannedWorkload, name: string, hasKeytool: boolean): GranteeContainer {
  const current = () => workload.components.find((component) => component.name === name)!;
  const trustInJava = (ca: SecretMountPlan) =>
    workload.changePods(name, (component) => ({
      ...component,
      javaAuthorities: [...(component.javaAuthorities ?? []), ca],
    }));
  return {
    name,
    longRunning: true,
    componentPlan: current,
    ...(hasKeytool && { trustInJava }),
    hasVariable: (variable) => declaredVariableNames(workload.site, current()).includes(variable),
    mount: (folders) => workload.changePods(name, (component) => folders.reduce(withFolder, component)),
    setVariables: (variables) =>
      workload.changePods(name, (component) => Object.entries(variables).reduce(withVariable, component)),
    planCaBundle: (caBundle) => workload.changePods(name, (component) => ({ ...component, caBundle })),
  };
}

/**
 * Returns the names of the variables that a component or the user sets. Those of the platform don't count, because the
 * variables of a grant replace them.
 */
function declaredVariableNames(site: SitePlan, { environment, secretVariables = [], pod }: ComponentPlan): string[] {
  const ownPod = withoutShadowedVariables(site, pod, variableNames(pod));
  return [...Object.keys(environment ?? {}), ...secretVariables.map(({ name }) => name), ...variableNames(ownPod)];
}

export function withFolder<Part extends ComponentPlan | TaskPlan>(
  component: Part,
  { volumeName: name, path, source }: GrantedFolder,
): Part {
  if ('configMapName' in source) {
    return { ...component, configMaps: [...(component.configMaps ?? []), { name, path, ...source }] };
  }
  if ('rootsImage' in source) {
    return { ...component, borrowed: [...(component.borrowed ?? []), publicRootsFile(name, path, source.rootsImage)] };
  }
  return { ...component, secrets: [...(component.secrets ?? []), { name, path, ...source }] };
}

export function withVariable<Part extends ComponentPlan | TaskPlan>(
  component: Part,
  [name, value]: [string, GrantedValue],
): Part {
  const { environment, secretVariables } = withoutVariable(name, component);
  const pod = component.pod && { ...component.pod, ...withoutVariable(name, component.pod) };
  if (typeof value === 'string') {
    return { ...component, pod, environment: { ...environment, [name]: value }, secretVariables };
  }
  return { ...component, pod, environment, secretVariables: [...secretVariables, { name, ...value }] };
}

type Variables = Pick<PodOptions, 'environment' | 'secretVariables'>;

function withoutVariable(name: string, variables: Variables): Required<Variables> {
  const { [name]: _, ...environment } = variables.environment ?? {};
  return {
    environment,
    secretVariables: (variables.secretVariables ?? []).filter((variable) => variable.name !== name),
  };
}
