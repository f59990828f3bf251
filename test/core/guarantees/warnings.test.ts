import { Chart, JsonPatch, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import { ObjectStore, PostgresCluster, PostgresVersion, Warnings } from '../../../src';
import { warningsOf } from '../../warnings';
import { untyped } from '../prop-check/untyped';

const version = PostgresVersion.V18;
const REASON = 'only one report runs at a time';
const LARGE_STATEMENTS = 'postgresql/statement-memory';

function chartOfNewApp(): Chart {
  return new Chart(Testing.app(), 'shop', { namespace: 'shop' });
}

/** Returns a cluster whose constructor warns. */
function withLargeStatements(scope: Construct, id = 'db'): PostgresCluster {
  return PostgresCluster.development(scope, id, { version, config: { work_mem: '1GB' } });
}

/** Returns a cluster whose validation warns. */
function withSuspendedBackup(scope: Construct): PostgresCluster {
  const db = PostgresCluster.development(scope, 'db', {
    version,
    backup: { store: ObjectStore.s3({ bucket: 'backups' }) },
  });
  db.object('CronJob', 'db-backup').addJsonPatch(JsonPatch.add('/spec/suspend', true));
  return db;
}

const idsOf = (scope: Construct) => Warnings.of(scope).all.map(({ id, path }) => `${path} ${id}`);

let chart: Chart;
let app: Construct;
beforeEach(() => {
  chart = chartOfNewApp();
  app = chart.node.root;
});

describe('a warning', () => {
  test('is printed with its ID, and is in the metadata of its construct', () => {
    const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    const { node } = withLargeStatements(chart);
    const printed = write.mock.calls.join('');
    write.mockRestore();
    expect(node.metadata).toMatchObject([{ type: 'cdk8s-data:warning', data: { id: LARGE_STATEMENTS } }]);
    expect(printed).toBe(`warning: ${node.metadata[0].data.message.replace('\n', ` [${LARGE_STATEMENTS}]\n`)}\n`);
  });

  test('is stored once, however often the app is synthesized', () => {
    withSuspendedBackup(chart);
    expect(warningsOf(() => [Testing.synth(chart), Testing.synth(chart)])).toHaveLength(1);
    expect(idsOf(app)).toEqual(['shop/db backup/stopped']);
  });

  test('of a validation reaches its own app, if a later app has the same paths', () => {
    const other = chartOfNewApp();
    withSuspendedBackup(chart);
    PostgresCluster.development(other, 'db', { version });
    Testing.synth(chart);
    expect([idsOf(app), idsOf(other)]).toEqual([['shop/db backup/stopped'], []]);
  });

  test('of a method reaches its own app too', () => {
    const other = chartOfNewApp();
    const [db] = [chart, other].map((scope) => untyped.PostgresCluster.development(scope, 'db', { version }));
    db.addUser('files', { memberOf: ['pg_read_server_files'] });
    expect([idsOf(app), idsOf(other)]).toEqual([['shop/db postgresql/server-file-access'], []]);
  });

  test('of a value that is created before the app belongs to the app', () => {
    untyped.Volcano.existing({ version: '1.15.1' });
    const later = chartOfNewApp();
    untyped.PostgresCluster.development(later, 'db', { version });
    expect(idsOf(later.node.root)).toEqual([' version/untested']);
  });
});

describe('with treatAsErrors()', () => {
  beforeEach(() => Warnings.of(app).treatAsErrors());

  test('a program without warnings synthesizes', () => {
    PostgresCluster.development(chart, 'db', { version });
    expect(Testing.synth(chart).length).toBeGreaterThan(0);
  });

  describe.each([
    ['a constructor', withLargeStatements, LARGE_STATEMENTS],
    ['a validation', withSuspendedBackup, 'backup/stopped'],
  ])('the warning of %s', (_, create, id) => {
    test('fails the first synthesis, and is not printed', () => {
      const printed = warningsOf(() => {
        create(chart);
        expect(() => Testing.synth(chart)).toThrow(`acknowledge('${id}', 'the reason') for the construct shop/db`);
      });
      expect(printed).toEqual([]);
    });

    test('passes in silence after the fix of the error', () => {
      const printed = warningsOf(() => {
        Warnings.of(create(chart)).acknowledge(id, REASON);
        Testing.synth(chart);
      });
      expect(printed).toEqual([]);
      expect(Warnings.of(app).all).toMatchObject([{ id, path: 'shop/db', reason: REASON }]);
    });
  });

  test('an acknowledgement covers neither other constructs nor other IDs', () => {
    Warnings.of(withLargeStatements(chart, 'first')).acknowledge(LARGE_STATEMENTS, REASON);
    Warnings.of(withLargeStatements(chart, 'second')).acknowledge('backup/stopped', REASON);
    expect(app.node.validate()).toEqual([expect.stringMatching(/^shop\/second: config/)]);
  });

  test('a warning that comes after the validation is printed, and fails the next synthesis', () => {
    Testing.synth(chart);
    expect(warningsOf(() => withLargeStatements(chart))).toHaveLength(1);
    expect(() => Testing.synth(chart)).toThrow(LARGE_STATEMENTS);
  });

  test('the errors of other validations are reported once', () => {
    chart.node.addValidation({ validate: () => ['no owner'] });
    expect(() => Testing.synth(chart)).toThrow(/errors:\n {2}\[shop\] no owner$/);
  });
});

test('treatAsErrors() of a chart leaves the warnings of other charts', () => {
  Warnings.of(chart).treatAsErrors();
  const printed = warningsOf(() => {
    withLargeStatements(new Chart(app, 'legacy', { namespace: 'legacy' }));
    Testing.synth(chart);
  });
  expect(printed).toEqual([expect.stringMatching(/^legacy\/db: /)]);
});

describe('an acknowledgement', () => {
  test('of a scope keeps later warnings in it from being printed', () => {
    Warnings.of(chart).acknowledge(LARGE_STATEMENTS, REASON);
    expect(warningsOf(() => withLargeStatements(chart))).toEqual([]);
  });

  test('is listed for the constructs in its scope and around it', () => {
    const [first, second] = ['first', 'second'].map((id) => new Construct(chart, id));
    Warnings.of(app).acknowledge('risk/unused', REASON);
    Warnings.of(first).acknowledge(LARGE_STATEMENTS, REASON);
    const paths = (scope: Construct) => Warnings.of(scope).acknowledgements.map(({ path }) => path);
    expect([app, first, second].map(paths)).toEqual([['', 'shop/first'], ['', 'shop/first'], ['']]);
  });

  test('of an ID that no warning has is without effect', () => {
    Warnings.of(app).treatAsErrors();
    Warnings.of(chart).acknowledge('backup/withdrawn', REASON);
    PostgresCluster.development(chart, 'db', { version });
    expect(() => Testing.synth(chart)).not.toThrow();
  });

  test('needs a reason', () => {
    expect(() => Warnings.of(chart).acknowledge('config/unknown', 'ok')).toThrow('expected at least 10 characters');
  });
});
