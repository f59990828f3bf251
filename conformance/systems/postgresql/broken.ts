import { Defect } from '../../harness/guarantees/defect';
// Negative controls: defects of the manifests. Each affects another experiment, so one cluster has all of them.

/**
 * Replaces a text in the manifests. `within` is the beginning of the name of the objects that must contain it, if they
 * are declared.
 */
function replaced(text: string, by: string, within = ''): Defect {
  const quoted = (plain: string) => JSON.stringify(plain).slice(1, -1);
  return (objects) => {
    const all = JSON.stringify(objects);
    if (!all.includes(quoted(text)) && objects.some(({ metadata }) => metadata.name.startsWith(within))) {
      throw new Error(`the manifests don't contain ${text}, so this defect has no effect`);
    }
    return JSON.parse(all.split(quoted(text)).join(quoted(by)));
  };
}

/**
 * Commits are acknowledged before they are written. The short grace period only shortens the experiment with a slow
 * shutdown.
 */
const asynchronous: Defect = (objects) =>
  objects.map((object) => {
    if (object.kind !== 'StatefulSet') {
      return object;
    }
    const changed = JSON.parse(JSON.stringify(object)),
      pod = changed.spec.template.spec;
    pod.containers[0].command.push('--synchronous_commit=off', '--wal_writer_delay=10s');
    pod.terminationGracePeriodSeconds = 5;
    return changed;
  });

/** The Role names only the passwords of current users, which would also stop an older Job. */
const readsAllSecrets: Defect = (objects) =>
  objects.map((object) =>
    object.kind === 'Role' && object.metadata.name === 'shop-setup'
      ? { ...object, rules: [...object.rules, { apiGroups: [''], resources: ['secrets'], verbs: ['get'] }] }
      : object,
  );

export const DEFECTS: readonly Defect[] = [
  asynchronous,
  // the server accepts plaintext
  replaced('hostssl all all all', 'host all all all'),
  // a renewed certificate is not loaded
  replaced('kill -HUP', 'kill -0'),
  // the server waits for its clients, as it does on SIGTERM
  replaced('kill -INT "$server"', 'kill -TERM "$server"'),
  // readers get the rights of writers
  replaced('report:orders_reader', 'report:orders_owner'),
  // an older Job does not stop
  replaced('if [[ $api_answer != *"\\"$CURRENT_TASK\\""* ]]; then', 'if false; then'),
  readsAllSecrets,
  // old backups are deleted even if they have other data
  replaced('${name#*-} != "${newest#*-}" || ', '', 'shop-backup'),
  // an empty volume is initialized
  replaced("refuse 'the volume is empty", ": 'the volume is empty"),
  replaced('while [ -e "$etc/files/backup-question" ]', 'while false'),
];
