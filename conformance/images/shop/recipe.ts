// The images of examples/shop that need no JVM: Django with Celery, BullMQ, and Miniflux. They have the names that the
// example uses.
import { cpSync, readFileSync } from 'fs';
import { join } from 'path';
import { command } from '../../harness/artifacts/command';
import { DEBIAN_PATH, debianLayer } from '../debian/recipe';
import { pythonEnv, pythonLayer } from '../python/recipe';
import { cachedImage, SuiteImage, TopLayer } from '../suite-image';
import { wheelsLayer } from '../wheels-layer';

export const WEB_IMAGE = 'registry.example.com/shop:1.0',
  MAILER_IMAGE = 'registry.example.com/shop-mailer:1.0';

/** The packages of the web application, and the other clients that the suites try. */
export const REQUIREMENTS = readFileSync(join(__dirname, 'requirements.txt'), 'utf8').split('\n').filter(Boolean);

const USER = '1000:1000';
const SECONDS = 900;

const versionOf = (name: string) => REQUIREMENTS.find((line) => line.startsWith(`${name}==`))!.split('==')[1];
const readable = (root: string) => command('chmod', ['-R', 'u=rwX,go=rX', root], { seconds: 60 });

/** Returns a layer with a folder of this directory in /app. */
function program(name: string, install?: (app: string) => Promise<unknown>): TopLayer {
  return {
    inputs: [{ path: join(__dirname, name) }],
    fill: async (root) => {
      cpSync(join(__dirname, name), join(root, 'app'), { recursive: true });
      await install?.(join(root, 'app'));
      await readable(root);
    },
  };
}

/** Node.js and Miniflux share their layer, which saves a download of Debian's base. */
const sharedLayer = () => debianLayer({ name: 'shop', packages: ['nodejs', 'miniflux', 'dbconfig-no-thanks'] });

export const WEB: SuiteImage = {
  build: async () => {
    const base = await pythonLayer('shop-web', ['libstdc++6']); // for greenlet, which SQLAlchemy loads
    return cachedImage(
      'shop-web',
      {
        name: WEB_IMAGE,
        layers: [base, await wheelsLayer('shop', base, REQUIREMENTS)],
        cmd: [
          'python3',
          '-m',
          'gunicorn',
          '--bind=:8000',
          '--no-control-socket',
          'django.core.wsgi:get_wsgi_application()',
        ],
        // cdk8s-plus makes the root file system read-only, and Celery and gunicorn write temporary files.
        env: { ...pythonEnv, PYTHONPATH: '/app', DJANGO_SETTINGS_MODULE: 'settings', TMPDIR: '/dev/shm' },
        user: USER,
      },
      program('web'),
    );
  },
  sources: [
    'images/python',
    'images/wheels-layer.ts',
    ...['recipe.ts', 'wheels.ts', 'requirements.txt', 'web'].map((file) => `images/shop/${file}`),
  ],
  said: `Django ${versionOf('django')}, Celery ${versionOf('celery')}`,
};

export const MAILER: SuiteImage = {
  build: async () =>
    cachedImage(
      'shop-mailer',
      {
        name: MAILER_IMAGE,
        layers: [await sharedLayer()],
        cmd: ['node', '/app/mailer.cjs'],
        env: { PATH: DEBIAN_PATH },
        user: USER,
      },
      program('mailer', (cwd) =>
        command('npm', ['ci', '--omit=optional', '--ignore-scripts', '--no-audit', '--no-fund'], {
          cwd,
          seconds: SECONDS,
        }),
      ),
    ),
  sources: ['images/debian', 'images/shop/recipe.ts', 'images/shop/mailer'],
  said: `BullMQ ${JSON.parse(readFileSync(join(__dirname, 'mailer/package.json'), 'utf8')).dependencies.bullmq}`,
};

/** Debian's build of the program, at the path and with the user of the official image. */
export const MINIFLUX: SuiteImage = {
  build: async () =>
    cachedImage('miniflux', {
      name: 'docker.io/miniflux/miniflux:2.2.6',
      layers: [await sharedLayer()],
      cmd: ['/usr/bin/miniflux'],
      env: { LISTEN_ADDR: '0.0.0.0:8080' },
      user: '65534',
    }),
  sources: ['images/debian', 'images/shop/recipe.ts'],
  said: 'Miniflux 2.2.6',
};
