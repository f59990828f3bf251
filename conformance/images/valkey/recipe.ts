// The official Debian images of Valkey, Redis and HAProxy.
import { cpSync, mkdirSync } from 'fs';
import { dirname, join } from 'path';
import { condaInstall } from '../../harness/artifacts/conda';
import { DEBIAN_PATH, debianLayer } from '../debian/recipe';
import { cachedImage, SuiteImage } from '../suite-image';
import { ValkeyVersion } from 'cdk8s-data';

/**
 * Debian trixie has Valkey 8.1.1 and HAProxy 3.0.11 with security fixes. The images have the library's tags, which name
 * later patch versions.
 */
export const VALKEY_IMAGE = `docker.io/valkey/valkey:${ValkeyVersion.V8.version}`,
  HAPROXY_IMAGE = 'docker.io/library/haproxy:3.0.26';

const REDIS_VERSION = '7.2.11';
export const REDIS_IMAGE = redisImage(REDIS_VERSION);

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

/** A server that Debian trixie lacks. The programs of conda-forge run with Debian's OpenSSL. */
function fromConda(system: 'Valkey' | 'Redis', version: string, image: string): SuiteImage {
  const name = system.toLowerCase();
  const fill = async (root: string) => {
    const prefix = join(dirname(root), 'conda');
    const programs = join(root, 'usr/local/bin');
    await condaInstall(prefix, `${name}-server=${version}`);
    mkdirSync(programs, { recursive: true });
    for (const program of [`${name}-server`, `${name}-cli`]) {
      cpSync(join(prefix, 'bin', program), join(programs, program), { dereference: true });
    }
  };
  const build = async () => {
    const layers = [await debianLayer({ name: 'redis', packages: ['libssl3t64'], script })];
    return cachedImage(
      `${name}-${version}`,
      { name: image, layers, env, cmd: [`${name}-server`], ports: ['6379/tcp'] },
      { inputs: [{ path: __dirname }], fill },
    );
  };
  return { build, sources, said: `${system} ${version}` };
}

export const VALKEY_9 = fromConda('Valkey', '9.1.0', `docker.io/valkey/valkey:${ValkeyVersion.V9.version}`);

export function redisImage(version: string): string {
  return `docker.io/library/redis:${version}`;
}

export function redis(version: string): SuiteImage {
  return fromConda('Redis', version, redisImage(version));
}

export const REDIS = redis(REDIS_VERSION);
