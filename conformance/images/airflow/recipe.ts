// Two versions of Apache Airflow from PyPI, with the name, the user and the home folder of the official image.
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { pythonEnv, pythonLayer } from '../python/recipe';
import { cachedImage, SuiteImage } from '../suite-image';
import { wheelsLayer } from '../wheels-layer';

export const AIRFLOW_VERSIONS = ['3.3.2', '3.4.1'];

const readRequirements = (name: string) =>
  readFileSync(join(__dirname, `${name}.txt`), 'utf8')
    .split('\n')
    .filter(Boolean);

/** The versions share the layer with the packages of requirements.txt. */
async function build(version: string): Promise<string> {
  const base = await pythonLayer('shop-web', ['libstdc++6']);
  const layers = [
    base,
    await wheelsLayer('airflow', base, readRequirements('requirements')),
    await wheelsLayer(`airflow-${version}`, base, readRequirements(version)),
  ];
  const env = { ...pythonEnv, AIRFLOW_HOME: '/opt/airflow' };
  return cachedImage(
    `airflow-${version}`,
    {
      name: `docker.io/apache/airflow:${version}`,
      layers,
      entrypoint: ['python3', '-m', 'airflow'],
      env,
      user: '50000',
    },
    {
      inputs: [],
      fill: (root) => {
        mkdirSync(join(root, 'etc'));
        writeFileSync(join(root, 'etc', 'passwd'), 'airflow:x:50000:0::/home/airflow:/bin/bash\n');
      },
    },
  );
}

export const AIRFLOW: SuiteImage[] = AIRFLOW_VERSIONS.map((version) => ({
  build: () => build(version),
  sources: ['images/airflow', 'images/python', 'images/wheels-layer.ts', 'images/shop/wheels.ts'],
  said: `Airflow ${version}`,
}));
