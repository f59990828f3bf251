import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';

/** Runs Java source files with the jars of a Kafka version, and returns their outputs. `image`: the folder in conformance/images whose pom.xml lists the jars. */
export function runWithJars(image: string, version: string, programs: string[]): string[] {
  const pom = join(__dirname, '../conformance/images', image, 'pom.xml');
  const libraries = mkdtempSync(join(tmpdir(), 'kafka-'));
  try {
    execFileSync(
      'mvn',
      [
        '--batch-mode',
        '--quiet',
        `--file=${pom}`,
        `-Dkafka.version=${version}`,
        'dependency:copy-dependencies',
        `-DoutputDirectory=${libraries}`,
      ],
      { stdio: 'inherit' },
    );
    return programs.map((program) =>
      execFileSync('java', ['-cp', `${libraries}/*`, program], {
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'inherit'],
      }),
    );
  } finally {
    rmSync(libraries, { recursive: true });
  }
}
