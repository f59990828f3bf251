// Moves the data of a server like those of Bitnami's charts into a cluster, with the commands of
// docs/valkey/README.md.
import { ApiObject, App, Chart, Duration, Size } from 'cdk8s';
import { Cpu, Deployment, EnvValue, ImagePullPolicy, Secret, Volume } from 'cdk8s-plus-27';
import { CLIENT, SERVERS } from './declaration';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { documentedSteps, runCommands } from '../../harness/documented';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { RESTRICTED } from '../../harness/kubernetes/client-patches';
import { isReady } from '../../harness/kubernetes/status';
import { Figures } from '../../harness/record';
import { VALKEY_IMAGE } from '../../images/valkey/recipe';

const KEYS = 10_000;
const PAGE = 'valkey/README.md';

/** The release `old` of one of Bitnami's charts. Their images can't be had, so it runs another one. */
export interface OldRelease {
  readonly chart: 'valkey' | 'redis';
  readonly image: string;
}

export const OLD_VALKEY: OldRelease = { chart: 'valkey', image: VALKEY_IMAGE };

function primaryName({ chart }: OldRelease): string {
  return chart === 'valkey' ? 'old-valkey-primary' : 'old-redis-master';
}

/** Returns objects with the names, the user ID, the login and the settings of the release. */
export function bitnamiRelease(namespace: string, release: OldRelease): KubeObject[] {
  const chart = new Chart(new App(), 'old', { namespace });
  const name = primaryName(release);
  const key = `${release.chart}-password`;
  const secret = new Secret(chart, 'secret', {
    metadata: { name: `old-${release.chart}` },
    stringData: { [key]: 'Xq7old2Tkp' },
  });
  const primary = new Deployment(chart, 'primary', {
    replicas: 1,
    metadata: { name },
    terminationGracePeriod: Duration.seconds(1),
  });
  primary.addContainer({
    name: release.chart,
    image: release.image,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: [
      'bash',
      '-c',
      `exec ${release.chart}-server --dir /data --appendonly yes --save "" --requirepass "$REDISCLI_AUTH"`,
    ],
    portNumber: 6379,
    envVariables: { REDISCLI_AUTH: EnvValue.fromSecretValue({ secret, key }) },
    resources: {
      cpu: { request: Cpu.millis(20) },
      memory: { request: Size.mebibytes(128), limit: Size.mebibytes(128) },
    },
    securityContext: { user: 1001, group: 1001 },
    volumeMounts: [{ path: '/data', volume: Volume.fromEmptyDir(chart, 'data', 'data') }],
  });
  primary.exposeViaService({ name });
  ApiObject.of(primary).addJsonPatch(...RESTRICTED);
  return chart.toJson();
}

/** Returns the commands of the page by their purpose. */
export function movingCommands() {
  const [define, copy, isCopied, block, check, rewrite] = documentedSteps(PAGE, 'Copy the keys');
  const [copyAgain] = documentedSteps(PAGE, 'Copy again after dropped writes');
  return { define, copy, isCopied, block, check, rewrite, copyAgain };
}

/** An old server, and the person who follows the page. */
class Move {
  private pod = '';

  public constructor(
    private readonly world: ValkeyWorld,
    private readonly release: OldRelease,
  ) {}

  /** Installs the old server, with keys of all classic types in two databases. */
  public async install(): Promise<void> {
    const { api, namespace } = this.world;
    await api.applyAll(bitnamiRelease(namespace, this.release));
    const isOld = (pod: KubeObject) => pod.metadata.name.startsWith(primaryName(this.release)) && isReady(pod);
    const pods = await api.until(
      'the old server is Ready',
      { apiVersion: 'v1', kind: 'Pod', namespace },
      (all) => all.some(isOld),
      PATIENCE_SECONDS,
    );
    this.pod = pods.find(isOld)!.metadata.name;
    await this.world.eventually('the old server answers', () => this.old('SET', 'session:old', 'kept'));
    await this.old('EVAL', `for i = 1, ${KEYS} do redis.call('SET', 'session:' .. i, i, 'EX', 86400) end`, '0');
    await this.old('HSET', 'session:hash', 'name', 'Ada');
    await this.old('RPUSH', 'session:list', 'a', 'b');
    await this.old('SADD', 'session:set', 'a');
    await this.old('ZADD', 'session:ranks', '1', 'a');
    await this.old('-n', '3', 'SET', 'elsewhere', 'kept');
  }

  public old(...words: string[]): Promise<string> {
    const { api, namespace } = this.world;
    return api.output(namespace, this.pod, this.release.chart, [`${this.release.chart}-cli`, '-e', ...words]);
  }

  public run(step: keyof ReturnType<typeof movingCommands>): Promise<void> {
    const commands = movingCommands();
    const script = `${commands.define}${commands[step]}`
      .replace('old-redis-master.shop', `${primaryName(this.release)}.${this.world.namespace}`)
      .replaceAll('redis-password', `${this.release.chart}-password`)
      .replaceAll('-n shop old-redis', `-n shop old-${this.release.chart}`)
      .replaceAll('-n shop', `-n ${this.world.namespace}`);
    return runCommands(this.world.cluster, script);
  }

  /** Runs the check, which must fail, and returns its output. */
  public async failedCheck(): Promise<string> {
    const failure = await this.run('check').then(
      () => undefined,
      (error: Error) => error.message,
    );
    expected(failure !== undefined, 'the check has passed');
    // The message begins with the commands, which contain all answers.
    return failure!.split('ended with exit code').at(-1)!;
  }

  public async waitForCopy(): Promise<void> {
    await this.world.eventually('the copy is complete', () => this.run('isCopied').then(() => true));
  }

  public async remove(): Promise<void> {
    const metadata = { name: primaryName(this.release), namespace: this.world.namespace };
    await this.world.api.delete({ apiVersion: 'apps/v1', kind: 'Deployment', metadata });
  }
}

async function startMove(world: ValkeyWorld, release: OldRelease): Promise<Move> {
  const move = new Move(world, release);
  await move.install();
  await move.run('copy');
  return move;
}

function read(world: ValkeyWorld, ...words: string[]) {
  return world.eventually(words[0], () => world.send(CLIENT, ...words));
}

async function hasOldKeys(world: ValkeyWorld): Promise<Figures> {
  const reads = [
    ['GET', 'session:late'],
    ['HGET', 'session:hash', 'name'],
    ['LRANGE', 'session:list', '0', '-1'],
    ['SMEMBERS', 'session:set'],
    ['ZSCORE', 'session:ranks', 'a'],
  ];
  const values = (await Promise.all(reads.map((words) => read(world, ...words)))).join(' ');
  expected(values === 'written Ada a,b a 1', `the new server has the values ${values}`);
  const keyspace = String(await read(world, 'INFO', 'keyspace'));
  const [, keys, expiring] = /db0:keys=(\d+),expires=(\d+)/.exec(keyspace) ?? [];
  expected(Number(expiring) === KEYS && keyspace.includes('db3:keys=1,'), `the new server has ${keyspace}`);
  expected((await read(world, 'SET', 'session:new', '1')) === 'OK', 'the new server accepts no writes');
  return { keys: Number(keys) };
}

/** With volumes, the server must also load the keys without the setting for other formats. */
async function finish(world: ValkeyWorld, move: Move): Promise<Figures> {
  await move.run('check');
  await move.remove();
  if (world.declaration.volumes) {
    await move.run('rewrite');
    await world.apply({ readsOtherFormats: false });
    await world.settled();
  }
  return hasOldKeys(world);
}

/** Follows the steps. One key is written after the snapshot. */
export async function moveIn(world: ValkeyWorld, release: OldRelease): Promise<Figures> {
  const move = await startMove(world, release);
  await move.waitForCopy();
  await move.old('SET', 'session:late', 'written');
  await move.run('block');
  return finish(world, move);
}

/**
 * The old server gets a command of Redis 8. A second one restores the number of keys, so only the count of errors shows
 * the dropped write.
 */
export async function moveWithDroppedWrite(world: ValkeyWorld, release: OldRelease): Promise<Figures> {
  const move = await startMove(world, release);
  await move.waitForCopy();
  await move.old('SET', 'session:late', 'not yet ');
  await move.old('DELEX', 'session:late');
  await move.old('APPEND', 'session:late', 'written');
  await move.run('block');
  const failure = await move.failedCheck();
  expected(failure.includes('writes were dropped'), `the check has failed for another reason: ${failure}`);
  const get = ['valkey-cli', '-s', '/tmp/valkey.sock', 'GET', 'session:late'];
  const value = await world.api.output(world.namespace, `${SERVERS}-0`, 'server', get);
  expected(value.trim() === 'not yet written', `no write was dropped: the new server has '${value}'`);
  await move.run('copyAgain');
  await move.waitForCopy();
  return finish(world, move);
}

/** A hash field that expires fails the copy with the documented line, and the check does not promote the new server. */
export async function moveWithForeignKey(world: ValkeyWorld, release: OldRelease): Promise<Figures> {
  const move = new Move(world, release);
  await move.install();
  await move.old('HEXPIRE', 'session:hash', '86400', 'FIELDS', '1', 'name');
  await move.run('copy');
  await world.eventually('the log names the reason', async () =>
    (await world.api.logs(world.namespace, `${SERVERS}-0`, 'server')).includes("Can't handle foreign type or opcode"),
  );
  const failure = await move.failedCheck();
  expected(failure.includes('not connected'), `the check has failed for another reason: ${failure}`);
  return { refused: 1 };
}
