// The Java agent of the JMX exporter: its jar from Maven, and an image from which Kafka's pods copy it. Versions after
// 1.0.1 are not in a Maven repository, only on the project's release page.
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'fs';
import { basename, dirname, join } from 'path';
import { baseEnv, baseLayer } from '../../images/base/recipe';
import { dated, writeImage } from '../../images/image';
import { artifact } from '../artifacts/cache';
import { command } from '../artifacts/command';

export const EXPORTER_VERSION = '1.0.1';
/** The name of the image in the manifests. */
export const EXPORTER_IMAGE = `registry.example.com/jmx-exporter-agent:${EXPORTER_VERSION}`;

const JAR = 'jmx_prometheus_javaagent';
const PLUGIN = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1';
const SECONDS = 600;

/** Returns the path of the jar. */
export async function exporterJar(): Promise<string> {
  const folder = await artifact({
    name: 'jmx-exporter',
    title: `the JMX exporter ${EXPORTER_VERSION}`,
    inputs: [EXPORTER_VERSION, PLUGIN],
    make: async (to) => {
      await command(
        'mvn',
        [
          '--batch-mode',
          '--quiet',
          `${PLUGIN}:copy`,
          `-Dartifact=io.prometheus.jmx:${JAR}:${EXPORTER_VERSION}`,
          `-DoutputDirectory=${to}`,
          '-Dmdep.stripVersion=true',
        ],
        { seconds: SECONDS },
      );
    },
  });
  return join(folder, `${JAR}.jar`);
}

/**
 * Returns the image as a tar archive. It has the jar in its root folder, and the base layer of Kafka's image, which
 * contains `cp`.
 */
export async function exporterImage(): Promise<string> {
  const base = await baseLayer();
  const jar = await exporterJar();
  return join(
    await artifact({
      name: 'image-jmx-exporter',
      title: `the image of the JMX exporter ${EXPORTER_VERSION}`,
      inputs: [
        { path: __filename },
        { path: join(__dirname, '../../images/image.ts') },
        basename(dirname(base)),
        { path: jar },
      ],
      make: async (folder) => {
        const root = mkdtempSync(join(folder, 'root-'));
        mkdirSync(join(root, 'layer'));
        cpSync(jar, join(root, 'layer', `${JAR}.jar`));
        await command('chmod', ['-R', 'u=rwX,go=rX', join(root, 'layer')], { seconds: SECONDS });
        await dated(join(root, 'layer'));
        await writeImage(
          { name: EXPORTER_IMAGE, layers: [base, join(root, 'layer')], env: baseEnv },
          join(folder, 'image.tar'),
        );
        rmSync(root, { recursive: true });
      },
    }),
    'image.tar',
  );
}
