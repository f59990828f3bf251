import { Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { RunFolders } from './folders';
import { RunFolder } from './store-locations';
import { TrainingJobProps } from './training-props';
import { refuse } from '../../core/guarantees/message';
import { memoize } from '../../core/manifests/lookups';
import { Platform } from '../../core/platform/platform';
import { identifyStoreService } from '../cluster/backup-folders';

/** A run that writes to a folder. */
interface Writer {
  readonly job: IConstruct;
  readonly namespaceName: string;
  readonly props: TrainingJobProps;
  /** The jobs that have succeeded when it starts. */
  readonly awaited: IConstruct[];
}

const writersOfApp = memoize<Map<string, Writer[]>, IConstruct>(() => new Map());

/** Refuses a run that shares a folder with a run of another namespace, or with an active run of its own. */
export function checkFolderWriters(writer: Writer, { checkpoints, output }: RunFolders): void {
  const writersByFolder = writersOfApp(writer.job.node.root);
  for (const [what, folder] of Object.entries({ checkpoints, output })) {
    if (!folder) continue;
    const { service, name, isInternal } = identifyFolder(folder, writer.namespaceName);
    const key = `${service} ${name}`;
    const writers = writersByFolder.get(key) ?? [];
    for (const other of writers.filter(({ job }) => job !== writer.job)) {
      if (isInSameCluster(writer, other) && other.namespaceName === writer.namespaceName) {
        checkOneIsActive(writer, other, name);
      } else if (!isInternal || isInSameCluster(writer, other)) {
        refuseSharedFolder(writer, other, what, name);
      }
    }
    writersByFolder.set(key, [...writers, writer]);
  }
}

/** `isInternal`: whether the service only has a meaning inside of one Kubernetes cluster. */
function identifyFolder({ location: { store, newClaimName }, folder }: RunFolder, namespaceName: string) {
  if (!store.objects) {
    const name = `${folder} of the PVC ${store.volume!.claimName ?? newClaimName}`;
    return { service: namespaceName, name, isInternal: true };
  }
  const name = [store.objects.bucket, store.objects.path, folder].filter(Boolean).join('/');
  return { ...identifyStoreService(store.objects, namespaceName), name };
}

function isInSameCluster({ job: one }: Writer, { job: other }: Writer): boolean {
  return Chart.of(one) === Chart.of(other) || Platform._appliedTo(one) === Platform._appliedTo(other);
}

function checkOneIsActive({ job, props, awaited }: Writer, other: Writer, folder: string): void {
  // Two runs with the same name have their own error.
  if (props.run === other.props.run || props.suspended || other.props.suspended || awaited.includes(other.job)) return;
  refuse({
    path: job.node.path,
    what: 'continues',
    problem: `${other.job.node.path} is active too, and writes to the same folder, ${folder}`,
    change: 'remove the former run from the program, or write it in after',
  });
}

function refuseSharedFolder({ job, namespaceName }: Writer, other: Writer, what: string, folder: string): never {
  return refuse({
    path: job.node.path,
    what,
    problem: `${other.job.node.path} writes to the same folder, ${folder}, so one would resume from the other's checkpoints or overwrite its results`,
    change: `give the store of one of them another path, such as path: '${namespaceName}'`,
  });
}
