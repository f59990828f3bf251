// Experiments with examples/own-engine. Its own client writes, and prints each key that etcd has acknowledged.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { parseAllDocuments } from 'yaml';
import { BASELINE, releasedManifests } from '../../test/released/releases';
import { example } from '../api/examples';
import { LocalCluster } from '../harness/cluster/cluster';
import { expected } from '../harness/guarantees/broken';
import { onlyGrantedPodsConnect } from '../harness/guarantees/stranger';
import { KubeObject } from '../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../harness/kubernetes/namespace';
import { rolledOut, rolloutRestart } from '../harness/kubernetes/rollout';
import { isReady } from '../harness/kubernetes/status';
import { poll } from '../harness/poll';
import { Figures, seconds } from '../harness/record';

/** The name of the example, and its namespace. */
const NAME = 'own-engine';
const MEMBERS = 'kv-member';
const WRITER = 'writer';
const PATIENCE_SECONDS = 420;
/** The writes in a row that show that the cluster serves. */
const WRITES = 5;
/** A request can reach a member that is stopping. More failures in a row mean that the cluster had no quorum. */
const MOST_FAILED_IN_A_ROW = 3;

const base64 = (text: string) => Buffer.from(text).toString('base64');

/** Returns the output of `cdk8s synth`. */
export function manifests(): KubeObject[] {
  const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-own-engine-'));
  try {
    return example(NAME, scratch).objects;
  } finally {
    fs.rmSync(scratch, { recursive: true });
  }
}

/** Returns the manifests that the baseline wrote for its example, whose engine returned a whole plan. */
export function releasedInstallation(): KubeObject[] {
  return releasedManifests(BASELINE, NAME).flatMap(({ text }) => parseAllDocuments(text).map((one) => one.toJS()));
}

export class OwnEngine {
  public constructor(private readonly cluster: LocalCluster) {}

  public async install(): Promise<Figures> {
    const { api } = this.cluster;
    const objects = manifests();
    const ready = await seconds(async () => {
      await api.applyAll([namespaceOf(NAME), ...objects]);
      await rolledOut(api, NAME, MEMBERS, PATIENCE_SECONDS);
    });
    await this.keepsWriting();
    const members = await this.pods(MEMBERS);
    for (const member of members) await this.readAt(member);
    const leads = await Promise.all(members.map((member) => this.isLeader(member)));
    expected(leads.filter(Boolean).length === 1, `the members are not one cluster; they lead: ${leads}`);
    return { ready, ...(await this.readBack(0)) };
  }

  /** The members are then deleted together, so that the keys can only come from their volumes. */
  public async takeOver(): Promise<Figures> {
    const { api } = this.cluster;
    const uidsOf = async (kind: string) =>
      (await api.list({ apiVersion: 'v1', kind, namespace: NAME })).map(({ metadata }) => metadata.uid).sort();
    const identity = async () => (await Promise.all(['Pod', 'PersistentVolumeClaim', 'Secret'].map(uidsOf))).join();
    await api.applyAll([namespaceOf(NAME), ...releasedInstallation()]);
    await rolledOut(api, NAME, MEMBERS, PATIENCE_SECONDS);
    await this.keepsWriting();
    const before = await identity();

    await api.applyAll(manifests());
    await rolledOut(api, NAME, MEMBERS, PATIENCE_SECONDS);
    await this.keepsWriting();
    expected((await identity()) === before, 'the apply has replaced a pod, a volume or a Secret');

    const former = await this.pods(MEMBERS);
    await Promise.all(former.map((member) => api.delete({ ...member, apiVersion: 'v1', kind: 'Pod' })));
    const areReplaced = async () => {
      const uids = await uidsOf('Pod');
      return former.every(({ metadata }) => !uids.includes(metadata.uid));
    };
    await poll('the members are replaced', areReplaced, { seconds: PATIENCE_SECONDS });
    await this.keepsWriting();
    return this.readBack(0);
  }

  public stranger(): Promise<Figures> {
    return onlyGrantedPodsConnect(this.cluster, NAME, [{ servers: MEMBERS, granted: WRITER }]);
  }

  public async rollingRestart(): Promise<Figures> {
    const { api } = this.cluster;
    const start = (await this.attempts()).length;
    const former = (await this.pods(MEMBERS)).map(({ metadata }) => metadata.uid);
    const rolloutSeconds = await seconds(async () => {
      await rolloutRestart(api, NAME, MEMBERS);
      await rolledOut(api, NAME, MEMBERS, PATIENCE_SECONDS);
    });
    const kept = (await this.pods(MEMBERS)).filter(({ metadata }) => former.includes(metadata.uid));
    expected(kept.length === 0, `${kept.length} members were not restarted`);
    await this.keepsWriting();
    const outcomes = (await this.attempts()).slice(start).map((key) => (key === undefined ? '-' : '+'));
    expected(!outcomes.join('').includes('-'.repeat(MOST_FAILED_IN_A_ROW + 1)), `writes stopped: ${outcomes.join('')}`);
    return { rolloutSeconds, ...(await this.readBack(start)) };
  }

  /**
   * Each zone of the test cluster has one node. That of the client stays, because its log is the record of the writes.
   */
  public async lostNode(): Promise<Figures> {
    const { cluster } = this;
    const start = (await this.attempts()).length;
    const [writer] = await this.pods(WRITER);
    const candidates = (await this.pods(MEMBERS)).filter(({ spec }) => spec.nodeName !== writer.spec.nodeName);
    const leads = await Promise.all(candidates.map((member) => this.isLeader(member)));
    const lost = candidates.find((_, at) => leads[at]) ?? candidates[0];
    const zone = cluster.zoneOfNode(lost.spec.nodeName);
    try {
      await cluster.loseZone(zone);
      await this.keepsWriting();
      await this.readBack(start);
    } finally {
      await cluster.regainZone(zone);
    }
    const readyAfterZone = await seconds(async () => {
      await poll(`${lost.metadata.name} has rejoined`, () => this.readAt(lost), { seconds: PATIENCE_SECONDS });
      await rolledOut(cluster.api, NAME, MEMBERS, PATIENCE_SECONDS);
    });
    return { readyAfterZone, ...(await this.readBack(start)) };
  }

  public remove(): Promise<void> {
    return removeAtOnce(this.cluster.api, NAME, [], PATIENCE_SECONDS);
  }

  /** Waits for several new writes without a failure between them. */
  private async keepsWriting(): Promise<void> {
    const options = { seconds: PATIENCE_SECONDS, pauseMs: 2000 };
    await poll('the client runs', async () => (await this.pods(WRITER)).some(isReady), options);
    const start = (await this.attempts()).length;
    const succeeds = async () => {
      const last = (await this.attempts()).slice(start).slice(-WRITES);
      return last.length === WRITES && !last.includes(undefined);
    };
    await poll(`${WRITES} writes in a row`, succeeds, options);
  }

  /** Compares all acknowledged keys with the stored ones. The figures count the attempts from `start` on. */
  private async readBack(start: number): Promise<Figures> {
    const attempts = await this.attempts();
    const range = { key: base64('visits/'), range_end: base64('visits0'), keys_only: true };
    const { kvs = [] } = await poll('the keys are read', () => this.request('kv/range', range), { seconds: 60 });
    const stored = new Set(kvs.map(({ key }: { key: string }) => key));
    const lost = attempts.filter((key) => key !== undefined && !stored.has(base64(key)));
    expected(lost.length === 0, `acknowledged keys are lost: ${lost.join(', ')}`);

    const acknowledged = attempts.slice(start).filter((key) => key !== undefined);
    const times = acknowledged.map((key) => Number(key.split('/')[1]));
    const longestGap = Math.max(0, ...times.slice(1).map((time, at) => time - times[at]));
    return { acknowledged: acknowledged.length, lost: lost.length, longestGap };
  }

  /** Returns the key of each write in the client's log, and undefined for a failed one. */
  private async attempts(): Promise<(string | undefined)[]> {
    const [writer] = await this.pods(WRITER);
    const lines = (await this.cluster.api.logs(NAME, writer.metadata.name)).split('\n');
    return lines.filter((line) => /^(wrote |curl: \()/.test(line)).map((line) => /^wrote (\S+)$/.exec(line)?.[1]);
  }

  private async isLeader(member: KubeObject): Promise<boolean> {
    const { header, leader } = await this.request('maintenance/status', {}, member);
    return leader === header.member_id;
  }

  /** A read is linearizable by default, so the member answers only when it has caught up. */
  private readAt(member: KubeObject): Promise<unknown> {
    return this.request('kv/range', { key: base64('visits/') }, member);
  }

  /** Calls etcd's JSON gateway from the client's pod, through the Service or at one member. */
  private async request(call: string, body: object, member?: KubeObject): Promise<any> {
    const [writer] = await this.pods(WRITER);
    const host = member ? `${member.metadata.name}.${MEMBERS}.${NAME}.svc.cluster.local` : '$ETCD_HOST';
    const tls = '--cacert "$ETCD_CA_FILE" --cert "$ETCD_CERT_FILE" --key "$ETCD_KEY_FILE"';
    const curl = `curl -fsS --max-time 10 ${tls} --data '${JSON.stringify(body)}' "https://${host}:$ETCD_PORT/v3/${call}"`;
    return JSON.parse(await this.cluster.api.output(NAME, writer.metadata.name, WRITER, ['bash', '-c', curl]));
  }

  private async pods(prefix: string): Promise<KubeObject[]> {
    const all = await this.cluster.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: NAME });
    return all.filter(({ metadata }) => metadata.name.startsWith(prefix));
  }
}
