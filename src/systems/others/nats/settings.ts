import { isWithin, isRaised } from '../../../support/settings/comparisons';
import { needsReview, SettingsTable } from '../../../support/settings/table';

export const NATS_SETTINGS: SettingsTable = {
  manual: 'https://docs.nats.io/running-a-nats-service/configuration',
  program: /^nats-server$/,
  folders: 'sd store_dir jetstream.store_dir',
  rules: [
    {
      names: 'jetstream.max_file_store jetstream.max_file jetstream.max_memory_store jetstream.max_mem',
      isHarmless: isRaised(),
      harm: needsReview('the server does not load streams that reserve more than this'),
    },
    { names: 'max_payload=1MB', isHarmless: isRaised() },
    { names: 'max_connections', isHarmless: isWithin(10) },
  ],
  harmless: `
    debug trace trace_verbose logtime logtime_utc D V DV ping_interval ping_max write_deadline max_pending
    lame_duck_duration lame_duck_grace_period`,
};
