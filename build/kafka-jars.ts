import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';

/** Downloads the jars of a Kafka version. `image`: the folder in conformance/images whose pom.xml lists them. */
export function copyJars(image: string, version: string, libraries: string): void {
  const pom = join(__dirname, '../conformance/images', image, 'pom.xml');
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
}

/** Runs Java source files with the jars of a Kafka version, and returns their outputs. */
export function runWithJars(image: string, version: string, programs: string[]): string[] {
  const libraries = mkdtempSync(join(tmpdir(), 'kafka-'));
  try {
    copyJars(image, version, libraries);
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
