// The image docker.io/library/cassandra, with Cassandra's jars from Maven and this project's scripts, at the paths of
// the official image.
import {
  appendFileSync,
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'fs';
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { condaInstall } from '../../harness/artifacts/conda';
import { DEBIAN_PATH, debianLayer } from '../debian/recipe';
import { dated, packed } from '../image';
import { cachedImage, SuiteImage } from '../suite-image';

/** The version in pom.xml. */
const VERSION = '5.0.9',
  JAVA_VERSION = '17.0.18';
/** The patch version from which an experiment upgrades. */
export const FORMER_VERSION = '5.0.8';

const imageName = (version: string) => `docker.io/library/cassandra:${version}`;
export const CASSANDRA_IMAGE = imageName(VERSION);

/** The folder with cqlsh's libraries, among them the driver for Python. */
export const PYTHON_LIBRARIES = '/opt/cassandra/pylib';

const JAVA_HOME = '/opt/java/openjdk',
  CASSANDRA_HOME = '/opt/cassandra',
  CASSANDRA_CONF = '/etc/cassandra';
const PACKAGES = ['iproute2', 'libstdc++6', 'procps', 'python3'];
const WHEELS = ['cqlsh==6.2.2', 'cassandra-driver==3.30.1'];

/** The modules of a runtime, without compiler and diagnostic tools. */
const MODULES = [
  'java.se',
  'jdk.charsets',
  'jdk.crypto.ec',
  'jdk.httpserver',
  'jdk.jfr',
  'jdk.management',
  'jdk.management.agent',
  'jdk.naming.dns',
  'jdk.naming.rmi',
  'jdk.net',
  'jdk.security.auth',
  'jdk.unsupported',
  'jdk.zipfs',
];

const run = (program: string, ...args: string[]) => command(program, args, { seconds: 1200 });

/** Debian trixie has no Java 17, so the runtime is linked from the JDK of conda-forge. */
async function addJava(layer: string, work: string): Promise<void> {
  const prefix = join(work, 'conda');
  await condaInstall(prefix, '--no-deps', `openjdk=${JAVA_VERSION}`);
  await run(
    join(prefix, 'lib/jvm/bin/jlink'),
    `--add-modules=${MODULES.join(',')}`,
    '--no-header-files',
    '--no-man-pages',
    `--output=${join(layer, JAVA_HOME)}`,
  );
}

async function addCassandra(layer: string, work: string, version: string): Promise<void> {
  const home = join(layer, CASSANDRA_HOME),
    conf = join(layer, CASSANDRA_CONF),
    pom = join(work, 'pom.xml');
  // Maven accepts no property as the version of a parent.
  writeFileSync(
    pom,
    readFileSync(join(__dirname, 'pom.xml'), 'utf8').replace(
      `<version>${VERSION}</version>`,
      `<version>${version}</version>`,
    ),
  );
  await run(
    'mvn',
    '--batch-mode',
    '--quiet',
    `--file=${pom}`,
    'dependency:copy-dependencies',
    `-DoutputDirectory=${join(home, 'lib')}`,
    '-DincludeScope=runtime',
  );
  await run(
    'python3',
    '-m',
    'pip',
    'install',
    '--quiet',
    '--no-compile',
    '--python-version=3.13',
    '--only-binary=:all:',
    `--target=${join(layer, PYTHON_LIBRARIES)}`,
    ...WHEELS,
  );
  cpSync(join(__dirname, 'bin'), join(home, 'bin'), { recursive: true });
  cpSync(join(__dirname, 'conf'), conf, { recursive: true });
  appendFileSync(join(conf, 'jvm17-server.options'), readFileSync(join(conf, 'jvm17-clients.options')));
  for (const [link, target] of [
    ['conf', CASSANDRA_CONF],
    ['data', '/var/lib/cassandra'],
    ['logs', '/var/log/cassandra'],
  ]) {
    symlinkSync(target, join(home, link));
  }
  mkdirSync(join(conf, 'triggers'));
  await run('chmod', '-R', 'u=rwX,go=rX', layer);
  await run('chown', '-R', '999:999', conf);
  await run('chmod', '-R', 'a+rwX', conf);
}

/** Returns the layer with Java and Cassandra as a tar archive. */
async function cassandraLayer(base: string, version: string): Promise<string> {
  return join(
    await artifact({
      name: 'image-cassandra-layer',
      title: `Cassandra ${version} for images`,
      inputs: [{ path: __dirname }, base, version],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-')),
          below = join(work, 'below'),
          layer = join(work, 'layer');
        for (const each of [below, layer]) {
          mkdirSync(each);
        }
        await run(
          'tar',
          '--extract',
          '--numeric-owner',
          '--same-permissions',
          `--file=${base}`,
          `--directory=${below}`,
        );
        await addJava(layer, work);
        await addCassandra(layer, work, version);
        await dated(layer);
        await run(
          'unshare',
          '--mount',
          '--net',
          '--pid',
          '--fork',
          '--kill-child',
          'bash',
          join(__dirname, 'archive.sh'),
          below,
          layer,
        );
        chmodSync(join(layer, CASSANDRA_CONF), 0o1777);
        await packed(layer, join(folder, 'layer.tar'));
        rmSync(work, { recursive: true });
      },
    }),
    'layer.tar',
  );
}

const cassandraImage = (version: string): SuiteImage => ({
  build: async () => {
    const base = await debianLayer({ name: 'cassandra', packages: PACKAGES, script: join(__dirname, 'prepare.sh') });
    return cachedImage('cassandra', {
      name: imageName(version),
      layers: [base, await cassandraLayer(base, version)],
      env: {
        JAVA_HOME,
        CASSANDRA_HOME,
        CASSANDRA_CONF,
        CASSANDRA_VERSION: version,
        PATH: `${CASSANDRA_HOME}/bin:${JAVA_HOME}/bin:${DEBIAN_PATH}`,
      },
      cmd: ['cassandra', '-f'],
      volumes: ['/var/lib/cassandra'],
      ports: [7000, 7001, 7199, 9042, 9160].map((port) => `${port}/tcp`),
    });
  },
  sources: ['images/debian', 'images/cassandra'],
  said: `Cassandra ${version}`,
});

export const CASSANDRA = cassandraImage(VERSION),
  FORMER_CASSANDRA = cassandraImage(FORMER_VERSION);
