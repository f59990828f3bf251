// Runs cassandra-stress in the test's process namespace, which reaches pods and Services.
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';
import { KEYSPACE, LOAD_TABLE } from '../../systems/cassandra/declaration';

/** The newest distribution on Maven Central. The jars of later versions lack the tool. */
const DISTRIBUTION = 'org.apache.cassandra:apache-cassandra:4.0-alpha2:tar.gz:bin';
const COPY = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy';
const LIMIT_SECONDS = 300;
const STORE_PASSWORD = 'only-for-tests';
/** The tool's driver hangs with TLS 1.3, and its default ciphers need a key of RSA. */
const TLS_OPTIONS =
  'ssl-protocol=TLSv1.2 ssl-ciphers=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256';

/** Returns the folder of the distribution. */
export function installStress(): Promise<string> {
  return artifact({
    name: 'cassandra-stress',
    inputs: [DISTRIBUTION],
    make: async (folder) => {
      const options = { seconds: 900, cwd: folder };
      const copy = [COPY, `-Dartifact=${DISTRIBUTION}`, '-DoutputDirectory=.', '-Dmdep.stripVersion'];
      await command('mvn', ['--batch-mode', '--quiet', ...copy], options);
      await command('tar', ['--extract', '--strip-components=1', '--file=apache-cassandra-bin.tar.gz'], options);
      rmSync(join(folder, 'apache-cassandra-bin.tar.gz'));
    },
  });
}

export interface StressRun {
  readonly address: string;
  /** The CA, for TLS. */
  readonly ca?: string;
  /** Without a login, the tool creates the keyspace and the table. */
  readonly login?: { readonly user: string; readonly password: string };
  /** Such as `n=1000` or `duration=20s`. */
  readonly amount: string;
  readonly bytes: number;
  readonly threads: number;
  readonly perSecond?: number;
}

function profileOf({ login, bytes }: StressRun): object {
  const definitions = {
    keyspace_definition: `CREATE KEYSPACE ${KEYSPACE} WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}`,
    table_definition: LOAD_TABLE,
  };
  return {
    keyspace: KEYSPACE,
    table: 'filled',
    ...(!login && definitions),
    columnspec: [
      { name: 'id', size: 'fixed(16)' },
      { name: 'value', size: `fixed(${bytes})` },
    ],
    queries: { one: { cql: 'SELECT * FROM filled WHERE id = ?' } },
  };
}

/** Inserts rows with QUORUM, and returns their number for each second. Throws if a row fails ten times. */
export async function stress(run: StressRun): Promise<number> {
  const { address, ca, login, amount, threads, perSecond } = run;
  const home = await installStress();
  const cwd = mkdtempSync(join(tmpdir(), 'stress-'));
  try {
    writeFileSync(join(cwd, 'profile.yaml'), JSON.stringify(profileOf(run)));
    if (ca) {
      writeFileSync(join(cwd, 'ca.crt'), ca);
      const store = ['-keystore', 'ca.jks', '-storetype', 'JKS', '-storepass', STORE_PASSWORD];
      await command('keytool', ['-importcert', '-noprompt', '-file', 'ca.crt', ...store], { seconds: 60, cwd });
    }
    const transport = `-transport truststore=ca.jks truststore-password=${STORE_PASSWORD} ${TLS_OPTIONS}`;
    const words = [
      `user profile=profile.yaml ops(insert=1) ${amount} no-warmup cl=QUORUM`,
      `-node ${address} -pop dist=uniform(1..1000000000)`,
      `-rate threads=${threads} ${perSecond ? `throttle=${perSecond}/s` : ''}`,
      `-mode native cql3 protocolVersion=4 connectionsPerHost=2 ${login ? `user=${login.user} password=${login.password}` : ''}`,
      ca ? transport : '',
    ].flatMap((line) => line.split(' ').filter(Boolean));
    const classes = ['conf', 'lib/*', 'tools/lib/*'].map((part) => join(home, part)).join(':');
    const java = ['-Xmx512m', '-XX:+UseSerialGC', '-Dlogback.configurationFile=logback-tools.xml', '-cp', classes];
    const report = await command('java', [...java, 'org.apache.cassandra.stress.Stress', ...words], {
      seconds: LIMIT_SECONDS,
      cwd,
    });
    const rate = /^Op rate +: +([\d,]+)/m.exec(report)?.[1];
    if (rate === undefined) {
      throw new Error(`cassandra-stress has failed: ${report.slice(-600)}`);
    }
    return Number(rate.replaceAll(',', ''));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
