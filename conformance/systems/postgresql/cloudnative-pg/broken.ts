// Intentional defects of a Cluster, for the negative controls. Each restores a default of CloudNativePG or of
// PostgreSQL.
import { CLUSTER } from './declaration';
import { CloudNativePgWorld, Defect } from './world';
import { KubeObject } from '../../../harness/kubernetes/api';

/** Instances only prefer different nodes, and may share a zone. */
export const softPlacement: Defect = (spec) => {
  delete spec.affinity;
  delete spec.topologySpreadConstraints;
};

/** The operator promotes the most advanced standby that it can reach, even if a lost one has newer commits. */
export const noQuorum: Defect = (spec) => {
  spec.postgresql.synchronous.failoverQuorum = false;
};

/** Commits wait for no standby. */
export const asynchronous: Defect = (spec) => {
  delete spec.postgresql.synchronous;
};

/** A file of the log is archived after five minutes. */
export const lateArchive: Defect = (spec) => {
  delete spec.postgresql.parameters.archive_timeout;
};

/** A cluster that leaves one node to the operator. Two instances are enough to show the effect of `asynchronous`. */
export class TwoInstancesWorld extends CloudNativePgWorld {
  public override objects(): KubeObject[] {
    const objects = super.objects();
    objects.find(({ kind }) => kind === 'Cluster')!.spec.instances = 2;
    // This Job ends only when that many instances have data.
    const keep = objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith(`${CLUSTER}-keep-`))!;
    keep.spec.template.spec.containers[0].env.find(({ name }: { name: string }) => name === 'INSTANCES').value = '2';
    return objects;
  }
}
