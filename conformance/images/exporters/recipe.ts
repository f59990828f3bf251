// The images of redis_exporter and postgres_exporter. As in the official images, each is one static program.
import { cpSync, mkdirSync } from 'fs';
import { basename, dirname, join } from 'path';
import { goProgram, pinned } from '../../harness/artifacts/go';
import { cachedImage, SuiteImage } from '../suite-image';

interface Exporter {
  /** The folder with go.mod. */
  readonly name: string;
  readonly module: string;
  /** The main package, below the module. */
  readonly main: string;
  readonly repository: string;
  /** The path of the program in the official image. */
  readonly path: string;
  readonly user: string;
}

function exporterImage({ name, module, main, repository, path, user }: Exporter): SuiteImage {
  const folder = join(__dirname, name),
    version = pinned(folder, module),
    program = basename(path);
  const build = async () => {
    const built = join(await goProgram({ name, folder, program, module, package: module + main }), program);
    return cachedImage(
      name,
      { name: `${repository}:v${version}`, layers: [], entrypoint: [path], user },
      {
        inputs: [built],
        fill: (root) => {
          mkdirSync(join(root, dirname(path)), { recursive: true });
          cpSync(built, join(root, path));
        },
      },
    );
  };
  return { build, sources: ['images/exporters'], said: `${program} ${version}` };
}

export const REDIS_EXPORTER = exporterImage({
  name: 'redis-exporter',
  module: 'github.com/oliver006/redis_exporter',
  main: '',
  repository: 'docker.io/oliver006/redis_exporter',
  path: '/redis_exporter',
  user: '59000:59000',
});

export const POSTGRES_EXPORTER = exporterImage({
  name: 'postgres-exporter',
  module: 'github.com/prometheus-community/postgres_exporter',
  main: '/cmd/postgres_exporter',
  repository: 'quay.io/prometheuscommunity/postgres-exporter',
  path: '/bin/postgres_exporter',
  user: '65534',
});
