import { followAll } from './advice';
import { CASES, ROWS, SITUATIONS } from './advice-cases';
import { reportOf, ZONE } from './manifests';
import { SAMPLES, serverOf } from './servers';
import { OPERATORS, RESOURCES, SERVERS, SYSTEMS } from '../../../src/catalogue/systems';
import { findSystems } from '../../../src/cli/model/read/find';
import { KUBERNETES_PROCEDURES } from '../../../src/cli/model/steps/kubernetes';
import { groupKindOf } from '../../../src/core/manifests/kube-object';
import { memoize } from '../../../src/core/manifests/lookups';
import { Procedure } from '../../../src/support/model/procedure';
import { Inventory } from '../../../src/support/model/read/inventory';

const follow = memoize(followAll);

test.each(ROWS)('the advice improves each verdict, and check passes it or asks for its steps: %s', (_, objects) => {
  expect(follow(objects).filter(({ improves, objections }) => !improves || objections.length > 0)).toEqual([]);
});

test('each system and each operator has a row with advice that was followed', () => {
  const advised = ROWS.map(([, objects]) => objects).filter((objects) => follow(objects).length > 0);
  const systems = advised.flatMap((objects) => findSystems(new Inventory(objects)).systems);
  const byWorkloads = systems.filter(({ pools }) => !pools[0].demand).map(({ family }) => family);
  const kinds = systems.map(({ objects }) => groupKindOf(objects[0]));
  expect(CASES.filter(([, objects]) => !advised.includes(objects)).map(([name]) => name)).toEqual([]);
  expect(SYSTEMS.map(({ engine }) => engine).filter((engine) => !byWorkloads.includes(engine))).toEqual([]);
  expect(OPERATORS.map((one) => one.kinds).filter((own) => !own.some((kind) => kinds.includes(kind)))).toEqual([]);
});

test('each procedure matches advice that its system gets', () => {
  const advice = ROWS.flatMap(([, objects]) => {
    const [
      {
        family,
        objects: [first],
      },
    ] = findSystems(new Inventory(objects)).systems;
    const clauses = reportOf(...objects).systems.flatMap(({ events }) =>
      Object.values(events).flatMap(({ change }) => change?.split('; ') ?? []),
    );
    return clauses.map((clause) => ({ clause, owners: ['kubernetes', family, first.apiVersion.split('/')[0]] }));
  });
  const tables: [string, readonly Procedure[]][] = [
    ['kubernetes', KUBERNETES_PROCEDURES],
    ...[...RESOURCES].map(([kind, { procedures = [] }]): [string, readonly Procedure[]] => [
      kind.split('/')[0],
      procedures,
    ]),
    ...[...SERVERS].map(
      ([
        engine,
        {
          steps: { procedures = [], withoutOperator = [] },
        },
      ]): [string, Procedure[]] => [engine, [...procedures, ...withoutOperator]],
    ),
  ];
  const unused = tables.flatMap(([owner, procedures]) =>
    procedures
      .filter(({ clause }) => !advice.some((one) => one.owners.includes(owner) && clause.test(one.clause)))
      .map(({ clause }) => `${owner}: ${clause}`),
  );
  expect(unused).toEqual([]);
});

test.each(SITUATIONS.slice(0, 5))(
  'a server in a single zone, %s, is only advised to use other zones for the loss of its zone',
  (_, options) => {
    const followed = SAMPLES.flatMap((sample) =>
      followAll([serverOf(sample, { ...options, pod: { nodeSelector: { [ZONE]: 'a' } } })]),
    );
    const others = followed.filter(({ event }) => event !== 'zone-loss');
    expect(others.length).toBeGreaterThan(0);
    expect(others.filter(({ change }) => /zone/.test(change))).toEqual([]);
  },
);
