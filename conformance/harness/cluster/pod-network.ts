// Runs programs of this machine in the network namespace of a pod, so that they need no tool of its image.
import { execFile } from 'child_process';
import { promisify } from 'util';
import { LocalCluster } from './cluster';
import { KubeObject } from '../kubernetes/api';

/**
 * The enforcer rejects a connection at once. The limit is long, so that a slow connection on a busy machine does not
 * count as refused.
 */
const CONNECT_SECONDS = 20;
/** The state of a listening socket in /proc/net/tcp. */
const LISTENING = '0A';
/** 127.0.0.1, the same address on an IPv6 socket, and ::1, as /proc/net/tcp and tcp6 write them. */
const LOOPBACK = /^(0100007F|0{16}FFFF00000100007F|0{24}01000000):/;

export class PodNetwork {
  public static async of(cluster: LocalCluster, { metadata, status }: KubeObject): Promise<PodNetwork> {
    const all = await ip(cluster, '-all', 'netns', 'exec', 'ip', '-oneline', 'address').catch(({ stdout }) =>
      String(stdout),
    ); // pods may end meanwhile
    const own = all.split('netns: ').find((text) => text.includes(` ${status.podIP}/`));
    if (!own) {
      throw new Error(`${metadata.name}: no network namespace has its address ${status.podIP}`);
    }
    return new PodNetwork(cluster, own.split('\n')[0]);
  }

  private constructor(
    private readonly cluster: LocalCluster,
    private readonly name: string,
  ) {}

  /** Returns the TCP ports on which the pod listens for other pods. */
  public async listeningPorts(): Promise<number[]> {
    const sockets = (await this.run('cat', '/proc/net/tcp', '/proc/net/tcp6'))
      .split('\n')
      .map((line) => line.trim().split(/\s+/));
    const listening = sockets.filter(([, local, , state]) => state === LISTENING && !LOOPBACK.test(local));
    return [...new Set(listening.map(([, local]) => parseInt(local.split(':')[1], 16)))].sort((a, b) => a - b);
  }

  /** Whether the pod can open a TCP connection. */
  public connects(address: string, port: number): Promise<boolean> {
    return this.run('timeout', String(CONNECT_SECONDS), 'bash', '-c', `exec 3<>/dev/tcp/${address}/${port}`).then(
      () => true,
      () => false,
    );
  }

  private run(...command: string[]): Promise<string> {
    return ip(this.cluster, 'netns', 'exec', this.name, ...command);
  }
}

async function ip(cluster: LocalCluster, ...args: string[]): Promise<string> {
  return (await promisify(execFile)('ip', args, { env: cluster.processEnv(), encoding: 'utf8' })).stdout;
}
