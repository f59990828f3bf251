import { checkStatements, parseStatements } from '../../../../src/systems/flink/sql/statements';
import { complaint } from '../../../workloads/stream/declare';

const INSERT = 'INSERT INTO a SELECT * FROM b;';
const check = (script: unknown) => complaint(() => checkStatements('sql', script as string));

test('semicolons in comments, texts and names end no statement', () => {
  expect(parseStatements("SELECT 'a;''--', `b;` -- it's; c\nFROM /* ;\n' */ d;;\nEND")).toEqual([
    "SELECT 'a;''--', `b;` FROM d",
    'END',
  ]);
});

test.each([
  ['one INSERT', INSERT],
  ['a statement set', `execute statement set\nbegin\n${INSERT}${INSERT}\nend;`],
  ['a statement set in the syntax of the SQL client', `BEGIN STATEMENT SET; ${INSERT}${INSERT} END;`],
  ['an explained statement set before the job', `EXPLAIN STATEMENT SET BEGIN ${INSERT}${INSERT} END; ${INSERT}`],
  ['a second INSERT in a comment', `-- ${INSERT}\n${INSERT}`],
  ['settings of the planner', `SET 'table.exec.state.ttl' = '1 d'; SET 'pipeline.name' = 'a'; ${INSERT}`],
])('a script with %s is accepted', (_, script) => {
  expect(check(script)).toBe('nothing was refused');
});

test.each([
  ['only a comment', '-- later', 'expected a text with SQL'],
  ['the name of a file', '/opt/job.sql', "fix: statements: readFileSync('/opt/job.sql', 'utf8')"],
  [
    'two INSERTs',
    `${INSERT}\n${INSERT}`,
    'they start 2 jobs, but a processor runs one\n  fix: write all INSERT statements into one EXECUTE STATEMENT SET',
  ],
  [
    'an INSERT after a statement set',
    `EXECUTE STATEMENT SET BEGIN ${INSERT}${INSERT} END; ${INSERT}`,
    'they start 2 jobs',
  ],
  [
    'batch mode',
    `SET 'execution.runtime-mode' = 'batch'; ${INSERT}`,
    'fix: remove it\n  or:  run work that ends as a BatchJob',
  ],
  [
    'a setting on which a guarantee depends',
    `set 'execution.checkpointing.interval'='1 h'; ${INSERT}`,
    "they change the setting 'execution.checkpointing.interval'",
  ],
])('a script with %s is refused', (_, script, message) => {
  expect(check(script)).toContain(message);
});
