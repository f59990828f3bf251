import { isLonger, isRaised, OFF_IS_SAFER } from '../../../support/settings/comparisons';
import { deletesEarlier, lowersDurability, SettingsTable } from '../../../support/settings/table';

export const REDPANDA_SETTINGS: SettingsTable = {
  manual: 'https://docs.redpanda.com/current/reference/properties/',
  program: /^(rpk|redpanda|start)$/,
  prefix: /^redpanda\./,
  folders: 'data_directory',
  rules: [
    {
      names: 'unsafe-bypass-fsync=false',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('a crash of the node loses acknowledged records'),
    },
    {
      names: 'log_retention_ms=604800000 delete_retention_ms=604800000',
      isHarmless: isLonger('-1'),
      harm: deletesEarlier('the brokers may delete records earlier, in each topic without its own setting for that'),
    },
    // a broker refuses to start with fewer cores than before
    { names: 'smp memory', isHarmless: isRaised() },
  ],
  harmless: 'kafka_connections_max* kafka_connection_rate_limit enable_metrics_reporter',
};
