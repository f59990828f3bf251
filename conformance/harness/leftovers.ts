// Deletes the folder and the cgroups of a run, which the kernel does not delete. This happens at the end of a run. If a
// run was killed, the next one does it.
import * as fs from 'fs';
import * as path from 'path';
import { removeCgroups, runsWithCgroups } from './cluster/cgroups';
import { thawDisks } from './cluster/disks';

/** The parent folder of all runs. */
function runsFolder(cache: string): string {
  return path.join(cache, 'runs');
}

/** Creates the folder of a run that this process owns, and returns the run's name. */
export function newRun(cache: string): { readonly run: string; readonly folder: string } {
  const run = `${process.pid}-${Date.now().toString(36)}`;
  const folder = path.join(runsFolder(cache), run);
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, 'owner'), owner(process.pid)!);
  return { run, folder };
}

export function removeRun(cache: string, run: string): void {
  thawDisks(path.join(runsFolder(cache), run));
  removeCgroups(run);
  fs.rmSync(path.join(runsFolder(cache), run), { recursive: true, force: true });
}

/** Deletes the leftovers of all runs that have ended, and returns the names of these runs. */
export function removeLeftovers(cache: string): string[] {
  const folders = fs.existsSync(runsFolder(cache)) ? fs.readdirSync(runsFolder(cache)) : [];
  const dead = [...new Set([...folders, ...runsWithCgroups()])].filter((run) => {
    const file = path.join(runsFolder(cache), run, 'owner');
    const words = fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
    return words === '' ? owner(Number(run.split('-')[0])) === undefined : owner(Number(words.split(' ')[0])) !== words;
  });
  for (const run of dead) {
    removeRun(cache, run);
  }
  for (const part of fs.existsSync(cache) ? fs.readdirSync(cache) : []) {
    const made = /^image-store-.*-(\d+-[a-z0-9]+)\.part$/.exec(part);
    if (made && dead.includes(made[1])) {
      fs.rmSync(path.join(cache, part), { recursive: true, force: true });
    }
  }
  return dead;
}

/** Process ID and start time, because process IDs are reused. */
function owner(pid: number): string | undefined {
  try {
    const stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
    return `${pid} ${stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19]}`;
  } catch {
    return undefined;
  }
}
