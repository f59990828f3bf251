// Small ext4 file systems on loop devices. Unlike a folder, such a volume can hang or be full without harm to the
// machine.
import { execFile, execFileSync, spawnSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { promisify } from 'util';
import { KubeObject } from '../kubernetes/api';

const run = promisify(execFile);

const FILLER = 'filler';
const UNITS: Record<string, number> = { Mi: 2 ** 20, Gi: 2 ** 30 };

function imageFolder(runFolder: string, namespace: string): string {
  return path.join(runFolder, 'disks', namespace);
}

/** Gives a file system of the requested size to each claim that is created in this namespace from now on. */
export function useDisks(runFolder: string, namespace: string): void {
  fs.mkdirSync(imageFolder(runFolder, namespace), { recursive: true });
}

/** Mounts a new file system on the folder of a claim, if its namespace uses disks. The image is a sparse file. */
export function mountDisk(runFolder: string, claim: KubeObject, folder: string): void {
  const images = imageFolder(runFolder, claim.metadata.namespace!);
  const image = path.join(images, path.basename(folder));
  if (!fs.existsSync(images) || fs.existsSync(image)) {
    return;
  }
  const [, count, unit] = /^(\d+)(Mi|Gi)$/.exec(claim.spec.resources.requests.storage)!;
  fs.writeFileSync(image, '');
  fs.truncateSync(image, Number(count) * UNITS[unit]);
  execFileSync('mkfs.ext4', ['-q', '-m', '0', '-E', 'lazy_journal_init', image]);
  execFileSync('mount', ['-o', 'loop,noinit_itable', image, folder]);
}

/** Unmounts and deletes the disks of a namespace. Its pods must be gone. */
export function removeDisks(runFolder: string, namespace: string): void {
  const images = imageFolder(runFolder, namespace);
  for (const name of fs.existsSync(images) ? fs.readdirSync(images) : []) {
    execFileSync('umount', ['--lazy', path.join(runFolder, 'volumes', name)]);
  }
  fs.rmSync(images, { recursive: true, force: true });
}

/**
 * Thaws the disks of a run that was interrupted, because processes that wait for a frozen disk outlive it. Works
 * outside of the run's namespaces.
 */
export function thawDisks(runFolder: string): void {
  const folder = imageFolder(runFolder, '');
  for (const name of fs.existsSync(folder) ? fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }) : []) {
    const find = ['--noheadings', '--output', 'NAME', '--associated', path.join(folder, name)];
    const device = execFileSync('losetup', find, { encoding: 'utf8' }).trim();
    if (device) {
      // It fails for a disk that is not frozen.
      spawnSync('unshare', ['--mount', 'sh', '-c', 'mount "$0" "$1" && fsfreeze --unfreeze "$1"', device, folder]);
    }
  }
}

export class Disk {
  /**
   * Throws unless the folder is the mount point of a loop device, because any other folder is on the machine's disk.
   */
  public static async at(folder: string): Promise<Disk> {
    const { stdout } = await run('findmnt', ['--noheadings', '--output', 'SOURCE', '--mountpoint', folder]).catch(
      () => ({ stdout: '' }),
    );
    if (!/^\/dev\/loop\d+$/.test(stdout.trim())) {
      throw new Error(`${folder} is not on a loop device. Call useDisks() before its claim is created.`);
    }
    return new Disk(folder);
  }

  private constructor(public readonly folder: string) {}

  /** Blocks all writes. A process that waits for one can't be killed. */
  public async freeze(): Promise<void> {
    await run('fsfreeze', ['--freeze', this.folder]);
  }

  public async thaw(): Promise<void> {
    await run('fsfreeze', ['--unfreeze', this.folder]);
  }

  /** Allocates all free blocks. */
  public async fill(): Promise<void> {
    const { blocks, bsize } = await fs.promises.statfs(this.folder);
    // The call fails, and the file keeps the blocks that it got.
    await run('fallocate', ['--length', String(blocks * bsize), path.join(this.folder, FILLER)]).catch((error) => {
      if (!String(error).includes('No space left')) {
        throw error;
      }
    });
  }

  /** Allocates blocks until this share of the disk is used. */
  public async fillUpTo(share: number): Promise<void> {
    const { blocks, bavail, bsize } = await fs.promises.statfs(this.folder);
    const bytes = Math.floor(bavail - (1 - share) * blocks) * bsize;
    await run('fallocate', ['--length', String(bytes), path.join(this.folder, FILLER)]);
  }

  public async free(): Promise<void> {
    await fs.promises.rm(path.join(this.folder, FILLER), { force: true });
  }
}
