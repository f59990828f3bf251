import { isRaised, isWithin } from '../../../support/settings/comparisons';
import { needsReview, SettingsTable } from '../../../support/settings/table';

export const RABBITMQ_SETTINGS: SettingsTable = {
  // also https://www.rabbitmq.com/docs/partitions
  manual: 'https://www.rabbitmq.com/docs/configure',
  program: /^rabbitmq-server$/,
  prefix: /^rabbitmq\./,
  folders: 'mnesia_dir mnesia_base nodename node_name',
  rules: [
    {
      names: 'cluster_partition_handling',
      harm: needsReview('both sides of a network partition may accept messages, of which one side loses its own'),
    },
    { names: 'max_message_size', isHarmless: isRaised() },
    { names: 'vm_memory_high_watermark.relative', isHarmless: isWithin(0.1, 0.9) },
  ],
  harmless: `
    log.* logs heartbeat *handshake_timeout consumer_timeout channel_max connection_max tcp_listen_options.*
    num_acceptors.* collect_statistics* prometheus.return_per_object_metrics management.rates_mode
    vm_memory_high_watermark.absolute total_memory_available_override_value disk_free_limit.*`,
};
