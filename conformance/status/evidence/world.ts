// A namespace with one program, in which `status` must print certain lines.
import { runCommands } from '../../harness/documented';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { poll } from '../../harness/poll';
import { seconds } from '../../harness/record';
import { StatusWorld } from '../world';

export const EVIDENCE_SECONDS = 150;

export class EvidenceWorld extends StatusWorld {
  public async install(objects: readonly KubeObject[]): Promise<void> {
    await this.apply(...objects);
    await this.healthy();
  }

  /** Waits until `status` with these arguments fails, and prints all patterns. Returns its output and the seconds. */
  public async failsWith(words: string[], ...patterns: RegExp[]): Promise<{ out: string; named: number }> {
    let out = '';
    const attempt = async () => {
      const result = await this.status(...words);
      out = result.out;
      expected(result.exitCode === 1 && patterns.every((pattern) => pattern.test(out)), `status printed:\n${out}`);
    };
    const named = await seconds(() =>
      poll(`status prints ${patterns.join(' and ')}`, attempt, { seconds: EVIDENCE_SECONDS, pauseMs: 5000 }),
    );
    process.stdout.write(out);
    return { out, named };
  }

  public kubectl(command: string): Promise<void> {
    return runCommands(this.cluster, `kubectl -n ${this.namespace} ${command}`);
  }

  /** Runs a script in a container, and returns its output with any exit code. */
  public async bash(pod: string, container: string, script: string, timeoutSeconds?: number): Promise<string> {
    const { out, err } = await this.cluster.api.exec(
      this.namespace,
      pod,
      container,
      ['bash', '-c', script],
      timeoutSeconds,
    );
    return out + err;
  }
}
