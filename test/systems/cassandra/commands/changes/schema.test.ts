import { checked } from './checked';

const USERS = 'CREATE TABLE IF NOT EXISTS users (id uuid PRIMARY KEY, name text)';
const TYPE = 'CREATE TYPE IF NOT EXISTS address (city text)';
const INDEX = 'CREATE INDEX IF NOT EXISTS by_name ON users (name)';
const add = (columns: string) => `ALTER TABLE users ADD IF NOT EXISTS ${columns}`;
const set = (options: string, table = 'users') => `ALTER TABLE ${table} WITH ${options}`;

function schemaChange(...schemas: [string[], string[]]) {
  const [was, is] = schemas.map((schema) => ({ use: (cluster: any) => cluster.addKeyspace('profiles', { schema }) }));
  return checked(was, is);
}

test.each<[string, string[], string[], RegExp]>([
  [
    'a table gets a column',
    [USERS],
    [USERS.replace('text', 'text, age int')],
    /skips the statement because the table users exists.*ALTER TABLE users ADD IF NOT EXISTS/,
  ],
  [
    'a table gets another key',
    [USERS],
    [USERS.replace(' PRIMARY KEY, name text', ', name text PRIMARY KEY')],
    /another primary key or type needs a new table/,
  ],
  ['a table gets an option', [USERS], [`${USERS} WITH default_time_to_live = 60`], /skips the statement/],
  ['a table is created a second time', [USERS], [USERS, USERS.replace('text', 'int')], /skips the statement/],
  [
    'the case of a text changes',
    [`${USERS} WITH comment = 'a'`],
    [`${USERS} WITH comment = 'A'`],
    /skips the statement/,
  ],
  ['a type gets a field', [TYPE], [TYPE.replace('text', 'text, zip int')], /ALTER TYPE address ADD IF NOT EXISTS/],
  [
    'an index gets another kind',
    [INDEX],
    [`${INDEX.replace('INDEX', 'CUSTOM INDEX')} USING 'sai'`],
    /index by_name exists.*new index with another name/,
  ],
  [
    'an added column gets another type',
    [add('(a map<int, text>, b int)')],
    [add('(a map<int, text>, b text)')],
    /column users.b exists/,
  ],
  [
    'rows get a time to live',
    [USERS],
    [USERS, set('default_time_to_live = 60')],
    /destroys data: .*deleted after 60 s/,
  ],
  [
    'that time is shortened',
    [`${USERS} WITH default_time_to_live = 90`],
    [`${USERS} WITH default_time_to_live = 90`, set('default_time_to_live = 60')],
    /after 60 s/,
  ],
  ['a table of a workload gets one', [], [set("default_time_to_live = '60'", 'profiles.notes')], /deleted after 60 s/],
  [
    'deletions are forgotten earlier',
    [USERS],
    [USERS, set('gc_grace_seconds = 0')],
    /two steps: deleted rows come back/,
  ],
  [
    'a time to live is reverted',
    [USERS, set('default_time_to_live = 60')],
    [USERS],
    /keeps default_time_to_live = 60.*WITH default_time_to_live = 0/,
  ],
])('check stops the change if %s', (_, was, is, text) => {
  expect(schemaChange(was, is)).toMatchObject({ exitCode: 1, text: expect.stringMatching(text) });
});

test.each<[string, string[], string[]]>([
  ['a column is added as the advice says', [USERS], [USERS, add('age int')]],
  ['a list of added columns grows', [add('(a int)')], [add('(a int, b int)')]],
  [
    'a statement is only formatted',
    [USERS],
    ['create table if not exists Profiles."users" (\n  ID uuid primary key, -- the key\n  name /* full */ text\n);'],
  ],
  ['statements change their order', [USERS, TYPE], [TYPE, USERS]],
  [
    'a second index without a name is added',
    ['CREATE INDEX IF NOT EXISTS ON users (a)'],
    ['a', 'b'].map((column) => `CREATE INDEX IF NOT EXISTS ON users (${column})`),
  ],
  ['a new table has a time to live', [], [`${USERS} WITH default_time_to_live = 90`, set('default_time_to_live = 60')]],
  ['rows live longer', [set('default_time_to_live = 60')], [set('default_time_to_live = 90')]],
  ['rows live without a limit', [set('default_time_to_live = 60')], [set('default_time_to_live = 0')]],
  ['a statement that sets the default is removed', [USERS, set('default_time_to_live = 0')], [USERS]],
  ['a short time stays', [set('gc_grace_seconds = 0')], [set('gc_grace_seconds = 0'), TYPE]],
])('check has no objection if %s', (_, was, is) => {
  expect(schemaChange(was, is)).toMatchObject({ exitCode: 0, text: expect.not.stringContaining('stays in Cassandra') });
});

test('check says that a removed statement drops nothing', () => {
  expect(schemaChange([USERS], [])).toMatchObject({
    exitCode: 0,
    text: expect.stringContaining('the table users stays in Cassandra'),
  });
});

test('two statements that set the same option of a table are refused', () => {
  const forTwoTables = [set('gc_grace_seconds = 1', 'notes'), set('gc_grace_seconds = 1')];
  expect(() => schemaChange(forTwoTables, [set('default_time_to_live = 60'), set('default_time_to_live = 0')])).toThrow(
    /two statements set default_time_to_live of the table users(.|\n )*remove the first one/,
  );
});
