import { SettingsTable } from '../../../support/settings/table';

export const MINIO_SETTINGS: SettingsTable = {
  manual: 'https://github.com/minio/minio/blob/master/docs/config/README.md',
  program: /^(minio|server)$/,
  prefix: /^minio\./,
  folders: 'data_dir',
  rules: [],
  harmless: `
    quiet json browser browser_* console-address prometheus_* update api_requests_max api_requests_deadline
    scanner_speed logger_webhook_*`,
};
