// Kafka's image with the jars of MirrorMaker, which the official image has in the same folder.
import { join } from 'path';
import { command } from '../../harness/artifacts/command';
import { extendedImage } from '../extended';
import { kafkaImage } from '../kafka/recipe';
import { SuiteImage } from '../suite-image';

const VERSION = '4.3.1';
export const MIRROR_MAKER_IMAGE = `registry.example.com/mirror-maker:${VERSION}`;

async function addJars(root: string): Promise<void> {
  for (const name of ['connect-mirror', 'connect-mirror-client']) {
    await command(
      'mvn',
      [
        '--batch-mode',
        '--quiet',
        'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy',
        `-Dartifact=org.apache.kafka:${name}:${VERSION}`,
        `-DoutputDirectory=${join(root, 'opt/kafka/libs')}`,
      ],
      { seconds: 600 },
    );
  }
}

export const MIRROR_MAKER: SuiteImage = {
  build: () =>
    extendedImage(
      'mirror-maker',
      { build: () => kafkaImage(VERSION), sources: [] },
      { name: MIRROR_MAKER_IMAGE, inputs: [{ path: __filename }], fill: addJars },
    ),
  sources: ['images/mirror-maker'],
};
