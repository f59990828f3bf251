import { refuse } from '../../../../core/guarantees/message';
import { majorOf, minorOf } from '../../../../core/props/version';

/**
 * The versions of Flink that the CRD of each operator release allows. The API server rejects others.
 * https://github.com/apache/flink-kubernetes-operator/blob/release-1.15.0/helm/flink-kubernetes-operator/crds/flinkdeployments.flink.apache.org-v1.yml
 * The CRD also allows versions before 1.15, but the operator's validator rejects them.
 */
const FLINK_MINORS: Readonly<Record<string, readonly string[]>> = {
  '1.15.0': ['1.15', '1.16', '1.17', '1.18', '1.19', '1.20', '2.0', '2.1', '2.2'],
};

/**
 * Returns the version in the operator's notation: `v2_2`. @throws if the operator does not support the minor version
 */
export function resolveFlinkVersionField(path: string, operatorVersion: string, version: string): string {
  const minor = minorOf(version);
  const supported = FLINK_MINORS[operatorVersion];
  if (supported && !supported.includes(minor)) {
    refuse({
      path,
      what: 'version',
      got: `flink ${version}`,
      expected: `a version that flink-operator ${operatorVersion} supports: ${supported.join(', ')}`,
      change: `use Flink ${supported[supported.length - 1]} or another version of the operator, or remove operator`,
    });
  }
  return `v${minor.replace('.', '_')}`;
}

/**
 * Refuses highly available JobManagers of Flink 2 in the mode `standalone` of the operator 1.15.0, which passes them an
 * argument that Flink 2.0 removed.
 * https://issues.apache.org/jira/browse/FLINK-40047
 */
export function checkStandalone(
  path: string,
  operatorVersion: string,
  version: string,
  highlyAvailable: boolean,
): void {
  if (operatorVersion !== '1.15.0' || !highlyAvailable || majorOf(version) < 2) return;
  refuse({
    path,
    what: 'operator',
    problem:
      `the JobManager of Flink ${version} exits at startup with standalone: true and a state store, ` +
      `because flink-operator ${operatorVersion} passes --host, which Flink 2.0 removed (FLINK-40047)`,
    change: 'remove standalone from the operator, or use a later version of the operator',
  });
}
