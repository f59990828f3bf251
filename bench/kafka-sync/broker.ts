// One Kafka broker as a process on loopback, with mutual TLS and ACLs, and the files of Kafka's image beside it.
import { execFileSync, spawn } from 'child_process';
import { once } from 'events';
import { copyFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { createInterface } from 'readline';
import { copyJars } from '../../build/kafka-jars';
import { freePort } from '../../conformance/harness/local-servers';
import { launcher, toolsOf } from '../../conformance/images/kafka/tools';

export const VERSION = '4.3.1';

export interface Broker {
  readonly address: string;
  stop(): Promise<void>;
}

/** Writes `kafka/` like /opt/kafka of the image, and a super user's certificate. Tools add a line to `jvms`. */
export async function install(folder: string): Promise<void> {
  const home = join(folder, 'kafka');
  copyJars('kafka', VERSION, join(home, 'libs'));
  for (const part of ['bin', 'config']) {
    cpSync(join(__dirname, '../../conformance/images/kafka', part), join(home, part), { recursive: true });
  }
  for (const [name, tool] of Object.entries(toolsOf(VERSION))) {
    writeFileSync(join(home, `bin/${name}.sh`), launcher(tool).replace('exec', `echo >> '${folder}/jvms'\nexec`));
  }
  execFileSync('chmod', ['-R', '+x', join(home, 'bin')]);

  const tls = join(folder, 'tls/admin');
  mkdirSync(tls, { recursive: true });
  const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=admin -addext subjectAltName=IP:127.0.0.1';
  execFileSync('openssl', `${request} -keyout tls.key -out tls.crt`.split(' '), { cwd: tls, stdio: 'pipe' });
  copyFileSync(join(tls, 'tls.crt'), join(tls, 'ca.crt'));
  writeFileSync(join(tls, 'store.pem'), ['tls.key', 'tls.crt'].map((file) => readFileSync(join(tls, file))).join(''));

  // As in the image, the class archive comes from a server without TLS.
  const archiving = await start(folder, 'archive', 'PLAINTEXT', `-XX:ArchiveClassesAtExit=${home}/kafka.jsa`);
  await archiving.stop();
}

/** The settings for TLS, for the broker and for clients. */
export function tlsSettings(folder: string): string[] {
  return [
    'ssl.keystore.type=PEM',
    `ssl.keystore.location=${folder}/tls/admin/store.pem`,
    'ssl.truststore.type=PEM',
    `ssl.truststore.location=${folder}/tls/admin/ca.crt`,
  ];
}

/** Starts an empty broker with the files of `install()`. */
export async function start(folder: string, name: string, protocol = 'SSL', javaOption = ''): Promise<Broker> {
  const address = await freeAddress();
  const controller = await freeAddress();
  const config = join(folder, `${name}.properties`);
  const settings = [
    'process.roles=broker,controller',
    'node.id=0',
    `log.dirs=${folder}/${name}`,
    `listeners=INTERNAL://${address},CONTROLLER://${controller}`,
    `listener.security.protocol.map=INTERNAL:${protocol},CONTROLLER:${protocol}`,
    'inter.broker.listener.name=INTERNAL',
    'controller.listener.names=CONTROLLER',
    `controller.quorum.bootstrap.servers=${controller}`,
    'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users=User:CN=admin;User:ANONYMOUS',
    'ssl.client.auth=required',
    ...tlsSettings(folder),
  ];
  writeFileSync(config, settings.join('\n'));
  const env = {
    ...process.env,
    KAFKA_JMX_OPTS: ' ',
    KAFKA_JVM_PERFORMANCE_OPTS: '-XX:+UseSerialGC -XX:TieredStopAtLevel=1',
  };
  const format = ['format', '--standalone', '--cluster-id', '5L6g3nShT-eMCtK--X86sw', '--config', config];
  execFileSync(join(folder, 'kafka/bin/kafka-storage.sh'), format, { env });
  const server = spawn(join(folder, 'kafka/bin/kafka-server-start.sh'), [config], {
    env: { ...env, KAFKA_OPTS: javaOption },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(server, 'exit');
  await new Promise<void>((resolve, reject) => {
    server.on('exit', (code) => reject(new Error(`the broker has ended with ${code}`)));
    createInterface(server.stdout).on('line', (line) => {
      if (line.includes('Kafka Server started')) resolve();
    });
  });
  const stop = async () => {
    server.kill();
    await ended;
  };
  return { address, stop };
}

async function freeAddress(): Promise<string> {
  return `127.0.0.1:${await freePort()}`;
}
