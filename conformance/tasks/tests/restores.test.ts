// The pages about backups and restores, without an operator. Each test has its own namespaces.
import { recorder } from '../../harness/record';
import { moveInOneCommit, moveToOtherNamespace, restoreAndMove, restoreTable } from '../restores';
import { reporting, useWorlds } from '../world';

const record = recorder('tasks-restores', false);
const worldIn = useWorlds();

test.concurrent(
  'a table and its rows return from a dump, and the cluster moves to another namespace',
  reporting(async () => {
    const world = worldIn('tasks-table');
    await restoreTable(world, record);
    await record('other-namespace', () => moveToOtherNamespace(world, worldIn('tasks-relocated')));
  }),
);

test.concurrent(
  'a client moves to restored clusters without a failed login',
  reporting(() => record('moved-grant', () => restoreAndMove(worldIn('tasks-move')))),
);

test.concurrent(
  'control: a move in one commit locks the old pod out',
  reporting(() => record('moved-at-once', () => moveInOneCommit(worldIn('tasks-move-control')))),
);
