import { SettingsTable } from '../../../support/settings/table';

export const CONSUL_SETTINGS: SettingsTable = {
  manual: 'https://developer.hashicorp.com/consul/docs/reference/agent/configuration-file',
  program: /^(consul|agent)$/,
  prefix: /^consul\./,
  folders: 'data-dir',
  rules: [],
  harmless: 'log_json telemetry.* limits.http_max_conns_per_client limits.*_timeout disable_update_check',
};
