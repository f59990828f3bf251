// The official image of bash: Alpine with BusyBox, and a wget that verifies certificates.
import { chmodSync } from 'fs';
import { join } from 'path';
import { alpinePrograms, writeBashRoot } from '../alpine/recipe';
import { cachedImage, SuiteImage } from '../suite-image';

const BASH_IMAGE = 'docker.io/library/bash:5.2.37';

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const SOURCES = ['alpine', 'bash', 'base/applets.txt'];

export const BASH: SuiteImage = {
  build: async () => {
    const programs = await alpinePrograms();
    return cachedImage(
      'bash',
      { name: BASH_IMAGE, layers: [], env: { PATH }, cmd: ['bash'] },
      {
        inputs: [...Object.values(programs), ...SOURCES.map((source) => ({ path: join(__dirname, '..', source) }))],
        fill: (root) => {
          writeBashRoot(root, programs);
          chmodSync(join(root, 'tmp'), 0o1777);
        },
      },
    );
  },
  sources: SOURCES.map((source) => `images/${source}`),
};
