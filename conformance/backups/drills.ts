// The experiments and controls that the drills of all systems share.
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Declaration } from './declaration';
import { BackupWorld, PATIENCE_SECONDS } from './world';
import { volumeFolder } from '../harness/cluster/volumes';
import { expected } from '../harness/guarantees/broken';
import { Figures } from '../harness/record';
import { Prometheus } from '../harness/watching/prometheus';

/** The reasons of a failed Job, by which the alerts tell an unusable backup from a missed guarantee. */
export const FAILED = 'BackoffLimitExceeded',
  MISSED = 'PodFailurePolicy';

/** The drill must pass, and leave no data behind. Its claim must be deleted with its Job. */
export async function drillPasses(world: BackupWorld, check: string): Promise<Figures> {
  const { api } = world,
    { reason, log, job } = await world.run('drill', { check });
  expected(reason === 'Complete', `the drill has failed: ${log}`);
  const claims = world.of('PersistentVolumeClaim'),
    isOwn = ({ metadata }: typeof job) => metadata.name.startsWith(`${job.metadata.name}-`);
  const own = (await api.list(claims)).filter(isOwn);
  const left = own.flatMap((claim) => readdirSync(volumeFolder(world.cluster.parts.folder, claim)));
  expected(left.length === 0, `the drill has left ${left} on its volume`);
  await api.delete(job);
  await api.until('the claim of the drill is gone', claims, (all) => !all.some(isOwn), PATIENCE_SECONDS);
  const [kibibytes, restoreSeconds, ageSeconds] = /: (\d+) KiB in (\d+) s, with data that is (\d+) s old/
    .exec(log)!
    .slice(1)
    .map(Number);
  return { kibibytes, restoreSeconds, ageSeconds, claims: own.length };
}

/** The drill must fail for a reason, and name it in the last line of its log. */
export async function drillFails(
  world: BackupWorld,
  variant: Partial<Declaration>,
  because: string,
  lastLine: RegExp,
): Promise<Figures> {
  const { reason, log } = await world.run('drill', variant),
    result = log.trim().split('\n').at(-1)!;
  expected(reason === because && lastLine.test(result), `expected ${because} with ${lastLine}, got ${reason}: ${log}`);
  process.stdout.write(`    failed as expected: ${result}\n`);
  return { failed: 1 };
}

/** A pod of the drill must not connect to the cluster, while one of another task does. */
export async function drillIsIsolated(
  world: BackupWorld,
  admittedTask: string,
  host: string,
  port: number,
): Promise<Figures> {
  const probe = `for try in 1 2 3 4 5; do timeout 2 bash -c ': < /dev/tcp/${host}/${port}' && echo connected && break; sleep 1; done; echo tried`;
  const [drill, admitted] = await Promise.all(['drill', admittedTask].map((task) => world.run(task, {}, probe)));
  expected(admitted.log.includes('connected'), `a pod of ${admittedTask} can't connect either: ${admitted.log}`);
  expected(
    drill.log.includes('tried') && !drill.log.includes('connected'),
    `a pod of the drill connects to ${host}: ${drill.log}`,
  );
  return { connections: 0 };
}

/** Each alert must fire for a number of the drills that have failed, and no other alert about drills. */
export async function alertsFire(
  world: BackupWorld,
  prometheus: Prometheus,
  drills: Record<string, number>,
): Promise<Figures> {
  const wanted = Object.entries(drills)
    .flatMap(([alert, count]) => Array<string>(count).fill(alert))
    .sort();
  await world.eventually(
    `the alerts ${wanted} fire`,
    async () => {
      const firing = (await prometheus.alerts())
        .filter(({ state }) => state === 'firing')
        .map(({ labels }) => labels.alertname);
      return String(firing.filter((alert) => alert.includes('Drill')).sort()) === String(wanted);
    },
    60,
  );
  return { alerts: wanted.length };
}

/** Inverts 64 bytes near the end of a file. It is created again, so that the store has no checksum of it. */
export function damage(file: string): void {
  const content = readFileSync(file),
    start = Math.floor(content.length * 0.8);
  rmSync(file);
  writeFileSync(
    file,
    content.map((byte, at) => (at >= start && at < start + 64 ? 255 - byte : byte)),
  );
}

/** Returns the names of the backups in a folder, from the oldest to the newest. */
export function backupsIn(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => !['owners', 'history'].includes(name))
    .sort();
}

/** Makes all backups in a folder a year older. */
export function backdate(folder: string): void {
  for (const name of backupsIn(folder)) {
    renameSync(join(folder, name), join(folder, `${Number(name.slice(0, 4)) - 1}${name.slice(4)}`));
  }
}
