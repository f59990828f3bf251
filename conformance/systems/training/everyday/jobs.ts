// Several Jobs in one namespace, and the files that they write.
import * as fs from 'fs';
import * as path from 'path';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { volumeFolder } from '../../../harness/cluster/volumes';
import { KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { condition } from '../../../harness/kubernetes/status';
import { PATIENCE_SECONDS } from '../world';

export const hasEnded = (job: KubeObject) => condition(job, 'Complete') || condition(job, 'Failed');

export class Jobs {
  constructor(
    public readonly local: LocalCluster,
    public readonly namespace: string,
    public readonly objects: KubeObject[],
  ) {}

  public async apply(): Promise<void> {
    await this.local.api.applyAll([namespaceOf(this.namespace), ...this.objects]);
  }

  public list(apiVersion: string, kind: string): Promise<KubeObject[]> {
    return this.local.api.list({ apiVersion, kind, namespace: this.namespace });
  }

  /** Waits until the Jobs are in a state, and returns them in the order of their names. */
  public async until(what: string, holds: (jobs: KubeObject[]) => boolean): Promise<KubeObject[]> {
    const described = (all: KubeObject[]) => JSON.stringify(all.map(({ metadata, status }) => [metadata.name, status]));
    await this.local.api.until(
      what,
      { apiVersion: 'batch/v1', kind: 'Job', namespace: this.namespace },
      holds,
      PATIENCE_SECONDS,
      described,
    );
    return (await this.list('batch/v1', 'Job')).sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  }

  /** Waits until a Job has ended, and returns it. */
  public async ended(name: string): Promise<KubeObject> {
    const isIt = (job: KubeObject) => job.metadata.name === name && hasEnded(job);
    return (await this.until(`${name} has ended`, (all) => all.some(isIt))).find(isIt)!;
  }

  /** Returns the logs of a Job's pods. */
  public async logs(job: string): Promise<string[]> {
    const pods = (await this.list('v1', 'Pod')).filter(
      ({ metadata }) => metadata.labels?.['batch.kubernetes.io/job-name'] === job,
    );
    return Promise.all(pods.map(({ metadata }) => this.local.api.logs(this.namespace, metadata.name)));
  }

  /** Reads a file below the folder of a job's run. */
  public async read(job: string, file: string): Promise<string> {
    const claim = await this.local.api.get('v1', 'PersistentVolumeClaim', `${job}-checkpoints`, this.namespace);
    return fs.readFileSync(path.join(volumeFolder(this.local.parts.folder, claim!), job, 'r1', file), 'utf8');
  }
}
