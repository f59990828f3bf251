// Intentional defects of a Cluster, for the negative controls. Each restores a default of CloudNativePG or of
// PostgreSQL.
import { Defect } from './world';

/** Instances only prefer different nodes, and may share a zone. */
export const softPlacement: Defect = (spec) => {
  delete spec.affinity;
  delete spec.topologySpreadConstraints;
};

/** The operator promotes the most advanced standby that it can reach, even if a lost one has newer commits. */
export const noQuorum: Defect = (spec) => {
  spec.postgresql.synchronous.failoverQuorum = false;
};

/** Commits wait for no standby. Two instances are enough to show the effect. */
export const asynchronous: Defect = (spec) => {
  delete spec.postgresql.synchronous;
  spec.instances = 2;
};

/** A file of the log is archived after five minutes. */
export const lateArchive: Defect = (spec) => {
  delete spec.postgresql.parameters.archive_timeout;
};
