// Kafka as a target of the suite `gray-failures-kafka`.
import { CLUSTER, declare, KafkaDeclaration } from './declaration';
import { readEachOnce } from './experiments/experiment';
import { install } from './experiments/installation';
import { Component, CONNECTED, KafkaWorld, PATIENCE_SECONDS } from './world';
import { HANGING } from './worlds';
import { restartOnFullDisks } from '../../gray-failures/schedule';
import { Installation, Member, Target, Writes } from '../../gray-failures/target';
import { rolloutRestart } from '../../harness/kubernetes/rollout';

const DECLARATION: KafkaDeclaration = { ...HANGING, namespace: 'kafka-gray', metrics: false };
const FIRST_CONTROLLER_ID = 1000;

export const KAFKA_TARGET: Target = {
  name: 'kafka',
  system: 'Kafka',
  namespace: DECLARATION.namespace,
  roles: [
    { name: 'broker', count: 3, container: 'broker' },
    { name: 'active-controller', count: 1, container: 'controller' },
    { name: 'standby-controller', count: 2, container: 'controller' },
  ],
  kept: {
    'brokers-restart-on-full-disks': restartOnFullDisks('broker', 'broker.1', 'broker.2'),
    'controllers-restart-on-full-disks': restartOnFullDisks(
      'active-controller',
      'standby-controller',
      'standby-controller.1',
    ),
  },
  exceptions: [],
  // It includes a rolling restart, and the back-off of a container that has crashed repeatedly.
  recoverySeconds: 600,
  declared: () => declare(DECLARATION),
  open: (cluster) => new KafkaInstallation(new KafkaWorld(cluster.api, DECLARATION)),
};

export class KafkaInstallation implements Installation {
  public constructor(private readonly world: KafkaWorld) {}

  public async install(): Promise<void> {
    await install(this.world);
    await this.world.jobDone();
    await this.world.writer.allPartitionsGoOn(PATIENCE_SECONDS);
  }

  public remove(): Promise<void> {
    return this.world.remove();
  }

  /**
   * Also gives each broker its preferred partitions. After a restart it would lead none for up to five minutes, and a
   * fault would be harmless.
   */
  public async members(): Promise<Member[]> {
    const status = await this.world.insist(
      `kafka_tool 60 kafka-leader-election.sh ${CONNECTED.replace('--command-config', '--admin.config')} --election-type PREFERRED --all-topic-partitions &&
      kafka_tool 60 kafka-metadata-quorum.sh ${CONNECTED} describe --status`,
    );
    const active = Number(/^LeaderId:\s+(\d+)/m.exec(status)![1]) - FIRST_CONTROLLER_ID;
    return [0, 1, 2].flatMap((ordinal) => [
      member('broker', ordinal, 'broker'),
      member('controller', ordinal, ordinal === active ? 'active-controller' : 'standby-controller'),
    ]);
  }

  public async write(): Promise<Writes> {
    const { world } = this;
    await world.writer.allPartitionsGoOn(PATIENCE_SECONDS);
    const since = Date.now();
    return {
      goesOn: (seconds) => world.writer.allPartitionsGoOn(seconds),
      judge: async () => {
        const longestGap = world.writer.longestGapOfPartition(since);
        const { acknowledged } = await readEachOnce(world);
        return { acknowledged, lost: 0, longestGap };
      },
    };
  }

  public async beginRollingRestart(): Promise<void> {
    for (const component of ['broker', 'controller']) {
      await rolloutRestart(this.world.api, this.world.namespace, `${CLUSTER}-${component}`);
    }
  }

  /** A broker stays Ready while it is out of sync, so Kafka is asked too. */
  public async settled(seconds: number): Promise<void> {
    await this.world.rolled(seconds);
    await this.world.allInSync(seconds);
  }
}

function member(component: Component, ordinal: number, role: string): Member {
  const pod = `${CLUSTER}-${component}-${ordinal}`;
  return { pod, role, group: component, claim: `data-${pod}` };
}
