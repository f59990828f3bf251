// The images of examples/own-engine: etcd, and Debian with curl.
import { cpSync } from 'fs';
import { join } from 'path';
import { etcd, ETCD_VERSION } from '../../harness/artifacts';
import { DEBIAN_PATH, debianLayer } from '../debian/recipe';
import { cachedImage, SuiteImage } from '../suite-image';

/** Like the official image, it has no shell. It lacks etcdctl and etcdutl. */
export const ETCD: SuiteImage = {
  build: async () => {
    const { program } = await etcd();
    return cachedImage(
      'etcd',
      {
        name: `gcr.io/etcd-development/etcd:v${ETCD_VERSION}`,
        layers: [],
        env: { PATH: '/usr/local/bin' },
        cmd: ['etcd'],
      },
      { inputs: [program], fill: (root) => cpSync(program, join(root, 'usr/local/bin/etcd')) },
    );
  },
  sources: ['images/etcd'],
  said: `etcd ${ETCD_VERSION}`,
};

export const CURL: SuiteImage = {
  build: async () =>
    cachedImage('curl', {
      name: 'docker.io/library/buildpack-deps:trixie-curl',
      layers: [await debianLayer({ name: 'curl', packages: ['curl'] })],
      env: { PATH: DEBIAN_PATH },
    }),
  sources: ['images/debian', 'images/etcd'],
};
