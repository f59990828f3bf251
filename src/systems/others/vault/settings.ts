import { needsReview, SettingsTable } from '../../../support/settings/table';

/** Vault and OpenBao. */
export const VAULT_SETTINGS: SettingsTable = {
  manual: 'https://developer.hashicorp.com/vault/docs/configuration',
  program: /^(vault|bao|server)$/,
  prefix: /^(vault|bao)\./,
  folders: 'raft_path storage.raft.path storage.file.path',
  rules: [{ names: 'seal.*', harm: needsReview('another seal opens the data only after a seal migration') }],
  harmless: 'log_requests_level telemetry.* ui cache_size default_max_request_duration listener.tcp.http_*_timeout',
};
