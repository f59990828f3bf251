// The two experiments of each system and size.
import { withoutKills } from './kills';
import { LoadedSystem } from './loaded-system';
import { Loads } from './loads';
import { withUpstream } from './upstream';
import { LocalCluster } from '../harness/cluster/cluster';
import { Figures, seconds } from '../harness/record';

/** A time limit that also holds on a busy machine. */
export const PATIENCE_SECONDS = 600;

/** On two cores, three full brokers need ten minutes for their restart. */
const RESTART_SECONDS = 2 * PATIENCE_SECONDS;

/** The first round warms the servers up. */
const ROUNDS = 2;

/** Measures the cluster and upstream's server by turns, and returns the best round of each. */
export function compareThroughput({ api }: LocalCluster, system: LoadedSystem): Promise<Figures> {
  return withUpstream(api, system.namespace, system.upstream, async (address) => {
    await system.prepareUpstream?.(address);
    const destinations = [{ tls: true }, { address, tls: false }, { address, tls: true }];
    const best = destinations.map(() => 0);
    for (let round = 0; round < ROUNDS; round++) {
      for (const [index, destination] of destinations.entries()) {
        best[index] = Math.max(best[index], Math.round(await system.measure(destination)));
      }
    }
    const [writesPerSecond, upstreamPerSecond, upstreamTlsPerSecond] = best;
    return { writesPerSecond, upstreamPerSecond, upstreamTlsPerSecond };
  });
}

/**
 * Fills the servers, and meanwhile takes a backup and restarts them. No process may be killed, all loads must work
 * afterwards, and no acknowledged write may be lost.
 */
export async function holdWhileFull(cluster: LocalCluster, system: LoadedSystem): Promise<Figures> {
  const loads = new Loads();
  const run = async (): Promise<Figures> => {
    const writes = await system.write();
    const held = await system.fill(loads);
    await loads.allSucceed(PATIENCE_SECONDS);
    const backup = system.backUp && { secondsForBackup: await seconds(() => system.backUp!()) };
    const rolloutSeconds = await seconds(async () => {
      await system.beginRollingRestart();
      await system.settled(RESTART_SECONDS);
    });
    const restart = await system.checkRestart?.();
    await loads.allSucceed(PATIENCE_SECONDS);
    await writes.goesOn(PATIENCE_SECONDS);
    await loads.stop();
    // The longest gap says nothing here, because a full server refuses writes.
    const { acknowledged, lost } = await writes.judge();
    return { ...held, ...backup, rolloutSeconds, ...restart, acknowledged, lost };
  };
  return withoutKills(cluster, system, run).finally(() => loads.stop());
}
