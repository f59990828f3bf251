// Scales a consumer on the lag of its group with KEDA, which must be installed in the namespace `keda`.
//
// `kubectl get scaledobject,hpa` shows whether the ScaledObject is ready, and `kubectl describe scaledobject` shows why not:
// - `client has run out of available brokers`: the namespace or the labels in admit() are not those of KEDA's operator.
// - `error describing topics`: the sync Job has not created the topic or the ACLs yet. KEDA tries again.
import { ApiObject, Chart } from 'cdk8s';
import { Deployment, Namespaces, Pods } from 'cdk8s-plus-27';
import { KafkaCluster, KafkaVariables } from 'cdk8s-data';

export function addAutoscaledConsumer(chart: Chart, events: KafkaCluster): void {
  const group = 'invoices';
  const payments = events.addTopic('payments', { partitions: 6 });
  const invoices = new Deployment(chart, 'invoices', { containers: [{ image: 'registry.example.com/invoices:1' }] });
  const user = payments.grantConsume(invoices, { group, variables: KafkaVariables.LIBRDKAFKA });

  // Omits `replicas`, which each apply would otherwise reset.
  invoices.markHasAutoscaler();

  // KEDA's operator reads the offsets itself, so the brokers' NetworkPolicies must admit it.
  const namespaces = Namespaces.select(chart, 'keda-namespace', { names: ['keda'] });
  events.admit(Pods.select(chart, 'keda', { labels: { app: 'keda-operator' }, namespaces }), user);

  // It authenticates with the consumer's certificate, and reads the Secret again after any error, so also after a renewal.
  // On Strimzi, the keys are `user.crt` and `user.key`, and `ca.crt` is in the Secret `events.caSecretName`.
  // A login with a password has the parameters `username` and `password`, and needs `sasl` in the trigger's metadata.
  const login = new ApiObject(chart, 'invoices-login', {
    apiVersion: 'keda.sh/v1alpha1',
    kind: 'TriggerAuthentication',
    spec: {
      secretTargetRef: [
        { parameter: 'ca', name: user.secretName, key: 'ca.crt' },
        { parameter: 'cert', name: user.secretName, key: 'tls.crt' },
        { parameter: 'key', name: user.secretName, key: 'tls.key' },
      ],
    },
  });

  new ApiObject(chart, 'invoices-lag', {
    apiVersion: 'keda.sh/v1alpha1',
    kind: 'ScaledObject',
    spec: {
      scaleTargetRef: { name: invoices.name },
      minReplicaCount: 1,
      maxReplicaCount: payments.options.partitions, // further consumers would get no partition
      triggers: [
        {
          type: 'kafka',
          authenticationRef: { name: login.name },
          metadata: {
            bootstrapServers: events.bootstrapServers(user),
            tls: 'enable',
            topic: payments.topicName,
            consumerGroup: group,
            lagThreshold: '100', // for each replica; keep it above the records that one reads between two commits
            offsetResetPolicy: 'earliest', // the consumer's auto.offset.reset
          },
        },
      ],
    },
  });
}
