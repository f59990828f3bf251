import { ApiObject, ApiObjectProps } from 'cdk8s';
import { ChartFiles } from './files';
import { ResourceHealth } from './resource-health';
import { Stage } from './stage';

/** A chart that a GitOps tool applies. */
export interface DeployedChart {
  /** The name of the Application or Kustomization. */
  readonly name: string;
  readonly stage: Stage;
  readonly files: ChartFiles;
  /** The names for the charts of the previous stage, if there is one. */
  readonly previousStageNames: string[];
  /** Returns its objects. Called at synthesis. */
  readonly objects: () => ApiObject[];
  /** Returns the health checks of its kinds. Called at synthesis. */
  readonly health: () => ResourceHealth[];
}

/** The adapter for a GitOps tool. */
export interface GitOpsAdapter {
  /** The namespace of the tool's own objects. */
  readonly namespaceName: string;
  /** Whether it can apply a single file of a folder. */
  readonly takesSingleFiles: boolean;
  /** Whether it runs the hooks of Helm. */
  readonly runsHooks: boolean;
  /** The tool's name for messages. */
  readonly title: string;
  /** Returns the tool's own objects by construct ID. */
  objects(charts: DeployedChart[]): Record<string, ApiObjectProps>;
  /** Returns further objects of the tool, which depend on the content of the charts. Called at synthesis. */
  lateObjects?(charts: DeployedChart[]): Record<string, ApiObjectProps>;
  /** Adds the annotations that the tool needs to an object. */
  annotate(object: ApiObject): void;
}
