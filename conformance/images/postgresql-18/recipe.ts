// The official image of PostgreSQL 18, and that of pgvector. Debian trixie lacks this version, so its programs are
// those of conda-forge.
import { mkdtempSync, rmSync } from 'fs';
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { condaInstall } from '../../harness/artifacts/conda';
import { DEBIAN_PATH } from '../debian/recipe';
import { Image, packed } from '../image';
import { POSTGRESQL_SOURCES, postgresqlLayer } from '../postgresql/recipe';
import { cachedImage, SuiteImage } from '../suite-image';
import { PostgresVersion } from 'cdk8s-data';

/** The versions in conda-forge. The images have the tags that the library names, which are later ones. */
const SERVER_VERSION = '18.6';
const PGVECTOR_VERSION = '0.8.1';
const PREFIX = '/usr/lib/postgresql/18';

export const POSTGRESQL_18_BIN = `${PREFIX}/bin`;
export const POSTGRESQL_18_SOURCES = [...POSTGRESQL_SOURCES, 'images/postgresql-18'];
export const PGVECTOR_IMAGE = 'docker.io/pgvector/pgvector:0.8.7-pg18-trixie';

/** Returns the layers as tar archives: Debian, PostgreSQL 18, and pgvector. */
export async function postgresql18Layers(): Promise<{ debian: string; server: string; pgvector: string }> {
  const script = join(__dirname, 'lay-out.sh');
  const packages = [`postgresql=${SERVER_VERSION}`, `pgvector=${PGVECTOR_VERSION}`];
  const layers = await artifact({
    name: 'image-postgresql-18-layers',
    title: 'the layers of PostgreSQL 18',
    inputs: [{ path: script }, ...packages],
    make: async (folder) => {
      const work = mkdtempSync(join(folder, 'work-'));
      const [conda, server, pgvector] = ['conda', 'server', 'pgvector'].map((name) => join(work, name));
      await condaInstall(conda, `--relocate-prefix=${PREFIX}`, ...packages);
      await command('bash', [script, conda, server, pgvector], { seconds: 300 });
      await packed(server, join(folder, 'server.tar'));
      await packed(pgvector, join(folder, 'pgvector.tar'));
      rmSync(work, { recursive: true });
    },
  });
  return {
    debian: await postgresqlLayer(),
    server: join(layers, 'server.tar'),
    pgvector: join(layers, 'pgvector.tar'),
  };
}

/**
 * PGDATA and the volume are those of the official image. PGHOST stands for the socket folder that its programs are
 * compiled with.
 */
function official(name: string, layers: string[]): Image {
  return {
    name,
    layers,
    env: {
      PATH: `${DEBIAN_PATH}:${POSTGRESQL_18_BIN}`,
      LANG: 'en_US.utf8',
      PG_MAJOR: '18',
      PGDATA: '/var/lib/postgresql/18/docker',
      PGHOST: '/var/run/postgresql',
    },
    cmd: ['postgres'],
    volumes: ['/var/lib/postgresql'],
    ports: ['5432/tcp'],
  };
}

export const POSTGRESQL_18: SuiteImage = {
  build: async () => {
    const { debian, server } = await postgresql18Layers();
    const name = `docker.io/library/postgres:${PostgresVersion.V18.version}`;
    return cachedImage('postgresql-18', official(name, [debian, server]));
  },
  sources: POSTGRESQL_18_SOURCES,
  said: `PostgreSQL ${SERVER_VERSION}`,
};

export const PGVECTOR: SuiteImage = {
  build: async () => {
    const { debian, server, pgvector } = await postgresql18Layers();
    return cachedImage('pgvector', official(PGVECTOR_IMAGE, [debian, server, pgvector]));
  },
  sources: POSTGRESQL_18_SOURCES,
  said: `pgvector ${PGVECTOR_VERSION}`,
};
