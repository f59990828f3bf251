// Flink's image with what users add for SQL and Python: Kafka's SQL connector, Python, PyFlink, and the program of
// examples/pyflink.
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'fs';
import { arch } from 'os';
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { condaInstall } from '../../harness/artifacts/conda';
import { baseEnv, baseLayer } from '../base/recipe';
import { flinkLayer } from '../flink/recipe';
import { dated, packed } from '../image';
import { cachedImage, SuiteImage } from '../suite-image';

/** The version in requirements.txt. */
const FLINK = '2.3.0';
const CONNECTOR = '5.0.0-2.2';
/** PyFlink needs a version of Apache Beam that does not support the Python of Debian trixie. */
const PYTHON = '3.11';
const REQUIREMENTS = join(__dirname, 'requirements.txt');
const PROGRAM = '../examples/pyflink/totals.py';
const FLINK_HOME = '/opt/flink',
  PYTHON_HOME = '/opt/python';
/**
 * The modules that leaders and workers load. Python would otherwise compile them at each start, because the root folder
 * is read-only.
 */
const LOADED = [
  'pyflink.datastream.connectors.kafka',
  'pyflink.fn_execution.beam.beam_boot',
  'pyflink.fn_execution.beam.beam_sdk_worker_main',
];
const COPY = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy';

export const PYFLINK_IMAGE = `conformance/pyflink:${FLINK}`;

const run = (program: string, ...args: string[]) => command(program, args, { seconds: 1800 });

/**
 * Returns Python and PyFlink as a layer in a tar archive. It omits the package with Flink's jars, which the layer below
 * has.
 */
async function pythonLayer(): Promise<string> {
  return join(
    await artifact({
      name: 'image-pyflink-python',
      title: `PyFlink ${FLINK} for images`,
      inputs: [{ path: REQUIREMENTS }, PYTHON, ...LOADED, arch()],
      make: async (folder) => {
        const layer = mkdtempSync(join(folder, 'layer-'));
        const python = join(layer, PYTHON_HOME, 'bin/python3');
        await condaInstall(join(layer, PYTHON_HOME), '--always-copy', '--no-pyc', `python=${PYTHON}`, 'pip');
        await run(
          python,
          '-m',
          'pip',
          'install',
          '--quiet',
          '--no-deps',
          '--no-compile',
          `--requirement=${REQUIREMENTS}`,
        );
        await dated(layer);
        await run(python, '-c', `import ${LOADED.join(', ')}`);
        await run('chmod', '-R', 'u=rwX,go=rX', layer);
        await packed(layer, join(folder, 'layer.tar'));
        rmSync(layer, { recursive: true });
      },
    }),
    'layer.tar',
  );
}

/**
 * Adds the connector, the program, and the jar of the SQL gateway, which the official image has and the distribution
 * from PyPI lacks.
 */
async function addFiles(root: string, program: string): Promise<void> {
  const home = join(root, FLINK_HOME);
  for (const [jar, folder] of [
    [`flink-sql-connector-kafka:${CONNECTOR}`, 'lib'],
    [`flink-sql-gateway:${FLINK}`, 'opt'],
  ]) {
    await run(
      'mvn',
      '--batch-mode',
      '--quiet',
      COPY,
      `-Dartifact=org.apache.flink:${jar}`,
      `-DoutputDirectory=${join(home, folder)}`,
    );
  }
  mkdirSync(join(home, 'usrlib'));
  cpSync(program, join(home, 'usrlib/totals.py'));
  await run('chmod', '-R', 'u=rwX,go=rX', root);
}

async function build(): Promise<string> {
  const program = join(__dirname, '../..', PROGRAM);
  return cachedImage(
    'pyflink',
    {
      name: PYFLINK_IMAGE,
      layers: [await baseLayer(), await flinkLayer(FLINK), await pythonLayer()],
      entrypoint: ['/docker-entrypoint.sh'],
      cmd: ['help'],
      env: { ...baseEnv, FLINK_HOME, PATH: `${FLINK_HOME}/bin:${baseEnv.PATH}:${PYTHON_HOME}/bin` },
      user: 'flink',
    },
    { inputs: [{ path: program }, CONNECTOR], fill: (root) => addFiles(root, program) },
  );
}

export const PYFLINK: SuiteImage = {
  build,
  sources: ['images/flink', 'images/pyflink', PROGRAM],
  said: `PyFlink ${FLINK}, Kafka's SQL connector ${CONNECTOR}`,
};
