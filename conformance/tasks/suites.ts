// The suites that follow the pages of docs/tasks.
import { COMMANDS } from './commands';
import { BOTH, dumped, installed, moved, operated, relocated, rotated, sized, SUCCESSOR } from './programs';
import { CLIENT, Program, synthesize } from './shop';
import { KubeObject } from '../harness/kubernetes/api';
import { Suite } from '../harness/suite';
import { suiteFactory } from '../harness/suite-group';
import { BASH } from '../images/bash/recipe';
import { BACKUP_PLUGIN, CLOUDNATIVE_PG } from '../images/cloudnative-pg/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { RCLONE } from '../images/rclone/recipe';
import { HAPROXY, VALKEY } from '../images/valkey/recipe';

const suite = suiteFactory({ group: 'tasks', powerOverNodes: true });
const BEFORE = '2026-12-25T10:00:00Z';

/** Returns the manifests of programs, and the commands, because a proof's key only has those in blocks. */
function declared(...programs: Program[]): () => KubeObject[] {
  const data = { commands: JSON.stringify(COMMANDS) };
  return () => [
    ...programs.flatMap((program) => synthesize('shop', program)),
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'documented' }, data },
  ];
}

export const TASK_SUITES: readonly Suite[] = [
  suite('restores', 'the documented steps list backups, restore a table, and move clients without a failed login', {
    declared: declared(
      dumped(),
      relocated('other'),
      moved(BOTH, { old: 'used', restored: 'accessOnly', before: BEFORE }),
    ),
    images: [POSTGRESQL, VALKEY, RCLONE, BASH],
    objectStore: true,
  }),
  suite(
    'changes',
    'the documented steps reinstall, scale, restart and drain clusters, and change passwords and disks',
    {
      declared: declared(installed(), rotated([CLIENT, SUCCESSOR], SUCCESSOR), sized(3)),
      images: [POSTGRESQL, VALKEY, HAPROXY, BASH],
      sources: ['../src/render/builtin/scripts/grow-volumes.sh'],
    },
  ),
  suite(
    'cloudnative-pg',
    'the documented steps restore a table from a point in time, and change and remove a cluster',
    {
      declared: declared(operated(2, BEFORE)),
      images: [POSTGRESQL, ...CLOUDNATIVE_PG, ...BACKUP_PLUGIN, BASH],
      objectStore: true,
    },
  ),
];
