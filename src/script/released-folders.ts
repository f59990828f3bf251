/**
 * The folders of scripts below `src/`, each with the folder below `lib/` that manifests name in the first line of its scripts.
 *
 * Never change a value. Pod templates contain that line or its hash, so another path would restart all members, and would change the templates
 * of Jobs, which the API server refuses. If a folder moves, change its key. The build copies the commented scripts to these paths.
 */
export const RELEASED_FOLDERS: Readonly<Record<string, string>> = {
  'builtin/scripts': 'builtin/scripts',
  'cluster/scripts': 'cluster/scripts',
  'cluster/cassandra/scripts': 'cluster/cassandra/scripts',
  'operators/k8ssandra/scripts': 'operators/k8ssandra/scripts',
  'cluster/kafka/scripts': 'cluster/kafka/scripts',
  'cluster/postgresql/scripts': 'cluster/postgresql/scripts',
  'spark/scripts': 'spark/scripts',
  'cluster/valkey/scripts': 'cluster/valkey/scripts',
};
