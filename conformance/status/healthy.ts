// Uses both commands on a program without a mistake.
import { declare, POSTGRES, VALKEY } from './declaration';
import { addReader, StatusWorld } from './world';
import { ZONES } from '../harness/cluster/zones';
import { preflight, status } from '../harness/commands';
import { documentedCommands, runCommands } from '../harness/documented';
import { expected } from '../harness/guarantees/broken';
import { installDatabases } from '../harness/local-servers';
import { Figures, seconds } from '../harness/record';

export const LAPTOP_COMMANDS = ['Connect to PostgreSQL', 'Connect to Valkey'].map((heading) =>
  documentedCommands('guide.md', heading),
);
export const KEEP_VOLUME_COMMANDS = documentedCommands('troubleshooting.md', 'Keep the volume of a deleted PVC');

function printed(out: string, ...patterns: RegExp[]): void {
  const missing = patterns.find((pattern) => !pattern.test(out));
  expected(missing === undefined, `the output lacks ${missing}:\n${out}`);
}

export async function install(world: StatusWorld): Promise<Figures> {
  printed(
    (await preflight(world.cluster)).out,
    /^Platform\.onPrem\(\{ zones: \['zone-a', 'zone-b', 'zone-c'\], storageClass: 'local'/m,
  );
  const objects = declare(world.namespace, { zones: ZONES });
  await world.preflightFinds(objects, { namespaces: /run kubectl create namespace/ });
  await world.apply();
  process.stdout.write(await world.preflightFinds(objects, {}));
  await world.apply(...objects);
  const reportedHealthy = await seconds(() => world.healthy());
  const out = await world.healthy();
  process.stdout.write(out);
  printed(
    out,
    /^db +PostgreSQL 17\S* +healthy +1 of 1 Ready/m,
    /^sessions +Valkey 8\S* +healthy +3 of 3 Ready in 3 zones; survives a lost zone/m,
  );
  return { reportedHealthy };
}

/** Runs the printed lines without a terminal. */
export async function openClients(world: StatusWorld): Promise<Figures> {
  const inputs = { [POSTGRES]: ['SELECT 6 * 7', '42'], [VALKEY]: ['role', 'master'] };
  for (const [name, [input, answer]] of Object.entries(inputs)) {
    const line = /^open a client: +(.*)$/m.exec(await world.healthy(name))![1];
    await runCommands(world.cluster, `echo '${input}' | ${line.replace(' -it ', ' -i ')} | grep ${answer}`);
  }
  return { clients: Object.keys(inputs).length };
}

export async function connectFromLaptop(world: StatusWorld): Promise<Figures> {
  const programs = await installDatabases();
  for (const commands of LAPTOP_COMMANDS) {
    const script = `PATH=$PATH:${programs}\n{\n${commands}} | tee /dev/stderr | grep -w alice`;
    await runCommands(world.cluster, script, { cwd: world.folder, env: { namespace: world.namespace } });
  }
  return { clients: LAPTOP_COMMANDS.length };
}

export async function readAsTeamMember(world: StatusWorld): Promise<Figures> {
  const { cluster, namespace } = world;
  const reader = await addReader(cluster, namespace);
  const asReader = async (...words: string[]) => (await status(reader, ...words)).out;
  printed(
    await asReader('-n', namespace),
    /^not read \(forbidden\): nodes/m,
    /^healthy: 2 data systems.* were not asked$/m,
  );
  printed(await asReader('-n', namespace, '--deep'), /^db .* unknown /m, /could not be asked: forbidden/);
  printed(await asReader('-n', 'kube-system'), /^unknown, because pods/m);
  const out = await world.preflightFinds(declare(namespace), { permissions: /you may not create and patch/ }, reader);
  printed(out, /^unknown +storage/m);
  return { accepted: 1 };
}

/** Freezes the proxy of one Valkey pod, which stays Ready until its probe has failed several times. */
export async function drainBesideFrozenMember(world: StatusWorld): Promise<Figures> {
  const { cluster, namespace } = world;
  const pods = await Promise.all([0, 1].map((i) => cluster.api.get('v1', 'Pod', `${VALKEY}-server-${i}`, namespace)));
  const valkeyOn = async (node: string) =>
    (await world.status('--draining', node)).out.replace(/^db .*\n( .*\n)*/m, '');
  const node = pods[1]!.spec.nodeName;
  printed(await valkeyOn(node), new RegExp(`${node} can be drained`));
  cluster.signalContainer(pods[0]!, 'proxy', 'SIGSTOP');
  try {
    const named = await seconds(async () =>
      printed(await valkeyOn(node), new RegExp(`${node} must not be drained`), /at risk/, /sessions-server-0 /),
    );
    return { named };
  } finally {
    cluster.signalContainer(pods[0]!, 'proxy', 'SIGCONT');
  }
}

/** Follows the runbook after `deletedClaim`. The server refuses an empty volume, so it is Ready only with its own. */
export async function keepVolume(world: StatusWorld): Promise<Figures> {
  const env = { namespace: world.namespace, claim: `data-${POSTGRES}-server-0`, pod: `${POSTGRES}-server-0` };
  const mended = await seconds(async () => {
    await runCommands(world.cluster, KEEP_VOLUME_COMMANDS, { env });
    await world.apply(...declare(world.namespace, { zones: ZONES }));
    await world.healthy(POSTGRES);
  });
  return { mended };
}
