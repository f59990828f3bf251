import { ON_IS_SAFER } from '../../../support/settings/comparisons';
import { lowersDurability, SettingsTable } from '../../../support/settings/table';

export const ZOOKEEPER_SETTINGS: SettingsTable = {
  manual: 'https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_configuration',
  program: /^(zkServer\.sh|start-foreground|zookeeper-server-start(\.sh)?|start-zookeeper)$/,
  prefix: /^(zoo|zookeeper)\./,
  folders: 'dataDir dataLogDir',
  rules: [
    {
      names: 'forceSync=yes',
      isHarmless: ON_IS_SAFER,
      harm: lowersDurability('a crash of several nodes loses acknowledged writes'),
    },
  ],
  harmless: `
    tickTime initLimit syncLimit maxClientCnxns maxCnxns minSessionTimeout maxSessionTimeout snapCount
    globalOutstandingLimit 4lw.commands.whitelist metricsProvider.* enable_prometheus_metrics`,
};
