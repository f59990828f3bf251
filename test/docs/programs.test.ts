import { readdirSync } from 'fs';
import { join } from 'path';
import * as cdk8s from 'cdk8s';
import { runProgram } from './run-program';
import { snippetsOf } from './snippets';
import { warningsOf } from '../workloads/training/declare';

const DOCS = join(__dirname, '../../docs');
/** These programs read a vendored release or the output of controller-gen. */
const READS_FILES = /new StrimziOperator\(|definitions: \[/;

const programs = readdirSync(DOCS, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.md'))
  .concat('../README.md')
  .sort()
  .flatMap((page) => snippetsOf(join(DOCS, page)))
  .flatMap(({ at, statements }) =>
    statements === undefined || READS_FILES.test(statements) ? [] : [[at, statements]],
  );

function synthesize(statements: string): void {
  const app = new cdk8s.App();
  const chart = new cdk8s.Chart(app, 'shop', { namespace: 'shop' });
  runProgram(statements, chart);
  app.synthYaml();
}

test.each(programs)('the program at %s synthesizes in an empty chart', (_at, statements) => {
  expect(() => warningsOf(() => synthesize(statements))).not.toThrow();
});
