// The images of examples/own-engine: etcd from the program that contains Kubernetes, and Debian with curl.
import { cpSync } from 'fs';
import { join } from 'path';
import { kube } from '../../harness/artifacts';
import { pinned } from '../../harness/artifacts/go';
import { DEBIAN_PATH, debianLayer } from '../debian/recipe';
import { cachedImage, SuiteImage } from '../suite-image';

const VERSION = pinned('kube', 'go.etcd.io/etcd/server/v3');

/** Like the official image, it has no shell. It lacks etcdctl and etcdutl. */
export const ETCD: SuiteImage = {
  build: async () => {
    const program = join((await kube()).bin, 'kube');
    return cachedImage(
      'etcd',
      { name: `gcr.io/etcd-development/etcd:v${VERSION}`, layers: [], env: { PATH: '/usr/local/bin' }, cmd: ['etcd'] },
      { inputs: [program], fill: (root) => cpSync(program, join(root, 'usr/local/bin/etcd')) },
    );
  },
  sources: ['images/etcd'],
  said: `etcd ${VERSION}`,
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
