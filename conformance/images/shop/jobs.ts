// The images of the jobs of examples/shop: Flink and Spark with PostgreSQL's JDBC driver, and JAX with psycopg.
import { cpSync, mkdirSync, readdirSync, rmSync } from 'fs';
import { join } from 'path';
import { REQUIREMENTS } from './recipe';
import { installWheels } from './wheels';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { extendedImage } from '../extended';
import { flinkDistribution } from '../flink/distribution';
import { applicationImage } from '../flink/recipe';
import { JAX } from '../jax/recipe';
import { SPARK } from '../spark/recipe';
import { SuiteImage } from '../suite-image';
import { FlinkVersion } from 'cdk8s-data';

const FLINK = FlinkVersion.V2_3_0.version;
/** It is outside of /opt/spark/jars, where it would invalidate the class archive. */
const SPARK_DRIVER_JAR = '/app/postgresql.jar';

const run = (program: string, ...args: string[]) => command(program, args, { seconds: 900 });
const sourcesOf = (folder: string) => ['images/extended.ts', 'images/shop/jobs.ts', `images/shop/${folder}`];

/** Returns the paths of the jar of the Flink job, and of the jars that it needs. */
async function salesJars(): Promise<string[]> {
  const flink = await flinkDistribution(FLINK),
    sources = join(__dirname, 'sales');
  const jars = await artifact({
    name: 'shop-sales',
    title: 'the job from the topic into the database',
    inputs: [{ path: sources }, FLINK],
    make: async (folder) => {
      const classes = join(folder, 'classes');
      await run(
        'mvn',
        '--batch-mode',
        '--quiet',
        `--file=${join(sources, 'pom.xml')}`,
        'dependency:copy-dependencies',
        `-DoutputDirectory=${folder}`,
        '-DincludeScope=runtime',
      );
      mkdirSync(classes);
      await run(
        'javac',
        '--release',
        '17',
        '-nowarn',
        '-proc:none',
        '-cp',
        `${join(folder, '*')}:${join(flink, 'lib', '*')}`,
        '-d',
        classes,
        join(sources, 'Sales.java'),
      );
      await run(
        'jar',
        '--create',
        `--file=${join(folder, 'sales.jar')}`,
        '--date=1980-01-02T00:00:00Z',
        '--main-class=Sales',
        '-C',
        classes,
        '.',
      );
      rmSync(classes, { recursive: true });
      for (const logger of readdirSync(folder).filter((jar) => jar.startsWith('slf4j-api-'))) {
        rmSync(join(folder, logger));
      } // Flink has its own
    },
  });
  return readdirSync(jars)
    .sort()
    .map((jar) => join(jars, jar));
}

export const SALES: SuiteImage = {
  build: async () => applicationImage(FLINK, { name: 'registry.example.com/shop-sales:1.0', jars: await salesJars() }),
  sources: ['images/flink', ...sourcesOf('sales')],
  said: `Flink ${FLINK}`,
};

export const REPORT: SuiteImage = {
  build: async () => {
    const driver = (await salesJars()).find((jar) => /\/postgresql-[\d.]+\.jar$/.test(jar))!;
    return extendedImage('shop-report', SPARK, {
      name: 'registry.example.com/shop-report:1.0',
      env: { SPARK_DIST_CLASSPATH: SPARK_DRIVER_JAR },
      inputs: [{ path: join(__dirname, 'report') }, { path: driver }],
      fill: (root) => {
        cpSync(join(__dirname, 'report'), join(root, 'app'), { recursive: true });
        cpSync(driver, join(root, SPARK_DRIVER_JAR));
      },
    });
  },
  sources: [...SPARK.sources, ...sourcesOf('report')],
  said: SPARK.said,
};

const PSYCOPG = REQUIREMENTS.filter((line) => /^(psycopg|typing-extensions)/.test(line));

export const FORECAST: SuiteImage = {
  build: () =>
    extendedImage('shop-forecast', JAX, {
      name: 'registry.example.com/shop-forecast:1.0',
      inputs: [{ path: join(__dirname, 'forecast') }, ...PSYCOPG],
      fill: async (root) => {
        cpSync(join(__dirname, 'forecast'), join(root, 'app'), { recursive: true });
        await installWheels(root, PSYCOPG);
      },
    }),
  sources: [...JAX.sources, ...sourcesOf('forecast')],
  said: JAX.said,
};
