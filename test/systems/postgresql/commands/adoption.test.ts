import { App, Chart } from 'cdk8s';
import { ExistingPostgresProps, PostgresAdoption, PostgresCluster, ServerCa } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { isFailingClass } from '../../../../src/cli/check/risk/change-class';
import { CONNECT, HOST, MANAGE } from '../existing/declare';

type Databases = Record<string, PostgresAdoption | undefined>;
/** The access and the databases of each construct. */
type Program = Record<string, [Partial<ExistingPostgresProps>, Databases]>;

function manifests(program: Program): any[] {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  for (const [id, [props, databases]] of Object.entries(program)) {
    const db = PostgresCluster.existing(chart, id, { host: HOST, ca: ServerCa.publicRoots(), ...props });
    for (const [name, adopt] of Object.entries(databases)) db.addDatabase(name, { adopt });
  }
  return chart.toJson();
}

const legacy = { owner: 'legacy' };
const LOGIN: Program = { db: [CONNECT, { crm: undefined }] };
const managed = (databases: Databases): Program => ({ db: [MANAGE, databases] });
const ADOPTS = 'gives the database and the objects of legacy to crm_owner';

test.each<[string, Program, Program, { failing?: string[]; passing?: string[] }]>([
  ['a new database with a request', managed({}), managed({ crm: legacy }), { passing: [ADOPTS] }],
  ['a request after a refusal', managed({ crm: undefined }), managed({ crm: legacy }), { passing: [ADOPTS] }],
  ['a corrected owner', managed({ crm: { owner: 'Old App' } }), managed({ crm: legacy }), { passing: [ADOPTS] }],
  ['a further kept object', managed({ crm: legacy }), managed({ crm: { ...legacy, keep: ['view a.b'] } }), {}],
  [
    'a removed request',
    managed({ crm: legacy }),
    managed({ crm: undefined }),
    { passing: ['legacy creates from now on'] },
  ],
  ['a removed database', managed({ crm: legacy }), managed({}), { failing: ['its users lose access'] }],
  ['admin in place of login, with a request', LOGIN, managed({ crm: legacy }), { passing: [ADOPTS] }],
  [
    'admin in place of login, with a request for one of two databases',
    LOGIN,
    managed({ crm: legacy, wiki: undefined }),
    { failing: ['write adopt for wiki.'], passing: [ADOPTS] },
  ],
  [
    'a database that moves from the construct with login to that with admin',
    { old: LOGIN.db, ...managed({}) },
    managed({ crm: legacy }),
    { passing: [ADOPTS] },
  ],
])('check judges %s', (_, before, after, { failing = [], passing = [] }) => {
  const findings = compareManifests(manifests(before), manifests(after));
  const remedies = (fails: boolean) =>
    findings
      .filter((finding) => isFailingClass(finding.class) === fails)
      .map(({ remedy = '' }) => remedy)
      .filter((remedy) => fails || /legacy/.test(remedy));
  const saying = (texts: string[]) => texts.map((text) => expect.stringContaining(text));
  expect({ failing: remedies(true), passing: remedies(false) }).toEqual({
    failing: saying(failing),
    passing: saying(passing),
  });
});
