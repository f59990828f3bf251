import { Size } from 'cdk8s';
import { ObjectStore } from './object-store';
import { Edit, PropEdits } from '../../core/guarantees/declaration';
import { Fix, fix } from '../../core/guarantees/fix';
import { Rule } from '../../core/guarantees/rule';
import { DeclaredBackup } from '../cluster/backups';
import { optionEdit } from '../cluster/cluster-declaration';
import { RequestWithOptions } from '../cluster/library-engine';

/** The speeds that a hint may ask for, in MiB per second. Few volumes are faster. */
const SPEEDS_MIB = [20, 50, 100, 200, 500];

/** Returns the edits of the option `backup` that can provide a recovery objective (RPO or RTO). */
export function backupEdits<Options extends { readonly backup?: DeclaredBackup }>({
  backup,
}: Options): PropEdits<RequestWithOptions<Options>>[] {
  const edit = (words: Fix, change: Partial<DeclaredBackup>) =>
    optionEdit<Options>(words, (options) => ({ backup: { ...options.backup, ...change } }) as Partial<Options>);
  const lists: Edit<RequestWithOptions<Options>>[][] = [];
  if (backup === undefined) {
    const store = ObjectStore.s3({ bucket: 'shop-backups' });
    lists.push([edit(fix`write backup: { store: ObjectStore.s3({ bucket: 'shop-backups' }) }`, { store })]);
  } else {
    if (backup.schedule !== undefined) lists.push([edit(fix`remove backup.schedule`, { schedule: undefined })]);
    lists.push(
      SPEEDS_MIB.map((speed) =>
        edit(fix`write backup: { speed: Size.mebibytes(${speed}) } if you measure that for backups and restores`, {
          speed: Size.mebibytes(speed),
        }),
      ),
    );
  }
  return lists.map((edits) => ({ rules: [Rule.RECOVERY_PROVIDED], edits }));
}
