// Gives the cluster of an experiment the memory that users get without `resources`.
import { Chart, Size } from 'cdk8s';
import { ContainerResources } from 'cdk8s-plus-27';
import { DataStorage } from 'cdk8s-data';

/** The size of `development()`, or the default of the constructor. */
export type MemberSize = (typeof SIZES)[number];
export const SIZES = ['development', 'default'] as const;

interface SizedProps {
  readonly replicas: number;
  readonly storage?: DataStorage;
  readonly guarantees?: object;
  readonly resources?: ContainerResources;
  readonly controllerResources?: ContainerResources;
}

interface ClusterClass<Props, Cluster> {
  new (chart: Chart, id: string, props: Props): Cluster;
  development(chart: Chart, id: string, props: Omit<NoInfer<Props>, keyof SizedProps>): Cluster;
}

/**
 * Declares a cluster with a size in place of the memory in `props`. The default size keeps their CPU requests, because
 * the nodes have two cores.
 */
export function declareSized<Props extends SizedProps, Cluster>(
  kind: ClusterClass<Props, Cluster>,
  { chart, id, size }: { chart: Chart; id: string; size?: MemberSize },
  props: NoInfer<Props>,
): Cluster {
  if (size === undefined) {
    return new kind(chart, id, props);
  }
  const { replicas, storage, guarantees, resources, controllerResources, ...others } = props;
  if (size === 'development') {
    return kind.development(chart, id, others);
  }
  return new kind(chart, id, {
    ...props,
    storage: DataStorage.persistent(Size.gibibytes(20)),
    resources: { cpu: resources?.cpu },
    ...(controllerResources && { controllerResources: { cpu: controllerResources.cpu } }),
  });
}
