// The programs in which Alpine differs from Debian, for the stand-ins of images that are based on Alpine. They are
// built from Debian's sources.
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { arch } from 'os';
import { basename, dirname, join } from 'path';
import { artifact } from '../../harness/artifacts/cache';
import { command } from '../../harness/artifacts/command';

const DOWNLOAD = join(__dirname, '..', 'base', 'download.sh');
const PACKAGES = ['musl-dev', 'linux-libc-dev', 'libssl-dev', 'src:busybox', 'src:bash'];
const SECONDS = 1800;

/**
 * The programs of Alpine's BusyBox that base/applets.txt lacks, because coreutils and procps replace them in the image
 * of Kafka.
 */
const REPLACED_APPLETS = `
  [ [[ arch base64 basename cat chgrp chmod chown chroot cksum comm cp cut date dd df dirname du echo env expand expr factor false fold free groups head hostid
  install kill link ln ls md5sum mkdir mkfifo mknod mktemp mv nice nl nohup nproc od paste pgrep pkill pmap printenv printf ps pwd pwdx readlink realpath rm rmdir
  seq sha1sum sha256sum sha3sum sha512sum shred shuf sleep sort split stat stty sum sync sysctl tac tail tee test timeout top touch tr true truncate tty uname
  unexpand uniq unlink uptime watch wc whoami yes`;

/** The folders with the programs. Their paths stand for their contents. */
interface AlpinePrograms {
  readonly busybox: string;
  readonly bash: string;
  readonly network: string;
}

export async function alpinePrograms(): Promise<AlpinePrograms> {
  const packages = await artifact({
    name: 'alpine-packages',
    title: 'musl, and the sources of BusyBox and bash',
    inputs: [{ path: DOWNLOAD }, ...PACKAGES, arch()],
    make: async (folder) => {
      await command('bash', [DOWNLOAD, folder, ...PACKAGES], { seconds: SECONDS });
      // musl-dev depends on Debian's compiler, but that of this machine is used.
      for (const file of readdirSync(folder).filter((name) => /^(gcc|cpp|binutils|libgcc|lib.*san)/.test(name))) {
        rmSync(join(folder, file));
      }
    },
  });
  const build = (name: string, ...sources: string[]) =>
    artifact({
      name: `alpine-${name}`,
      title: `${name}, as in Alpine`,
      inputs: [
        packages,
        ...['toolchain.sh', `${name}.sh`, ...sources].map((file) => ({ path: join(__dirname, file) })),
      ],
      make: async (folder) => {
        await command('bash', [join(__dirname, `${name}.sh`), packages, folder], { seconds: SECONDS });
      },
    });
  const [busybox, bash, network] = await Promise.all([
    build('busybox'),
    build('bash'),
    build('network', 'getent.c', 'musl-search.c', 'ssl_client.c'),
  ]);
  return { busybox, bash, network };
}

/** Fills an empty root folder like that of the official image of bash. */
export function writeBashRoot(root: string, programs: AlpinePrograms): void {
  addCommonPrograms(root, programs);
  cpSync(join(programs.bash, 'bash'), join(root, 'usr/local/bin/bash'));
  cpSync(join(programs.busybox, 'busybox'), join(root, 'bin/busybox'));
  const applets = `${readFileSync(join(__dirname, '..', 'base', 'applets.txt'), 'utf8')} ${REPLACED_APPLETS}`
    .trim()
    .split(/\s+/);
  const paths = readFileSync(join(programs.busybox, 'busybox.links'), 'utf8').split('\n');
  for (const path of paths.filter((each) => applets.includes(basename(each)))) {
    link(root, path, '/bin/busybox');
  }
  // Debian's OpenSSL reads the trusted certificates from another path than Alpine's.
  link(root, 'usr/lib/ssl/cert.pem', '/etc/ssl/cert.pem');
  write(root, 'etc/ssl/cert.pem', '');
  write(root, 'etc/passwd', 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/sbin/nologin\n');
  write(root, 'etc/group', 'root:x:0:\nnobody:x:65534:\n');
  mkdirSync(join(root, 'tmp'));
}

/** Adds the programs to a layer on top of the base for Java, in which they replace those of Debian. */
export function replaceInBase(layer: string, programs: AlpinePrograms): void {
  addCommonPrograms(layer, programs);
  cpSync(join(programs.bash, 'bash'), join(layer, 'usr/bin/bash'));
  cpSync(join(programs.busybox, 'busybox'), join(layer, 'usr/bin/busybox'));
  link(layer, 'usr/bin/flock', 'busybox');
  cpSync(join(programs.network, 'musl-search.so'), join(layer, 'opt/glibc/musl-search.so'));
  write(layer, 'etc/ld.so.preload', '/opt/glibc/musl-search.so\n');
}

function addCommonPrograms(root: string, { network }: AlpinePrograms): void {
  for (const program of ['getent', 'ssl_client']) {
    cpSync(join(network, program), join(root, 'usr/bin', program));
  }
  cpSync(join(network, 'glibc'), join(root, 'opt/glibc'), { recursive: true });
}

function write(root: string, path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

function link(root: string, path: string, target: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  symlinkSync(target, join(root, path));
}
