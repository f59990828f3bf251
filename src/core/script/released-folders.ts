/**
 * The folders of scripts below `src/`, each with the folder below `lib/` that manifests name in the first line of its
 * scripts.
 *
 * Never change a value. Pod templates contain that line or its hash, so another path would restart all members, and
 * would change the templates of Jobs, which the API server refuses. If a folder moves, change its key. The build copies
 * the commented scripts to these paths.
 */
export const RELEASED_FOLDERS: Readonly<Record<string, string>> = {
  'render/builtin/scripts': 'builtin/scripts',
  'workloads/cluster/scripts': 'cluster/scripts',
  'systems/cassandra/scripts': 'cluster/cassandra/scripts',
  'systems/cassandra/k8ssandra/scripts': 'operators/k8ssandra/scripts',
  'systems/flink/scripts': 'systems/flink/scripts',
  'systems/kafka/connect/scripts': 'systems/kafka/connect/scripts',
  'systems/kafka/scripts': 'cluster/kafka/scripts',
  'systems/postgresql/scripts': 'cluster/postgresql/scripts',
  'systems/spark/scripts': 'spark/scripts',
  'systems/valkey/scripts': 'cluster/valkey/scripts',
};

/**
 * Paths below `lib/` that the manifests of a release name, each with the script below `src/` that replaces it under
 * another name.
 */
export const RENAMED_SCRIPTS: Readonly<Record<string, string>> = {
  'cluster/valkey/scripts/passwords.sh': 'systems/valkey/scripts/users.sh',
};
