// Plugins from Maven, and a server from which the workers download them, because the cluster has no access to the
// internet.
import { createReadStream, statSync } from 'fs';
import { createServer, Server } from 'http';
import { basename, join } from 'path';
import { artifact } from '../../../harness/artifacts/cache';
import { command } from '../../../harness/artifacts/command';
import { HOST } from '../../../harness/cluster/network';

const PORT = 8480;

export interface ServedPlugin {
  readonly url: string;
  readonly sha256: string;
  /** Returns the file, and downloads it if the cache lacks it. */
  download(): Promise<string>;
}

/** `coordinates`: group, name and version, and optionally the type and the classifier. */
function fromMaven(name: string, coordinates: string, sha256: string): ServedPlugin {
  const [, id, version, type = 'jar', classifier] = coordinates.split(':');
  const file = `${[id, version, classifier].filter(Boolean).join('-')}.${type}`;
  const make = async (folder: string) => {
    await command(
      'mvn',
      [
        '--batch-mode',
        '--quiet',
        'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy',
        `-Dartifact=${coordinates}`,
        `-DoutputDirectory=${folder}`,
      ],
      { cwd: folder, seconds: 600 },
    );
  };
  return {
    url: `http://${HOST}:${PORT}/${file}`,
    sha256,
    download: async () => join(await artifact({ name, title: file, inputs: [version], make }), file),
  };
}

export const DEBEZIUM = fromMaven(
  'debezium',
  'io.debezium:debezium-connector-postgres:3.7.1.Final:tar.gz:plugin',
  '0b2ec2bb5b84dacf4501773aca754bba05c299ca2ae278985f1af260460af955',
);
/** Debezium's sink for databases. */
export const JDBC = fromMaven(
  'debezium-jdbc',
  'io.debezium:debezium-connector-jdbc:3.6.0.Final:tar.gz:plugin',
  'c23af8d416f0f801ffb0271b1a8fd9b5360ff8d66b0dd650e066bb56ecfddc05',
);
/** Kafka's connectors for files. */
export const FILES = fromMaven(
  'connect-file',
  'org.apache.kafka:connect-file:4.3.1',
  'e330c491309d8f839f2abd7260c72a3687d6d82ecf2ba0f7699a46d41a46dcac',
);

/** Serves the plugins on the bridge of the cluster. */
export async function serve(...plugins: ServedPlugin[]): Promise<Server> {
  const files = await Promise.all(plugins.map((plugin) => plugin.download()));
  return createServer(({ url }, response) => {
    const file = files.find((each) => url === `/${basename(each)}`);
    if (file === undefined) {
      return response.writeHead(404).end();
    }
    return createReadStream(file).pipe(response.writeHead(200, { 'Content-Length': statSync(file).size }));
  }).listen(PORT, HOST);
}
