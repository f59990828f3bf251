// The official Debian images of Valkey, Redis and HAProxy.
import { cpSync, mkdirSync } from 'fs';
import { dirname, join } from 'path';
import { condaInstall } from '../../harness/artifacts/conda';
import { DEBIAN_PATH, debianLayer } from '../debian/recipe';
import { cachedImage, SuiteImage } from '../suite-image';
import { ValkeyVersion } from 'cdk8s-data';

/** Debian trixie has Valkey 8.1.1 and HAProxy 3.0.11 with security fixes. The images have the library's tags, which name later patch versions. */
export const VALKEY_IMAGE = `docker.io/valkey/valkey:${ValkeyVersion.V8.version}`,
  HAPROXY_IMAGE = 'docker.io/library/haproxy:3.0.26';

const REDIS_VERSION = '7.2.11';
export const REDIS_IMAGE = `docker.io/library/redis:${REDIS_VERSION}`;

const sources = ['images/debian', 'images/valkey'],
  env = { PATH: DEBIAN_PATH },
  script = join(__dirname, 'prepare.sh');

export const VALKEY: SuiteImage = {
  build: async () =>
    cachedImage('valkey', {
      name: VALKEY_IMAGE,
      layers: [await debianLayer({ name: 'valkey', packages: ['valkey-server'], script })],
      env,
      cmd: ['valkey-server'],
      ports: ['6379/tcp'],
    }),
  sources,
  said: 'Valkey 8.1.1',
};

/** The official image gets openssl with ca-certificates. */
export const HAPROXY: SuiteImage = {
  build: async () =>
    cachedImage('haproxy', {
      name: HAPROXY_IMAGE,
      layers: [await debianLayer({ name: 'haproxy', packages: ['haproxy', 'openssl'] })],
      env,
      user: '99',
    }),
  sources,
  said: 'HAProxy 3.0.11',
};

/** No release of Debian has Redis 7.2. The programs of conda-forge run with Debian's OpenSSL. */
async function addRedis(root: string): Promise<void> {
  const prefix = join(dirname(root), 'conda'),
    programs = join(root, 'usr/local/bin');
  await condaInstall(prefix, `redis-server=${REDIS_VERSION}`);
  mkdirSync(programs, { recursive: true });
  for (const name of ['redis-server', 'redis-cli']) {
    cpSync(join(prefix, 'bin', name), join(programs, name), { dereference: true });
  }
}

export const REDIS: SuiteImage = {
  build: async () =>
    cachedImage(
      'redis',
      {
        name: REDIS_IMAGE,
        layers: [await debianLayer({ name: 'redis', packages: ['libssl3t64'], script })],
        env,
        cmd: ['redis-server'],
        ports: ['6379/tcp'],
      },
      { inputs: [{ path: __dirname }], fill: addRedis },
    ),
  sources,
  said: `Redis ${REDIS_VERSION}`,
};
