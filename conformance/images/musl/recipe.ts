// An image that resolves its arguments with musl, the C library of Alpine.
import { mkdtempSync } from 'fs';
import { arch } from 'os';
import { join } from 'path';
import { command } from '../../harness/artifacts/command';
import { cachedImage, SuiteImage } from '../suite-image';

export const MUSL_LOOKUP_IMAGE = 'example.com/musl-lookup:1';

export const MUSL_LOOKUP: SuiteImage = {
  build: () =>
    cachedImage(
      'musl-lookup',
      { name: MUSL_LOOKUP_IMAGE, layers: [], entrypoint: ['/lookup'], user: '65535:65535' },
      {
        inputs: [{ path: __dirname }, arch()],
        fill: async (root) => {
          await command(
            'bash',
            [join(__dirname, 'compile.sh'), mkdtempSync(`${root}-packages-`), join(root, 'lookup')],
            { seconds: 600 },
          );
        },
      },
    ),
  sources: ['images/musl'],
  said: 'musl',
};
