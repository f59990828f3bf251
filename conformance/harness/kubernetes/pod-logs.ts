// Follows the logs of a workload's pods, so that their lines are known even after a pod or its node is lost.
import { Api } from './api';

interface Followed {
  readonly namespace: string;
  /** The beginning of the pods' names. */
  readonly prefix: string;
  readonly container: string;
}

export class PodLogs {
  private readonly followed = new Set<string>();
  private following = false;
  private ended = false;

  public constructor(
    private readonly api: Api,
    private readonly of: Followed,
    private readonly take: (line: string) => void,
  ) {}

  /** Passes on each line of all current and future pods until it is closed. */
  public follow(): void {
    if (this.following) {
      return;
    }
    this.following = true;
    void (async () => {
      while (!this.ended) {
        const pods = await this.api
          .list({ apiVersion: 'v1', kind: 'Pod', namespace: this.of.namespace })
          .catch(() => []);
        for (const pod of pods.filter(
          (p) => p.metadata.name.startsWith(this.of.prefix) && p.status?.phase === 'Running',
        )) {
          void this.followPod(pod.metadata.name);
        }
        await new Promise((go) => setTimeout(go, 1000).unref());
      }
    })();
  }

  public close(): void {
    this.ended = true;
  }

  private async followPod(pod: string): Promise<void> {
    if (this.followed.has(pod)) {
      return;
    }
    this.followed.add(pod);
    let first: string | undefined,
      seen = 0;
    while (!this.ended) {
      let line = 0;
      const known = await this.api.lines(
        `/api/v1/namespaces/${this.of.namespace}/pods/${pod}/log?container=${this.of.container}&follow=true`,
        (text) => {
          line++;
          if (line === 1 && text !== first) {
            first = text;
            seen = 0;
          } // the log of a new container
          if (line > seen) {
            this.take(text);
            seen = line;
          } // an interrupted stream is read again from the start
          return this.ended;
        },
      );
      if (!known) {
        this.followed.delete(pod);
        return;
      }
      await new Promise((go) => setTimeout(go, 300).unref());
    }
  }
}
