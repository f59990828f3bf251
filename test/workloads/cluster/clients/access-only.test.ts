import { Chart, Testing } from 'cdk8s';
import { IConstruct } from 'constructs';
import { PasswordGrantOptions } from '../../../../src';
import { cassandra, deployment, kafka, postgres, shop, valkey } from '../../grantees/shop';

type Grant = (chart: Chart, workload: IConstruct, options: PasswordGrantOptions) => unknown;

const caBundle = { variable: 'NODE_EXTRA_CA_CERTS' };
const GRANTS: Record<string, Grant> = {
  PostgreSQL: (chart, workload, options) => {
    const db = postgres(chart);
    db.addDatabase('orders').grantReadWrite(workload, { ...options, url: 'DATABASE_URL' });
    db.addDatabase('stock').grantRead(workload, { ...options, variablePrefix: 'STOCK_' });
  },
  Valkey: (chart, workload, options) => valkey(chart).grantFullAccess(workload, { ...options, url: 'REDIS_URL' }),
  Kafka: (chart, workload, options) =>
    kafka(chart).addTopic('orders', { partitions: 3 }).grantProduce(workload, options),
  Cassandra: (chart, workload, options) => cassandra(chart).addKeyspace('orders').grantReadWrite(workload, options),
};

/** Returns a workload that uses a further cluster with a CA bundle, and all other objects. */
function synthesize(grant: (chart: Chart, workload: IConstruct) => unknown) {
  const chart = shop({ egress: {} });
  const wiki = deployment(chart);
  grant(chart, wiki);
  postgres(chart, {}, 'next').addDatabase('orders').grantRead(wiki, { caBundle, variablePrefix: 'NEXT_' });
  const objects = Testing.synth(chart);
  const workload = objects.find(({ metadata }) => metadata.name === 'wiki');
  return { workload, others: objects.filter((object) => object !== workload) };
}

test.each(Object.entries(GRANTS))(
  'with accessOnly, a grant of %s has all its objects, and changes no pod',
  (_, grant) => {
    const accessOnly = synthesize((chart, wiki) => grant(chart, wiki, { caBundle, accessOnly: true }));
    expect(accessOnly.others).toEqual(synthesize((chart, wiki) => grant(chart, wiki, { caBundle })).others);
    expect(accessOnly.workload).toEqual(synthesize(() => {}).workload);
  },
);

test('a workload gets the files and the CA of a cluster whose first grant has accessOnly', () => {
  const withFirstGrant = (accessOnly: boolean) =>
    synthesize((chart, wiki) => {
      const cache = valkey(chart);
      cache.grantRead(wiki, { keys: 'a:*', accessOnly });
      cache.grantRead(wiki, { keys: 'b:*' });
    });
  expect(withFirstGrant(true)).toEqual(withFirstGrant(false));
});
