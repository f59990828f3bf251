// The official image of bash: Alpine with busybox, whose wget verifies certificates.
import { dirname, join } from 'path';
import { command } from '../../harness/artifacts/command';
import { DEBIAN_PATH, debianLayer } from '../debian/recipe';
import { cachedImage, SuiteImage } from '../suite-image';

export const BASH_IMAGE = 'docker.io/library/bash:5.2.37';

const WGET = ['kafka/wget.sh', 'kafka/ssl_client.c'], APPLETS = join(__dirname, 'applets.sh');

async function addWget(root: string): Promise<void> {
  const packages = join(dirname(root), 'packages');
  await command('bash', [join(__dirname, '..', 'base', 'download.sh'), packages, 'libssl-dev', 'src:busybox'], { seconds: 900 });
  await command('bash', [join(__dirname, '..', WGET[0]), packages, root], { seconds: 900 });
}

export const BASH: SuiteImage = {
  build: async () => cachedImage('bash', {
    name: BASH_IMAGE,
    layers: [await debianLayer({ name: 'bash', packages: ['busybox', 'libssl3t64'], script: APPLETS })],
    env: { PATH: DEBIAN_PATH },
    cmd: ['bash'],
  }, { inputs: WGET.map((file) => ({ path: join(__dirname, '..', file) })), fill: addWget }),
  sources: ['images/debian', 'images/bash', ...WGET.map((file) => `images/${file}`)],
};
