import { clusterLabelValue } from './alerts';
import { CLUSTER_LABEL } from './metrics';
import { Audience, ComponentKind, ComponentPlan, UpdateStrategy, WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { exporterPodOptions } from '../../../core/props/pod';
import { NOBODY_UID } from '../../../render/builtin/pods/pod-security';
import { credentialFolders, foldersToMountPlans } from '../../../workloads/cluster/clients/client-mounts';
import { GROUP_OFFSETS } from '../identity';
import { KafkaUser } from '../kafka-user';

/*
 * kafka_exporter, which reads the offsets of topics and consumer groups: https://github.com/danielqsj/kafka_exporter.
 * It is an ordinary client on every backend. Strimzi's `kafkaExporter` is a superuser, and has an open port.
 */

export const OFFSETS_PORT = { name: 'metrics', containerPort: 9308, audience: Audience.MONITORING };
const FOLDER = '/etc/kafka';

/** What the exporter needs to know of its cluster. */
export interface ExportedCluster {
  readonly plan: WorkloadPlan;
  readonly imageRegistry?: string;
}

/** Returns the exporter. It needs no filter, because Kafka shows it only the topics and groups of its ACLs. */
export function offsetsExporter(
  { plan, imageRegistry }: ExportedCluster,
  user: KafkaUser,
  bootstrapServers: string,
): ComponentPlan {
  const { _credentials: credentials, authentication } = user;
  const { systemName, secretName, trustSecretName, certificate, key, password } = credentials;
  const login = authentication.password
    ? ['--sasl.enabled', '--sasl.mechanism=scram-sha512', `--sasl.username=${systemName}`]
    : [`--tls.cert-file=${FOLDER}/user/${certificate}`, `--tls.key-file=${FOLDER}/user/${key}`];
  const { pod } = plan.components[0];
  const metricsUrl = `http://localhost:${OFFSETS_PORT.containerPort}/metrics`;
  return {
    name: GROUP_OFFSETS,
    kind: ComponentKind.DEPLOYMENT,
    replicas: 1,
    image: imageName(IMAGES.kafkaExporter, imageRegistry),
    command: [
      '/bin/kafka_exporter',
      `--kafka.server=${bootstrapServers}`,
      `--kafka.labels=${CLUSTER_LABEL}=${clusterLabelValue(plan)}`,
      '--tls.enabled',
      `--tls.ca-file=${FOLDER}/${trustSecretName === undefined ? 'user' : 'trust'}/ca.crt`,
      ...login,
    ],
    runAsUser: NOBODY_UID,
    resources: { cpuMillis: 20, memoryBytes: 128 * MIB },
    temporaryBytes: MIB,
    ports: [OFFSETS_PORT],
    secrets: foldersToMountPlans(credentialFolders('kafka', FOLDER, credentials)).secrets,
    ...(authentication.password && { secretVariables: [{ name: 'SASL_USER_PASSWORD', secretName, key: password }] }),
    readinessProbe: {
      command: [],
      httpGet: { path: '/healthz', port: OFFSETS_PORT.name },
      periodSeconds: 10,
      timeoutSeconds: 5,
    },
    // It reads its credentials and the CA only at its start, and keeps running when they have expired.
    livenessProbe: {
      command: ['sh', '-c', `wget -T 50 -qO- ${metricsUrl} | grep -q '^kafka_topic_partition_current_offset'`],
      periodSeconds: 180,
      timeoutSeconds: 60,
    },
    update: { strategy: UpdateStrategy.RECREATE },
    ...(pod && { pod: exporterPodOptions(pod) }),
  };
}
