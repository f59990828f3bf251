// Assembles Spark's distribution from the package pyspark on PyPI, and adds the connectors for Kafka and S3 from Maven.
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';

export const SPARK_VERSION = '4.3.0';

/** The jars of parts that no test uses: machine learning, Hive, YARN, Spark Connect and the shell. */
const UNUSED =
  /^(spark-(mllib|graphx|hive|yarn|connect|repl|pipelines)|breeze|spire|algebra|cats-|arpack|lapack|hive-(?!storage)|derby|datanucleus|scala-compiler|connect-repl)/;
const SECONDS = 1800;

/** Returns the name of a jar without its version. */
function library(jar: string): string {
  return jar.replace(/-\d.*/, '');
}

/** Returns the folder that becomes SPARK_HOME in the image. */
export function sparkDistribution(): Promise<string> {
  return artifact({
    name: `spark-${SPARK_VERSION}`,
    title: `Spark ${SPARK_VERSION}`,
    inputs: [{ path: __filename }, { path: join(__dirname, 'pom.xml') }],
    make: async (folder) => {
      const work = mkdtempSync(join(folder, 'work-')),
        jars = join(folder, 'jars'),
        connectors = join(work, 'connectors');
      const run = (program: string, ...args: string[]) => command(program, args, { cwd: work, seconds: SECONDS });
      await run(
        'mvn',
        '--batch-mode',
        '--quiet',
        `--file=${join(__dirname, 'pom.xml')}`,
        `-Dspark.version=${SPARK_VERSION}`,
        'dependency:copy-dependencies',
        `-DoutputDirectory=${connectors}`,
        '-DincludeScope=runtime',
      );
      await run('python3', '-m', 'pip', '--quiet', 'download', '--no-deps', `pyspark==${SPARK_VERSION}`);
      await run(
        'tar',
        '--extract',
        '--strip-components=1',
        '--no-same-owner',
        `--file=pyspark-${SPARK_VERSION}.tar.gz`,
      );
      mkdirSync(join(folder, 'python'));
      for (const part of ['bin', 'sbin', 'jars']) {
        renameSync(join(work, 'deps', part), join(folder, part));
      }
      for (const part of ['lib', 'pyspark']) {
        renameSync(join(work, part), join(folder, 'python', part));
      }
      // Spark's scripts look for jars/ only if this file exists
      writeFileSync(join(folder, 'RELEASE'), `Spark ${SPARK_VERSION}\n`);

      for (const jar of readdirSync(jars).filter((name) => UNUSED.test(name))) {
        rmSync(join(jars, jar), { recursive: true });
      }
      const present = new Set(readdirSync(jars).map(library));
      for (const jar of readdirSync(connectors).filter((name) => !present.has(library(name)))) {
        renameSync(join(connectors, jar), join(jars, jar));
      }
      rmSync(work, { recursive: true });
    },
  });
}
