// Manages the cgroups of the run's nodes, which are not deleted with the namespaces of the run.
import * as fs from 'fs';
import * as path from 'path';

const ROOT = '/sys/fs/cgroup';

/** Returns the name of a node's cgroup, for the configuration of the kubelet. */
export function nodeCgroup(run: string, index: number): string {
  return `cdk8s-data-${run}-node-${index}`;
}

/** Creates a node's cgroup in all hierarchies (version 1), or in the unified one (version 2). */
export function prepareCgroup(name: string): void {
  if (fs.existsSync(path.join(ROOT, 'cgroup.controllers'))) {
    const give = (at: string) => {
      for (const controller of fs.readFileSync(path.join(at, 'cgroup.controllers'), 'utf8').trim().split(' ')) {
        try {
          fs.writeFileSync(path.join(at, 'cgroup.subtree_control'), `+${controller}`);
        } catch {
          /* not all controllers can be delegated */
        }
      }
    };
    give(ROOT);
    fs.mkdirSync(path.join(ROOT, name), { recursive: true });
    give(path.join(ROOT, name));
    return;
  }
  for (const hierarchy of hierarchies().filter((h) => path.basename(h) !== 'unified')) {
    fs.mkdirSync(path.join(hierarchy, name), { recursive: true });
    for (const file of ['cpuset.cpus', 'cpuset.mems'].filter((f) => fs.existsSync(path.join(hierarchy, f)))) {
      // a process can't join an empty cpuset
      fs.writeFileSync(path.join(hierarchy, name, file), fs.readFileSync(path.join(hierarchy, file)));
    }
  }
}

/** Returns the processes in the cgroups of a node. With `part`, only cgroups with this text in their path count. */
export function processesIn(name: string, part = ''): number[] {
  const found = new Set<number>();
  for (const folder of cgroupsOf(name).filter((f) => f.includes(part))) {
    const lines = unlessGone(() => fs.readFileSync(path.join(folder, 'cgroup.procs'), 'utf8').split('\n'));
    for (const line of lines.filter(Boolean)) {
      found.add(Number(line));
    }
  }
  return [...found];
}

/** Returns the CPU time that the processes of a pod have used, including those that have ended. */
export function cpuSecondsOfPod(name: string, uid: string): number {
  const folders = cgroupsOf(name).filter((folder) => path.basename(folder) === `pod${uid}`);
  const read = (file: string) =>
    folders
      .map((folder) => path.join(folder, file))
      .filter(fs.existsSync)
      .map((found) => fs.readFileSync(found, 'utf8'))
      .join('');
  const nanoseconds = read('cpuacct.usage'); // version 1
  if (nanoseconds) {
    return parseInt(nanoseconds, 10) / 1e9;
  }
  const microseconds = /^usage_usec (\d+)$/m.exec(read('cpu.stat'));
  if (!microseconds) {
    throw new Error(`${name} has no cgroup with the CPU time of the pod ${uid}`);
  }
  return Number(microseconds[1]) / 1e6;
}

/** Deletes the cgroups of a run. Its processes must have ended. */
export function removeCgroups(run: string): void {
  for (const hierarchy of hierarchies()) {
    for (const top of fs.readdirSync(hierarchy).filter((f) => f.startsWith(`cdk8s-data-${run}-node-`))) {
      for (const folder of walk(path.join(hierarchy, top)).reverse()) {
        for (let tries = 0; ; tries++) {
          try {
            fs.rmdirSync(folder);
            break;
          } catch (failed) {
            if (tries === 50) {
              throw failed;
            }
            // the kernel releases an ended process with a delay
            Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
          }
        }
      }
    }
  }
}

/** Returns the names of runs that have cgroups. */
export function runsWithCgroups(): string[] {
  return [
    ...new Set(
      hierarchies()
        .flatMap((h) => fs.readdirSync(h))
        .map((f) => /^cdk8s-data-(.+)-node-\d+$/.exec(f)?.[1])
        .filter((r): r is string => !!r),
    ),
  ];
}

function cgroupsOf(name: string): string[] {
  return hierarchies()
    .map((h) => path.join(h, name))
    .filter((f) => fs.existsSync(f))
    .flatMap(walk);
}

function walk(folder: string): string[] {
  return unlessGone(() => {
    const children = fs.readdirSync(folder, { withFileTypes: true }).filter((f) => f.isDirectory());
    return [folder, ...children.flatMap((f) => walk(path.join(folder, f.name)))];
  });
}

/** The runtime deletes the cgroup of an ended container at any moment. Such a cgroup counts as empty. */
function unlessGone(read: () => string[]): string[] {
  try {
    return read();
  } catch (failed) {
    if (['ENOENT', 'ENODEV'].includes((failed as NodeJS.ErrnoException).code ?? '')) {
      return [];
    }
    throw failed;
  }
}

/** The hierarchies of version 1, and the empty hierarchy of version 2, to which systemd and runc also write. */
function hierarchies(): string[] {
  if (fs.existsSync(path.join(ROOT, 'cgroup.controllers'))) {
    return [ROOT];
  }
  return fs
    .readdirSync(ROOT, { withFileTypes: true })
    .filter((f) => f.isDirectory())
    .map((f) => path.join(ROOT, f.name));
}
