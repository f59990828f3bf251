// The commits of docs/postgresql/two-sites.md. Both witnesses try to write all the time, each at its own site.
import { declarePair, declareSingle, EAST, Program, RECOVERY_POINT_SECONDS, WEST } from './declaration';
import { Site, STEP_SECONDS } from './site';
import { LocalCluster } from '../../../../harness/cluster/cluster';
import { PodNetwork } from '../../../../harness/cluster/pod-network';
import { expected } from '../../../../harness/guarantees/broken';
import { Figures, seconds, secondsSince } from '../../../../harness/record';
import { WITNESS } from '../../witness';
import { CLUSTER } from '../declaration';
import { PostgresPrimary } from 'cdk8s-data';

const STORE = 's3',
  PORT = 5432,
  ALERT = 'PostgresSiteBehind';

export class Pair {
  public readonly east: Site;
  public readonly west: Site;
  public program: Program = { primary: PostgresPrimary.at(EAST) };

  public constructor(local: LocalCluster) {
    this.east = new Site(local, EAST, 19090);
    this.west = new Site(local, WEST, 19100);
  }

  public get sites(): Site[] {
    return [this.east, this.west];
  }

  /** Changes the program, and applies it at the sites that are not lost. */
  public async commit(change: Partial<Program>, sites = this.sites): Promise<void> {
    this.program = { ...this.program, ...change };
    const objects = declarePair(this.program);
    for (const site of sites) {
      await site.deliver(objects[site.namespace]);
    }
  }
}

/** A cluster that was installed alone gets a second site. */
export async function addSecondSite(pair: Pair): Promise<Figures> {
  const { east, west } = pair;
  await Promise.all(pair.sites.map((site) => site.installStore()));
  await Promise.all([east.trustStoreOf(west), west.trustStoreOf(east)]);
  await east.deliver(declareSingle());
  await east.hasBackup();
  await east.writer.goesOn(STEP_SECONDS);
  const since = Date.now();
  await pair.commit({});
  await west.follows(east);
  const cloned = secondsSince(since);
  await Promise.all([east.isSetUp(), west.isSetUp(), west.hasBackup()]);
  await east.writer.goesOn(STEP_SECONDS);
  const now = Date.now();
  return { ...east.writer.keptIn(await east.rows(), now), longestGap: east.writer.longestGap(since, now), cloned };
}

/** The instances can't connect to each other, while the witness of each can. */
export async function noTraffic({ east, west }: Pair): Promise<Figures> {
  await Promise.all(
    [
      [east, west],
      [west, east],
    ].map(async ([site, other]) => {
      const witness = (await site.api.list(site.of('Pod'))).find(({ metadata }) => metadata.name.startsWith(WITNESS))!;
      const { podIP } = (await site.primary()).status;
      const connects = async (pod: typeof witness) => (await PodNetwork.of(site.local, pod)).connects(podIP, PORT);
      expected(await connects(witness), `the witness of ${site.namespace} can't connect to its instance`);
      expected(
        !(await connects(await other.primary())),
        `${other.namespace} can connect to the instance of ${site.namespace}`,
      );
    }),
  );
  return { refused: 2 };
}

/**
 * A planned move, or with the same site twice a cancelled one. The second commit also adds a database, for which the
 * setup Job must log in.
 */
export async function move(pair: Pair, from: Site, to: Site): Promise<Figures> {
  await pair.commit({ primary: PostgresPrimary.demoted() });
  const token = await from.demotionToken();
  const demoted = Date.now();
  const { databases = [] } = pair.program;
  await pair.commit({
    primary: PostgresPrimary.promoted(to.namespace, token),
    databases: [...databases, `added_${databases.length}`],
  });
  await to.writer.goesOn(STEP_SECONDS);
  await to.isSetUp();
  const resumed = to.writer.acknowledged.find(({ at }) => at > demoted)!.at;
  const stopped = from.writer.acknowledged.filter(({ at }) => at < demoted).at(-1)!.at;
  const replica = pair.sites.find((site) => site !== to)!;
  await replica.follows(to);
  expected(
    replica.writer.acknowledged.every(({ at }) => at < demoted),
    `${replica.namespace} accepted writes as a replica`,
  );
  const now = Date.now(),
    rows = await to.rows();
  const kept = pair.sites
    .filter(({ writer }) => writer.acknowledged.length > 0)
    .map(({ writer }) => writer.keptIn(rows, now));
  return {
    acknowledged: kept.reduce((sum, { acknowledged }) => sum + acknowledged, 0),
    lost: 0,
    pause: (resumed - stopped) / 1000,
  };
}

/**
 * Promotes a site without a token, and measures the loss of the rows that the other has acknowledged before it was
 * lost.
 */
async function failOver(pair: Pair, from: Site, to: Site, lostAt: number, storeLost: boolean): Promise<Figures> {
  const promoted = await seconds(async () => {
    await pair.commit({ primary: PostgresPrimary.failover(to.namespace, { storeLost }) }, [to]);
    await to.writer.goesOn(STEP_SECONDS);
  });
  await to.isSetUp();
  const rows = new Set(await to.rows());
  const due = from.writer.acknowledged.filter(({ at }) => at < lostAt),
    lost = due.filter(({ id }) => !rows.has(id));
  const lostSeconds = lost.length === 0 ? 0 : (lostAt - lost[0].at) / 1000;
  expected(due.length > lost.length, `${to.namespace} has none of the ${due.length} rows`);
  expected(lostSeconds <= RECOVERY_POINT_SECONDS, `the writes of ${lostSeconds} s are lost, more than recoveryPoint`);
  return { acknowledged: due.length, lostInFailure: lost.length, lostSeconds, promoted };
}

/** The worst case: the store of the primary is gone, and the primary gets no commit and keeps accepting writes. */
export async function loseSiteAndStore(pair: Pair): Promise<Figures> {
  const lostAt = Date.now();
  await pair.east.scale(STORE, 0);
  return failOver(pair, pair.east, pair.west, lostAt, true);
}

/**
 * The lost site gets the commit of the failover. It stops its writes, keeps the rows that the other site lacks, and
 * can't follow it.
 */
export async function fenceReturnedSite(pair: Pair): Promise<Figures> {
  const { east, west } = pair;
  await east.scale(STORE, 1);
  const stopped = await seconds(async () => {
    await pair.commit({}, [east]);
    await east.answers('it is read-only', 'SELECT pg_is_in_recovery()');
  });
  const [own, promoted] = [await east.rows(), new Set(await west.rows())];
  const onlyThere = own.filter((id) => !promoted.has(id)).length;
  expected(onlyThere > 0, 'the sites have not diverged, so the experiment proves nothing');
  await east.watch();
  let behind = 0;
  // The alert also fires while the site is not scraped.
  await east.eventually(
    'its delay exceeds recoveryPoint',
    async () => (behind = await east.behindSeconds()) > RECOVERY_POINT_SECONDS,
  );
  await east.eventually(`${ALERT} fires`, async () => (await east.stateOf(ALERT)) === 'firing');
  return { stopped, onlyThere, behind };
}

/** The steps of the manual: the returned site is deleted, gets a new path, and is cloned from the promoted one. */
export async function cloneAgain(pair: Pair): Promise<Figures> {
  const { east, west } = pair;
  await east.deleteCluster();
  const cloned = await seconds(async () => {
    await pair.commit({ primary: PostgresPrimary.at(WEST), paths: { [EAST]: 'second' } });
    await east.follows(west);
  });
  return { cloned };
}

/**
 * Without a client, the replica still receives commits, because the primary is scraped. The alert of the returned site
 * ends.
 */
export async function idlePrimary({ east, west }: Pair): Promise<Figures> {
  await west.scale(WITNESS, 0);
  await west.watch();
  const idleSince = await west.ask('SELECT now()');
  await east.answers('it has replayed a later commit', `SELECT pg_last_xact_replay_timestamp() > '${idleSince}'`);
  await east.eventually(`${ALERT} ends`, async () => (await east.stateOf(ALERT)) === undefined);
  const behind = await east.behindSeconds();
  await west.scale(WITNESS, 1);
  return { behind };
}

/** The primary is killed and its store remains. The site that was cloned again takes over. */
export async function loseSite(pair: Pair): Promise<Figures> {
  const { east, west } = pair;
  await west.writer.goesOn(STEP_SECONDS);
  const primary = await west.primary();
  // The operator does not start a fenced instance again, and the kill leaves no time to archive the last file.
  const lostAt = Date.now();
  west.local.killContainer(primary, 'postgres');
  await west.api.patch(
    { apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', metadata: { name: CLUSTER, namespace: WEST } },
    { metadata: { annotations: { 'cnpg.io/fencedInstances': '["*"]' } } },
  );
  return failOver(pair, west, east, lostAt, false);
}
