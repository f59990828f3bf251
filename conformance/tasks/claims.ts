// The claims of the experiments that follow the pages of docs/tasks.
import { Claim, claim } from '../harness/claim';

const AS_WRITTEN = 'the procedure runs as written';

function claims(suite: string, experiments: Record<string, string>): Claim[] {
  return Object.entries(experiments).map(([experiment, done]) => claim(suite)(experiment, AS_WRITTEN, [], done));
}

const DELETED_ROWS = 'deleted rows return, and later changes of the same table stay';

export const TASK_CLAIMS: readonly Claim[] = [
  ...claims('tasks-restores', {
    'dropped-table':
      'a table returns from a listed dump with its keys, sequences, view, privileges and policies, while a client writes',
    'deleted-rows': DELETED_ROWS,
    'violated-key': 'a later row violates a foreign key of the dropped table, which returns as `NOT VALID`',
    'other-namespace': 'PostgreSQL moves to another namespace by a backup',
    'moved-grant': 'PostgreSQL and Valkey are restored, and their client moves with `accessOnly` while a tool prunes',
    'moved-at-once': 'control: a grant moves in one commit, and the old pod is locked out',
  }),
  ...claims('tasks-changes', {
    'rename': 'PostgreSQL and Valkey get other IDs, and keep their pods',
    'reinstall-with-data': 'both are uninstalled with kubectl, and start again on their volumes',
    'reinstall-without-data': 'both are uninstalled, their data is deleted, and the first program is applied again',
    'successor': 'the client of both moves to a second user',
    'password-in-place': 'its passwords are changed in place',
    'administrator': "the password of Valkey's administrator is changed",
    'scale-out': 'Valkey grows from one server to three',
    'resize-volume': 'their claims grow, with a simulated storage provider, and no pod restarts',
    'restart': 'they restart',
    'replace-disk': 'one gets an empty volume',
    'drain-node': 'the node of one is drained',
  }),
  ...claims('tasks-cloudnative-pg', {
    'dropped-table': 'a table that is only in the WAL returns from a point in time, while a client writes',
    'deleted-rows': DELETED_ROWS,
    'scale-out': 'the cluster gets a standby',
    'restart': 'both instances restart',
    'password-in-place': "the client's password is changed in place",
    'uninstall': 'the cluster and then its volumes are deleted, and the page names all objects that it leaves',
  }),
];
