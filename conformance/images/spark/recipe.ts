// Images of Spark applications: the user, paths and entry point of docker.io/apache/spark, with connectors and Python
// programs.
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync } from 'fs';
import { join } from 'path';
import { SPARK_VERSION, sparkDistribution } from './distribution';
import { tools } from '../../harness/artifacts';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { DEBIAN_PATH, debianLayer } from '../debian/recipe';
import { dated, packed } from '../image';
import { cachedImage, SuiteImage } from '../suite-image';

const PACKAGES = ['openjdk-21-jre-headless', 'procps', 'python3', 'tini', 'wget'];
const SECONDS = 1800;
/** The ID of the image's user `spark` and of its group. */
const USER = 185;
const HOME = '/opt/spark',
  JAVA_HOME = '/opt/java/openjdk';
const PROGRAMS = 'systems/spark/applications';

export const SPARK_IMAGE = 'registry.example.com/spark-applications:1';

/** The image has the programs of the experiments in /app. */
export const SPARK: SuiteImage = {
  build: async () => {
    const base = await debianLayer({ name: 'spark', packages: PACKAGES, script: join(__dirname, 'prepare.sh') });
    const programs = join(__dirname, '../..', PROGRAMS);
    return cachedImage(
      'spark',
      {
        name: SPARK_IMAGE,
        layers: [base, await sparkLayer(base)],
        entrypoint: ['/opt/entrypoint.sh'],
        // The last variable keeps the AWS SDK from asking the machine's metadata service for credentials.
        env: {
          JAVA_HOME,
          SPARK_HOME: HOME,
          PATH: `${JAVA_HOME}/bin:${DEBIAN_PATH}`,
          LC_ALL: 'C.UTF-8',
          AWS_EC2_METADATA_DISABLED: 'true',
        },
        user: 'spark',
      },
      { inputs: [{ path: programs }], fill: (root) => cpSync(programs, join(root, 'app'), { recursive: true }) },
    );
  },
  sources: ['images/debian', 'images/spark', PROGRAMS],
  said: `Spark ${SPARK_VERSION}`,
};

/** Returns the layer with Spark as a tar archive. It belongs on top of the layer `base`. */
async function sparkLayer(base: string): Promise<string> {
  const distribution = await sparkDistribution();
  return join(
    await artifact({
      name: 'image-layer-spark',
      title: `the layer of Spark ${SPARK_VERSION}`,
      inputs: [{ path: __dirname }, { path: join(__dirname, '..', 'image.ts') }, base, distribution],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-')),
          below = join(work, 'below'),
          layer = join(work, 'layer');
        const { env } = await tools(); // for `ip`
        const run = (program: string, ...args: string[]) => command(program, args, { env, seconds: SECONDS });
        chmodSync(work, 0o755); // Spark's user runs programs in it
        mkdirSync(below);
        await run(
          'tar',
          '--extract',
          '--numeric-owner',
          '--same-permissions',
          `--file=${base}`,
          `--directory=${below}`,
        );
        cpSync(join(__dirname, 'root'), layer, { recursive: true });
        await run('cp', '--recursive', distribution, join(layer, HOME));
        mkdirSync(join(layer, HOME, 'work-dir'));
        await run('chmod', '-R', 'u=rwX,go=rX', layer);
        await run('chown', '-R', `${USER}:${USER}`, join(layer, HOME));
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
        await packed(layer, join(folder, 'layer.tar'));
        rmSync(work, { recursive: true });
      },
    }),
    'layer.tar',
  );
}
