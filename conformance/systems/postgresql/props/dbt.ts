// dbt reads the tables of an application, and builds its models in a schema that it owns.
import { join } from 'path';
import { withMart } from './experiments';
import { run } from '../../../grant-histories/stage';
import { pythonPackages } from '../../../harness/artifacts/python-packages';
import { condaPrefix } from '../../../harness/local-servers';
import { Figures } from '../../../harness/record';
import { ProcessBackend } from '../access/processes';
import { Program } from '../access/programs';
import { same, succeeded } from '../processes/provider';

/** Later versions of dbt-core download a program from outside of PyPI. */
export const DBT = ['dbt-core==1.11.17', 'dbt-postgres==1.11.0'];

/** This version of dbt-core supports Python up to 3.13, and fails to load on 3.15. */
export async function installDbt(): Promise<{ python: string; path: string }> {
  return pythonPackages('dbt', DBT, join(await condaPrefix('dbt-python', ['python=3.13', 'pip']), 'bin/python3'));
}

const PROJECT = {
  'dbt_project.yml': '{ name: shop, profile: shop, flags: { send_anonymous_usage_stats: false } }',
  'profiles.yml': `
shop:
  target: production
  outputs:
    production:
      type: postgres
      host: "{{ env_var('PGHOST') }}"
      port: "{{ env_var('PGPORT') | as_number }}"
      user: "{{ env_var('PGUSER') }}"
      password: "{{ env_var('PGPASSWORD') }}"
      dbname: "{{ env_var('PGDATABASE') }}"
      schema: mart`,
};

/** One model for each materialization. */
const MODELS = {
  'sales_view.sql': 'select id, cents from public.sales',
  'revenue.sql':
    "{{ config(materialized='table', indexes=[{'columns': ['cents']}]) }} select sum(cents) as cents from {{ ref('sales_view') }}",
  'history.sql': "{{ config(materialized='incremental', unique_key='id') }} select * from {{ ref('sales_view') }}",
  'largest.sql': "{{ config(materialized='materialized_view') }} select max(cents) from public.sales",
};

async function runDbt(backend: ProcessBackend, user: string): Promise<void> {
  const { python, path } = await installDbt();
  const project = backend.stage.write('dbt', PROJECT);
  backend.stage.write(join('dbt', 'models'), MODELS);
  const command = [python, '-m', 'dbt.cli.main', 'run', `--project-dir=${project}`, `--profiles-dir=${project}`];
  succeeded(await run(command, { ...backend.clientVariables(user), PYTHONPATH: path, DO_NOT_TRACK: '1' }));
}

/** dbt runs again after a setup Job, and after the rotation of its user. */
export async function dbt(backend: ProcessBackend): Promise<Figures> {
  const others: Program['users'] = { web: { grant: 'allowReadWrite' }, bi: {} };
  const first = withMart({ ...others, dbt: { grant: 'allowRead' } }, { dbt: 'allowReadWrite', bi: 'allowRead' });
  const rotating = { ...first, users: { ...first.users, dbt2: { successorOf: 'dbt' } } };
  const rotated = withMart({ ...others, dbt2: { grant: 'allowRead' } }, { dbt2: 'allowReadWrite', bi: 'allowRead' });
  const runs: [Program, string][] = [
    [first, 'dbt'],
    [first, 'dbt'],
    [rotating, 'dbt'],
    [rotated, 'dbt2'],
  ];
  for (const [index, [program, user]] of runs.entries()) {
    await backend.apply(program);
    await backend.query(
      'web',
      'CREATE TABLE IF NOT EXISTS sales (id serial, cents int)',
      'INSERT INTO sales (cents) VALUES (100)',
    );
    await runDbt(backend, user);
    const sales = index + 1;
    const results = 'SELECT cents, max, (SELECT count(*) FROM mart.history), (SELECT count(*) FROM mart.sales_view)';
    same(
      await backend.query('bi', `${results} FROM mart.revenue, mart.largest`),
      `${sales * 100}|100|${sales}|${sales}`,
      'the models',
    );
  }
  return { runs: runs.length };
}
