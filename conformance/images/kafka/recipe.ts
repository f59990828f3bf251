// The image docker.io/apache/kafka, with Kafka's jars from Maven and this project's scripts, at the paths of the
// official image.
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { basename, dirname, join } from 'path';
import { launcher, toolsOf } from './tools';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { alpinePrograms, replaceInBase } from '../alpine/recipe';
import { baseEnv, baseLayer } from '../base/recipe';
import { dated, writeImage } from '../image';

/** The versions whose tools were compared with the list in tools.ts. */
export const KAFKA_VERSIONS: readonly string[] = ['4.4.0', '4.3.1', '4.2.0'];

const SECONDS = 900;
/** The ID of the image's user `appuser` and of its group. */
const USER = 1000;

/** Returns the image as a tar archive. */
export async function kafkaImage(version: string): Promise<string> {
  if (!KAFKA_VERSIONS.includes(version)) {
    throw new Error(`no image of Kafka ${version}: compare its tools with tools.ts, and add it to KAFKA_VERSIONS`);
  }
  const [base, programs] = await Promise.all([baseLayer(), alpinePrograms()]);
  return join(
    await artifact({
      name: `image-kafka-${version}`,
      title: `the image of Kafka ${version}`,
      inputs: [
        ...['kafka', 'alpine/recipe.ts', 'image.ts'].map((source) => ({ path: join(__dirname, '..', source) })),
        ...[dirname(base), ...Object.values(programs)].map((folder) => basename(folder)),
        version,
      ],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-'));
        chmodSync(work, 0o755); // mkdtemp's would keep Kafka's own user out
        const below = join(work, 'below');
        mkdirSync(join(below, 'opt', 'kafka'), { recursive: true });
        await command(
          'tar',
          ['--extract', '--numeric-owner', '--same-permissions', `--file=${base}`, `--directory=${below}`],
          { seconds: SECONDS },
        );
        const layer = join(work, 'layer');
        await layOut(layer, below, version);
        replaceInBase(layer, programs);
        await dated(layer);
        await command(
          'unshare',
          ['--mount', '--net', '--pid', '--fork', '--kill-child', 'bash', join(__dirname, 'archive.sh'), below, layer],
          { seconds: SECONDS },
        );
        await writeImage(
          {
            name: `docker.io/apache/kafka:${version}`,
            layers: [base, layer],
            entrypoint: ['/__cacert_entrypoint.sh'],
            cmd: ['/etc/kafka/docker/run'],
            env: baseEnv,
            user: 'appuser',
            volumes: ['/etc/kafka/secrets', '/var/lib/kafka/data', '/mnt/shared/config'],
            ports: ['9092/tcp'],
          },
          join(folder, 'image.tar'),
        );
        rmSync(work, { recursive: true });
      },
    }),
    'image.tar',
  );
}

/** Writes the files of the layer on top of the root folder `below`, except the class archives. */
async function layOut(layer: string, below: string, version: string): Promise<void> {
  const kafka = join(layer, 'opt', 'kafka');
  const docker = join(layer, 'etc', 'kafka', 'docker');
  const theirs = ['opt/kafka', 'mnt/shared/config', 'usr/logs', 'home/appuser'];
  const shared = ['etc/kafka', 'var/lib/kafka'];
  for (const folder of [...theirs, ...shared, 'etc/kafka/secrets', 'var/lib/kafka/data']) {
    mkdirSync(join(layer, folder), { recursive: true });
  }

  await command(
    'mvn',
    [
      '--batch-mode',
      '--quiet',
      `--file=${join(__dirname, 'pom.xml')}`,
      `-Dkafka.version=${version}`,
      'dependency:copy-dependencies',
      `-DoutputDirectory=${join(kafka, 'libs')}`,
      '-DincludeScope=runtime',
    ],
    { seconds: SECONDS },
  );
  cpSync(join(__dirname, 'bin'), join(kafka, 'bin'), { recursive: true });
  for (const [name, tool] of Object.entries(toolsOf(version))) {
    writeFileSync(join(kafka, 'bin', `${name}.sh`), launcher(tool));
  }
  cpSync(join(__dirname, 'config'), join(kafka, 'config'), { recursive: true });
  // docker/ has its own server.properties
  for (const from of ['config', 'docker']) cpSync(join(__dirname, from), docker, { recursive: true });

  // Files of this layer replace those of the layers below.
  for (const [file, line] of [
    ['etc/passwd', `appuser:x:${USER}:${USER}:Linux User,,,:/home/appuser:/bin/bash`],
    ['etc/group', `appuser:x:${USER}:`],
  ]) {
    writeFileSync(join(layer, file), `${readFileSync(join(below, file), 'utf8')}${line}\n`);
  }
  // The official script adds certificates to those of Java if USE_SYSTEM_CA_CERTS is set.
  writeFileSync(join(layer, '__cacert_entrypoint.sh'), '#!/bin/sh\nexec "$@"\n');

  const at = (folders: readonly string[]) => folders.map((folder) => join(layer, folder));
  await command('chmod', ['-R', 'u=rwX,go=rX', layer], { seconds: SECONDS });
  await command('chmod', ['-R', '+x', join(kafka, 'bin'), join(docker, 'run'), join(layer, '__cacert_entrypoint.sh')], {
    seconds: SECONDS,
  });
  await command('chown', ['-R', '0:0', layer], { seconds: SECONDS });
  await command('chown', ['-R', `${USER}:${USER}`, ...at(theirs)], { seconds: SECONDS });
  await command('chown', ['-R', `${USER}:0`, ...at(shared)], { seconds: SECONDS });
  await command('chmod', ['-R', 'ug+w', ...at(shared)], { seconds: SECONDS });
}
