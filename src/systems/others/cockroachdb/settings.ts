import { memoryRule } from '../../../support/settings/common';
import { needsReview, SettingsTable } from '../../../support/settings/table';

export const COCKROACHDB_SETTINGS: SettingsTable = {
  manual: 'https://www.cockroachlabs.com/docs/stable/cockroach-start',
  program: /^(cockroach|start)$/,
  rules: [
    { names: 'max-offset', harm: needsReview('all nodes must tolerate the clock offset that they really have') },
    memoryRule('cache max-sql-memory max-go-memory max-tsdb-memory'),
  ],
  harmless: 'logtostderr vmodule max-disk-temp-storage',
};
