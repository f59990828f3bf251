// Lets Kafka's experiments run on a cluster of Strimzi.
import { NAMESPACE } from './declaration';
import { OPERATOR_NAMESPACE } from './release';
import { declareReplicated } from './replicated-declaration';
import { StrimziWorld } from './world';
import { ZONE_LABEL, ZONES } from '../../../harness/cluster/zones';
import { Selection } from '../../../harness/kubernetes/api';
import { CLUSTER } from '../declaration';
import { Component, KafkaWorld } from '../world';
import { THREE } from '../worlds';

const FIRST_NODE_IDS = { broker: 0, controller: 900 };

/** The functions of kafka-member.sh that the experiments call, with the witness's login, which may inspect. */
const ADMIN_FUNCTIONS = `BROKER_PORT=9092
own_name() { echo ${CLUSTER}; }
admin_configuration() { echo /etc/kafka/${CLUSTER}/config/client.properties; }
kafka_tool() { timeout "$1" "/opt/kafka/bin/$2" "\${@:3}"; }`;

export class ReplicatedWorld extends KafkaWorld {
  public constructor(public readonly strimzi: StrimziWorld) {
    super(strimzi.api, { ...THREE, namespace: NAMESPACE });
    this.objects = declareReplicated(THREE.brokers);
  }

  /** Installs the operator in the zone that no experiment stops. It reconciles every 30 s instead of 120 s. */
  public async installOperator(): Promise<void> {
    await this.strimzi.installOperator();
    const name = 'strimzi-cluster-operator';
    const env = [{ name: 'STRIMZI_FULL_RECONCILIATION_INTERVAL_MS', value: '30000' }];
    const template = { spec: { nodeSelector: { [ZONE_LABEL]: ZONES[0] }, containers: [{ name, env }] } };
    const patch = JSON.stringify({ spec: { strategy: { type: 'Recreate', rollingUpdate: null }, template } });
    const { code, err } = this.api.run('patch', 'deployment', name, '-n', OPERATOR_NAMESPACE, '--patch', patch);
    if (code !== 0) throw new Error(err);
  }

  public async apply(declaration = this.declaration): Promise<void> {
    this.declaration = declaration;
    this.objects = declareReplicated(declaration.brokers);
    await this.strimzi.sync(this.objects);
    this.writer.follow();
  }

  public async remove(): Promise<void> {
    this.writer.close();
    await this.strimzi.remove();
  }

  public count(component: Component): number {
    const pools = this.objects.filter(({ kind }) => kind === 'KafkaNodePool');
    return pools.find(({ spec }) => spec.roles.includes(component))!.spec.replicas;
  }

  public pods(component?: Component): Selection {
    const labels = component ? `strimzi.io/pool-name=${CLUSTER}-${component}` : 'strimzi.io/pool-name';
    return { ...super.pods(), labels };
  }

  public podName(component: Component, ordinal: number): string {
    return `${CLUSTER}-${CLUSTER}-${component}-${FIRST_NODE_IDS[component] + ordinal}`;
  }

  public claimName(component: Component, ordinal: number): string {
    return `data-0-${this.podName(component, ordinal)}`;
  }

  public async restart(component: Component): Promise<void> {
    for (const pod of await this.members(component)) {
      await this.api.patch(pod, { metadata: { annotations: { 'strimzi.io/manual-rolling-update': 'true' } } });
    }
  }

  public admin(script: string): Promise<{ code: number; out: string; err: string }> {
    return this.run(`${ADMIN_FUNCTIONS}\n${script}`, 120);
  }
}
