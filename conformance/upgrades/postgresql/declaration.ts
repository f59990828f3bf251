// The programs before and after the upgrade.
import { PostgresDeclaration } from '../../systems/postgresql/declaration';
import { YEARLY } from '../../systems/postgresql/worlds';
import { PostgresVersion } from 'cdk8s-data';

export const WRITER = 'billing';

export const DUMPED_17: PostgresDeclaration = {
  namespace: 'upgrade-dump',
  name: 'shop',
  version: PostgresVersion.V17,
  writers: [WRITER],
  database: { extensions: ['pg_trgm'] },
  backup: YEARLY,
};
export const RESTORED_18: PostgresDeclaration = {
  ...DUMPED_17,
  name: 'shop-18',
  version: PostgresVersion.V18,
  restore: { clusterName: DUMPED_17.name },
};
