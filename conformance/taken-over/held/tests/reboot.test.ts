// Restarts the node of held pods after their settings have changed.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../../harness/kubernetes/namespace';
import { isReady } from '../../../harness/kubernetes/status';
import { poll } from '../../../harness/poll';
import { recorder } from '../../../harness/record';
import { SCRIPTS } from '../clients';
import { declareRebooted, HELD, INSTALLED, NAMESPACE, REBOOTED, SETTINGS } from '../declaration';
import { MEMBERS, PATIENCE, select } from '../experiments';

type Name = (typeof REBOOTED)[number];

const record = recorder('held-reboot', true);
let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(async () => {
  await removeAtOnce(cluster.api, NAMESPACE, declareRebooted(HELD), PATIENCE.seconds);
  cluster.api.close();
});

function members(name: Name, holds: (pods: KubeObject[]) => boolean = () => true): Promise<KubeObject[]> {
  const { labels, count } = MEMBERS[name];
  const isDone = (pods: KubeObject[]) => pods.length === count && pods.every(isReady) && holds(pods);
  return cluster.api.until(`${name} is Ready`, select('Pod', 'v1', labels), isDone, PATIENCE.seconds);
}

async function run({ metadata, spec }: KubeObject, script: string): Promise<string> {
  return (await cluster.api.output(NAMESPACE, metadata.name, spec.containers[0].name, ['bash', '-c', script])).trim();
}

const settingOf = (name: Name, pod: KubeObject) => run(pod, SCRIPTS[name].showSetting(SETTINGS[name]));

test('held pods keep their settings through a reboot', () =>
  record('reboot', async () => {
    await cluster.api.applyAll([namespaceOf(NAMESPACE), ...declareRebooted(INSTALLED)]);
    const [[broker], servers] = await Promise.all(REBOOTED.map((name) => members(name)));
    const server = servers.find(({ spec }) => spec.nodeName === broker.spec.nodeName)!;
    await cluster.api.applyAll(declareRebooted(HELD));
    const zone = cluster.zoneOfNode(broker.spec.nodeName);
    await cluster.loseZone(zone);
    await cluster.regainZone(zone);
    for (const [name, pod] of [
      ['events', broker],
      ['sessions', server],
    ] as const) {
      const hasRestarted = ({ metadata, status }: KubeObject) =>
        metadata.uid === pod.metadata.uid && status.containerStatuses[0].restartCount > 0;
      await members(name, (pods) => pods.some(hasRestarted));
      expect(await settingOf(name, pod)).toBe(INSTALLED.values[name]);
    }
    expect(await run(server, `grep ${SETTINGS.sessions} /etc/valkey/valkey.conf`)).toContain(HELD.values.sessions);
    return { restarted: REBOOTED.length };
  }));

test('their replacements have the new settings', () =>
  record('replacement', async () => {
    await Promise.all(
      REBOOTED.map(async (name) => {
        const [pod] = await members(name);
        await poll('the eviction is granted', async () => (await cluster.api.evict(pod)).status === 201, PATIENCE);
        await members(name, (pods) => pods.every(({ metadata }) => metadata.uid !== pod.metadata.uid));
        expect(await settingOf(name, pod)).toBe(HELD.values[name]);
      }),
    );
    return { replaced: REBOOTED.length };
  }));
