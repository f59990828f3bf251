import { App, Chart, Testing } from 'cdk8s';
import { Case } from './cases';
import { SecretSync } from '../../../src';
import { deployment, postgres, shop, valkey } from '../../workloads/grantees/shop';

/* Grants that move to another cluster, and the Jobs that create their passwords. */

type Grant = 'used' | 'accessOnly' | 'none';

/** Two clusters and a client. With `namespace`, the second one is there, and has the name of the first. */
function grants(old: Grant, next: Grant, namespace?: string): any[] {
  const chart = shop();
  const wiki = deployment(chart);
  const other = namespace === undefined ? chart : new Chart(App.of(chart), namespace, { namespace });
  const second = postgres(other, { secretSync: SecretSync.externalSecrets() }, other === chart ? 'restored' : 'db');
  for (const [cluster, grant] of [[postgres(chart), old] as const, [second, next] as const]) {
    const orders = cluster.addDatabase('orders');
    if (grant !== 'none') orders.grantReadWrite(wiki, { accessOnly: grant === 'accessOnly' });
  }
  return [...new Set([chart, other])].flatMap((each) => Testing.synth(each));
}

function usersJob(): any[] {
  const chart = shop();
  valkey(chart);
  return Testing.synth(chart).filter(({ kind }) => kind === 'Job');
}

const volume = (name: string) => `spec.template.spec.volumes[postgresql-${name}]`;
const VOLUMES = ['db', 'restored'].flatMap((name) =>
  ['config', 'trust', 'user'].map((part) => volume(`${name}-${part}`)),
);
const [NOT_PREPARED, NOT_KEPT] = ['until restored has their user', 'db can lock the old ones out'];
const [FIRST, PREPARED] = [grants('used', 'none'), grants('used', 'accessOnly')];
const [MOVED, LAST] = [grants('accessOnly', 'used'), grants('none', 'used')];

export const GRANT_CASES: Record<string, Case[]> = {
  'change/moved-grant': [
    { when: 'a grant moves in one change', before: FIRST, after: LAST, finds: VOLUMES, says: [NOT_PREPARED, NOT_KEPT] },
    { when: 'the new user is not prepared', before: FIRST, after: MOVED, finds: VOLUMES, says: [NOT_PREPARED] },
    { when: 'the old user is not kept', before: PREPARED, after: LAST, finds: VOLUMES, says: [NOT_KEPT] },
    {
      when: 'a grant moves to a cluster of the same name in another namespace',
      before: grants('used', 'none', 'data'),
      after: grants('none', 'used', 'data'),
      finds: ['config].configMap.name', 'trust].secret.secretName', 'user].secret.secretName'].map(
        (field) => `spec.template.spec.volumes[postgresql-db-${field}`,
      ),
      says: ['until db.data has their user', NOT_KEPT],
    },
    { when: 'the new user is prepared', before: FIRST, after: PREPARED },
    { when: 'a grant moves between two with accessOnly', before: PREPARED, after: MOVED },
    { when: 'the old grant is removed after the move', before: MOVED, after: LAST },
    { when: 'a grant is revoked', before: FIRST, after: grants('none', 'none') },
  ],
  'change/removed': [
    {
      when: 'a Job that creates passwords is removed',
      before: usersJob(),
      after: [],
      finds: [''],
      says: ['kubectl delete jobs -n shop -l app.kubernetes.io/instance=cache,app.kubernetes.io/component=users'],
    },
  ],
};
