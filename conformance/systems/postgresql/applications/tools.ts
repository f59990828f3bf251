// Three migration tools from their registries, each with its migrations.
import { join } from 'path';
import { artifact } from '../../../harness/artifacts/cache';
import { command } from '../../../harness/artifacts/command';
import { pythonPackages } from '../../../harness/artifacts/python-packages';

const NODE_PG_MIGRATE = '8.0.4';
const GOLANG_MIGRATE = '4.19.1';
const DJANGO = '5.2.20';
export const TOOL_VERSIONS = `node-pg-migrate ${NODE_PG_MIGRATE}, golang-migrate ${GOLANG_MIGRATE}, Django ${DJANGO}`;

export interface MigrationTool {
  readonly name: string;
  /** Its error behind a transaction pooler. */
  readonly pooledFailure: RegExp;
  /** Installs it, and returns the shell command that migrates with the files in the working directory. */
  install(): Promise<string>;
  /** Returns the files that a release adds. Its migration creates the table. */
  files(release: number, table: string): Record<string, string>;
}

const DJANGO_SETTINGS = `
import os
INSTALLED_APPS = ["shop"]
MIGRATION_MODULES = {"shop": "shop"}
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}}
`;

/** A data migration as in Django's guide for large tables: no transaction, and an iterator. */
const djangoMigration = (release: number, table: string) => `
from django.db import migrations, models

def fill(apps, _):
    model = apps.get_model("shop", "M${release}")
    model.objects.bulk_create(model() for _ in range(20))
    for row in model.objects.iterator(chunk_size=2):
        row.save()

class Migration(migrations.Migration):
    atomic = False
    dependencies = ${release === 1 ? '[]' : `[("shop", "m${release - 1}")]`}
    operations = [
        migrations.CreateModel("M${release}", [("id", models.AutoField(primary_key=True))], {"db_table": "${table}"}),
        migrations.RunPython(fill),
    ]
`;

const installed = (name: string, inputs: string[], install: (folder: string) => Promise<unknown>) =>
  artifact({ name, inputs, make: async (folder) => void (await install(folder)) });

export const TOOLS: MigrationTool[] = [
  {
    name: 'node-pg-migrate',
    install: async () => {
      const packages = [`node-pg-migrate@${NODE_PG_MIGRATE}`, 'pg@8.16.3'];
      const folder = await installed('node-pg-migrate', packages, (prefix) =>
        command('npm', ['install', `--prefix=${prefix}`, '--ignore-scripts', '--no-audit', ...packages], {
          seconds: 300,
        }),
      );
      return `${join(folder, 'node_modules/.bin/node-pg-migrate')} up --migrations-dir shop`;
    },
    files: (release, table) => ({
      [`${1700000000000 + release}_add.sql`]: `CREATE TABLE ${table} (); SELECT pg_sleep(0.1);`,
    }),
    pooledFailure: /Another migration is already running|Failed to release migration lock/,
  },
  {
    name: 'golang-migrate',
    install: async () => {
      const program = `github.com/golang-migrate/migrate/v4/cmd/migrate@v${GOLANG_MIGRATE}`;
      const folder = await installed('golang-migrate', [program], (GOBIN) =>
        command('go', ['install', '-tags=postgres', program], { env: { GOBIN, CGO_ENABLED: '0' }, seconds: 900 }),
      );
      // It waits for its lock without a limit.
      return `timeout --verbose --signal=KILL 20 ${folder}/migrate -path shop -database "$DATABASE_URL" up`;
    },
    files: (release, table) => ({ [`${release}_add.up.sql`]: `CREATE TABLE ${table} (); SELECT pg_sleep(0.1);` }),
    pooledFailure: /sending signal KILL|can't acquire database lock/,
  },
  {
    name: 'django',
    install: async () => {
      const { python, path } = await pythonPackages('django', [`django==${DJANGO}`, 'psycopg[binary]==3.3.11']);
      return `PYTHONPATH=${path}:. ${python} -m django migrate --settings=shop._settings`;
    },
    files: (release, table) => ({
      '__init__.py': '',
      '_settings.py': DJANGO_SETTINGS,
      [`m${release}.py`]: djangoMigration(release, table),
    }),
    pooledFailure: /cursor "\S+" does not exist/,
  },
];
