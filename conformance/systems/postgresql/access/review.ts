// Runs the query and the repairs of the upgrade page in databases that the Jobs of 57dafa72 have opened.
import { Backend, DeclaredBackend, ExistingBackend, Importer } from './backend';
import { install } from './comparison';
import { DENIED, probe } from './probe';
import { RELEASED, SHOP } from './programs';
import { sectionOf } from '../../../harness/documented';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { same } from '../processes/provider';

/** Returns the query of the page, and the statements of its table. */
export function readReview(): { query: string; repairs: string[] } {
  const section = sectionOf('tasks/upgrade.md', "Review PostgreSQL's privileges");
  const [, query, table] = /```sql\n(.*?)```(.*)/s.exec(section)!;
  return { query, repairs: [...table.matchAll(/`((?:ALTER|REVOKE) .*?)`/g)].map(([, sql]) => sql) };
}

const OPENED_FOR_READERS = [
  'readable|lab',
  'readable|lab.drafts',
  'readable|mart.everyone',
  'readable|new tables',
  'readable|public.people',
  'readable|public.token_copy',
  'readable|public.token_list',
  'readable|public.tokens',
  'readable|vault',
  'readable|vault.keys',
];

/** The statements of a reader that the examples of the page close again. */
const REPAIRED = [
  'SELECT count(ssn) FROM public.people',
  'SELECT public.purge()',
  'SELECT count(ssn) FROM mart.everyone',
  'SELECT count(note) FROM vault.keys',
  'SELECT count(note) FROM public.later',
];

async function findings(backend: Backend): Promise<string[]> {
  return (await backend.query('web', readReview().query)).split('\n');
}

/** The operation must add exactly these rows to the result of the query. */
async function expectNewFindings(backend: Backend, before: string[], wanted: string[]): Promise<Figures> {
  const added = (await findings(backend)).filter((row) => !before.includes(row));
  same(`\n${added.sort().join('\n')}\n`, `\n${[...wanted].sort().join('\n')}\n`, 'the new rows of the query');
  return { rows: added.length };
}

export async function reviewRestored(original: DeclaredBackend): Promise<Figures> {
  await install(original, RELEASED);
  const before = await findings(original);
  const { backend } = await original.restore(RELEASED);
  await backend.apply(SHOP);
  const figures = await expectNewFindings(backend, before, [
    'hidden columns|public.people',
    ...['everyone', 'figures', 'recent', 'wipe()'].map((name) => `former owner|mart.${name}`),
    ...OPENED_FOR_READERS,
  ]);

  const { repairs } = readReview();
  for (const sql of repairs) {
    await (sql.includes('OWNER TO') ? backend.asAdministrator(sql) : backend.query('web', sql));
  }
  await backend.apply(SHOP);
  const { report } = await probe(backend);
  const open = REPAIRED.filter((sql) => report[sql] !== DENIED);
  expected(open.length === 0, `after the statements of the page, a reader can run: ${open.join('; ')}`);
  return { ...figures, changes: repairs.length };
}

export async function reviewImported(source: ExistingBackend, importer: Importer): Promise<Figures> {
  await install(source, RELEASED);
  const before = await findings(source);
  const { backend } = await importer(source, RELEASED);
  return expectNewFindings(backend, before, [
    ...['purge', 'purge_for_clerk', 'reset'].map((name) => `definer function|public.${name}()`),
    ...['audit', 'audit.events', 'mart.figures', 'mart.recent'].map((name) => `readable|${name}`),
    ...OPENED_FOR_READERS,
  ]);
}
