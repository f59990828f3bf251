import { lstatSync, mkdirSync, readdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'fs';
import { join } from 'path';
import { decide, decisions, inEmptyFolder } from '../command';

inEmptyFolder();

const FILE = join('decisions', 'postgresql.md');
const WORDS = 'The old server in Köln failed twice – see “INC-7”. It costs 900 € a month.';
const read = (file = FILE) => readFileSync(file, 'utf8');
const edit = (change: (text: string) => string | Buffer, file = FILE) => writeFileSync(file, change(read(file)));
const write = (...words: string[]) => decide('postgresql', '--write', ...words);

/** A record for CloudNativePG, with a person's words in it. */
function recorded(): void {
  write('--set', 'mayInstallOperators=yes');
  edit((text) =>
    text
      .replace(/_Your text: the drawbacks.*/, WORDS)
      .replace('Status: proposed', 'Status: accepted')
      .concat('\n## Minutes\n\nAgreed by all.\n'),
  );
}

/** The text outside of the generated parts. */
const ownText = (text: string) => text.replace(/<!-- cdk8s-data begin[^]*?cdk8s-data\s+end\s+-->/g, '');

test('a record has the headings of a decision, and the questions about the move', () => {
  expect(write('--set', 'mayInstallOperators=yes')).toMatchObject({
    exitCode: 0,
    out: expect.stringContaining(`${FILE}: created`),
  });
  expect(read()).toMatchSnapshot();
});

test('the record of a NO names the gaps and the flips', () => {
  write();
  expect(read()).toContain('**NO, use a managed service, assuming that operators may not be installed');
  expect(read()).toContain(
    '| CloudNativePG 1.30 | ruled out, although it has the needed features | operators may not be installed here |',
  );
  expect(read()).toContain('If operators may be installed, the answer is YES, CloudNativePG 1.30.');
});

test('a record keeps its answers, and a second run on another day changes no byte', () => {
  recorded();
  const before = read();
  expect(write('--today', '2027-01-15').out).toContain('unchanged');
  expect(read()).toBe(before);
  expect(decisions('postgresql')[0].answers.mayInstallOperators).toEqual({ value: 'yes', origin: 'recorded' });
  expect(decisions('postgresql', '--set', 'mayInstallOperators=default')[0].answers.mayInstallOperators).toEqual({
    value: 'no',
    origin: 'assumed',
  });
});

test('a new answer replaces the generated parts and the date, and keeps all other text', () => {
  recorded();
  const before = read();
  expect(write('--set', 'onCall=none', '--today', '2027-01-15').out).toContain('review its status and your own text');
  expect(read()).toContain(
    '**NO, use a managed service, assuming that the data exists nowhere else.** Do not run it on Kubernetes: each way that this library offers has a gap.',
  );
  expect(read()).toContain('Computed on 2027-01-15 for PostgreSQL. It replaces "YES, CloudNativePG 1.30 (2026-12-25)"');
  expect(write().out).toContain('unchanged');
  expect(ownText(read())).toBe(ownText(before));
});

test('people may reorder the sections and rename the headings', () => {
  recorded();
  edit((text) =>
    text
      .split(/^(?=## )/m)
      .reverse()
      .join('')
      .replace('## Context', '## Kontext'),
  );
  const before = read();
  expect(write('--set', 'onCall=always').out).toContain('updated');
  expect(ownText(read())).toBe(ownText(before));
});

describe('--check', () => {
  beforeEach(recorded);

  test('passes for the record as written, with and without the system', () => {
    for (const words of [['postgresql'], []]) {
      expect(decide(...words, '--check')).toEqual({ exitCode: 0, out: `${FILE}: the decision holds\n`, err: '' });
    }
  });

  test('passes if an answer changes, but neither the result nor a risk', () => {
    expect(decide('postgresql', '--check', '--set', 'onCall=always grows=yes').exitCode).toBe(0);
  });

  test.each([
    ['the answer', ['--set', 'zones=2'], 'it was "YES, CloudNativePG 1.30", and is "NO, use a managed service"'],
    ['the operator', ['--set', 'survives=none'], 'and is "YES, built-in objects"'],
    ['a new risk', ['--set', 'knows-=postgresql'], 'the risk skill/system is new'],
    ['a risk that is gone', ['--set', 'keepsAcknowledgedWrites=no'], 'the risk operator/lost-data is gone'],
    ['the end of support', ['--today', '2027-03-01'], 'the risk operator/support-ends is new'],
  ])('fails for %s, and writes nothing', (_, words, difference) => {
    const before = read();
    expect(decide('postgresql', '--check', ...words)).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining(difference),
    });
    expect(read()).toBe(before);
  });

  test('fails without a record', () => {
    expect(decide('kafka', '--check')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('there is no record'),
    });
  });

  test('checks all records, and ignores other pages in the folder', () => {
    decide('kafka', '--name', 'events', '--write');
    writeFileSync('decisions/README.md', '# Our decisions\n\nRun cdk8s-data decide --check.\n');
    mkdirSync('decisions/old.md');
    expect(decide('--check').out).toBe(
      `${join('decisions', 'events.md')}: the decision holds\n${FILE}: the decision holds\n`,
    );
  });
});

describe('a record that another tool saved', () => {
  const crlf = (text: string) => text.replace(/\n/g, '\r\n');
  const utf16 = (text: string) => Buffer.from(`\ufeff${crlf(text)}`, 'utf16le');
  const WINDOWS_1252: Record<string, string> = { '–': '\x96', '“': '\x93', '”': '\x94', '€': '\x80' };
  const outsideCode = (text: string, change: (part: string) => string) =>
    text
      .split('```')
      .map((part, i) => (i % 2 === 0 ? change(part) : part))
      .join('```');

  test.each<[string, (text: string) => string | Buffer, (bytes: Buffer) => string]>([
    ['Windows line endings', crlf, String],
    ['Notepad, with a byte order mark', (text) => `\ufeff${crlf(text)}`, String],
    ['PowerShell, as UTF-16', utf16, (bytes) => bytes.toString('utf16le')],
    ['UTF-16 big endian', (text) => utf16(text).swap16(), (bytes) => bytes.swap16().toString('utf16le')],
    [
      'Windows-1252',
      (text) =>
        Buffer.from(
          crlf(text).replace(/[–“”€]/g, (one) => WINDOWS_1252[one]),
          'latin1',
        ),
      (bytes) => bytes.toString('latin1'),
    ],
    ['carriage returns only', (text) => text.replace(/\n/g, '\r'), String],
    ['spaces at the ends of lines, and no last line break', (text) => text.replace(/\n/g, '  \n').trimEnd(), String],
    ['no empty lines', (text) => text.replace(/\n+/g, '\n'), String],
    [
      'a formatter: wrapped lines, other list markers, padded tables, no escapes',
      (text) =>
        outsideCode(text, (part) =>
          part
            .replace(/^- /gm, '*   ')
            .replace(/ \| /g, '     | ')
            .replace(/---/g, ':-------')
            .replace(/\\_/g, '_')
            .replace(/^([^|#\n].{30,50}) /gm, '$1\n  '),
        ),
      String,
    ],
    [
      'a formatter of the YAML',
      (text) =>
        text
          .replace(/^ {2}(?=- op|may)/gm, '    ')
          .replace('answer: yes', 'answer: "yes"')
          .replace(/```/g, '~~~'),
      String,
    ],
  ])('%s: it holds, stays as it is, and keeps its text and format when it is updated', (_, save, load) => {
    recorded();
    edit(save);
    const before = readFileSync(FILE);
    expect(decide('--check')).toEqual({ exitCode: 0, out: `${FILE}: the decision holds\n`, err: '' });
    expect(write().out).toContain('unchanged');
    expect(write('--set', 'onCall=none').out).toContain('updated');
    const [was, is] = [load(before), load(readFileSync(FILE))];
    expect(is).toContain('NO, use a managed service');
    expect(is).toContain('Köln');
    expect(ownText(is)).toBe(ownText(was));
    expect(new Set(is.match(/\r\n|\r|\n/g))).toEqual(new Set(was.match(/\r\n|\r|\n/g)));
    expect(decide('--check').exitCode).toBe(0);
  });
});

describe("a record that can't be read", () => {
  test.each<[string, (text: string) => string | Buffer, string]>([
    [
      'a deleted end',
      (text) => text.replace('<!-- cdk8s-data end -->', ''),
      ':9: record: the generated part \'decision\' has no comment "cdk8s-data end"',
    ],
    [
      'a deleted beginning',
      (text) => text.replace(/<!-- cdk8s-data begin risks.*/, ''),
      'has no "cdk8s-data begin" before it',
    ],
    [
      'a deleted section',
      (text) => text.replace(/## Alternatives[^]*?(?=## Risks)/, ''),
      "the generated part 'alternatives' is missing",
    ],
    ['a file that was pasted twice', (text) => text + text, "'decision' appears twice"],
    ['a renamed part', (text) => text.replace('begin team', 'begin people'), "there is no generated part 'people'"],
    ['a cut file', (text) => text.slice(0, text.indexOf('operator: cloud')), "'result' has no comment"],
    ['an edited result', (text) => text.replace('answer: yes', 'answer: no'), 'the recorded result was edited'],
    [
      'a conflict of a merge',
      (text) => text.replace('answer: yes', '<<<<<<< HEAD\nanswer: yes\n=======\nanswer: no\n>>>>>>> main'),
      'the recorded result was edited',
    ],
    [
      'a result that is no YAML',
      (text) => text.replace('answer: yes', 'answer: [yes'),
      'not the YAML that was written',
    ],
    ['an emptied result', (text) => text.replace(/```yaml[^]*```/, ''), 'not the YAML that was written'],
    ['half a character in UTF-16', (text) => Buffer.from(`\ufeff${text}\ud83d`, 'utf16le'), 'Save the file as UTF-8'],
    ['UTF-16 without a byte order mark', (text) => Buffer.from(text, 'utf16le'), 'Save the file as UTF-8'],
  ])('%s is an error in each mode, and no file changes', (_, damage, error) => {
    recorded();
    decide('kafka', '--write');
    edit(damage);
    const before = [readFileSync(FILE), read('decisions/kafka.md')];
    for (const words of [
      ['postgresql'],
      ['--check'],
      ['postgresql', '--write'],
      ['--write', '--today', '2030-01-01'],
    ]) {
      expect(decide(...words)).toMatchObject({ exitCode: 2, out: '', err: expect.stringContaining(error) });
    }
    expect([readFileSync(FILE), read('decisions/kafka.md')]).toEqual(before);
  });
});

test('words inside a generated part are a warning for --check, and stop --write for all records until they are moved', () => {
  recorded();
  decide('kafka', '--set', 'grows=yes mayInstallOperators=yes', '--write');
  edit((text) => text.replace('- Upgrades of Kubernetes', '- Our upgrades are on Sundays.\n$&'));
  const before = [read(), read('decisions/kafka.md')];
  expect(decide('--check')).toMatchObject({
    exitCode: 0,
    out: expect.stringMatching(/warning: .*:\d+: the generated part 'problems' was edited/),
  });
  expect(decide('--write', '--today', '2030-01-01')).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('Move your text outside of its two comments'),
  });
  expect([read(), read('decisions/kafka.md')]).toEqual(before);

  edit((text) =>
    text.replace(
      /(<!-- cdk8s-data begin problems.*)[^]*?(<!-- cdk8s-data end -->)/,
      'Our upgrades are on Sundays.\n\n$1\n$2',
    ),
  );
  expect(write().exitCode).toBe(0);
  expect(read()).toMatch(/Sundays\.\n\n<!--.*\n\n- Upgrades of Kubernetes/);
});

test('a page that people wrote, and the record of another system, are not overwritten', () => {
  mkdirSync('decisions');
  writeFileSync(FILE, WORDS);
  expect(write()).toMatchObject({ exitCode: 2, err: expect.stringContaining('so it is no record') });
  expect(read()).toBe(WORDS);

  decide('kafka', '--name', 'orders', '--write');
  expect(write('--name', 'orders')).toMatchObject({ exitCode: 2, err: expect.stringContaining('about kafka') });
  expect(read('decisions/orders.md')).toContain('system: kafka');
});

test('a linked record stays a link', () => {
  recorded();
  renameSync(FILE, 'real.md');
  symlinkSync('../real.md', FILE);
  write('--set', 'onCall=always');
  expect(lstatSync(FILE).isSymbolicLink()).toBe(true);
  expect(read('real.md')).toContain('onCall=always');
});

test('--records names the folder, and a file in its place is an error', () => {
  write('--records', 'docs/adr');
  expect(readdirSync('docs/adr')).toEqual(['postgresql.md']);
  expect(write('--records', 'docs/adr/postgresql.md')).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('a file that can be written'),
  });
});
