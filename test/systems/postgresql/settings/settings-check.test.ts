import { declare } from '../declare';

const withConfig = (name: string, value: string) => () => declare({ config: { [name]: value } });

test.each([
  ['checkpoint_timeout', '10', 'in the unit s', ['10min', '30s']],
  ['checkpoint_timeout', '2d', 'from 30s to 1d', ['1d']],
  ['checkpoint_completion_target', '90', 'from 0 to 1', ['1']],
  ['autovacuum_naptime', '500ms', 'from 1s to', ['1s']],
  ['work_mem', '16', 'in the unit kB', ['16MB', '64kB']],
  ['shared_buffers', '64kB', 'from 128kB to', ['128kB']],
  ['random_page_cost', '-1', '0 or more', ['0']],
  ['statement_timeout', '30d', 'from 0 to', ['2147483647ms']],
  ['max_connections', '3', 'the 3 reserved connections', ['23']],
  ['min_wal_size', '16MB', 'two WAL segments', ['32MB']],
])('%s: %s is refused, and its fixes pass', (name, value, range, fixes) => {
  expect(withConfig(name, value)).toThrow(range);
  for (const fix of fixes) {
    expect(withConfig(name, value)).toThrow(`${name}: '${fix}'`);
    expect(withConfig(name, fix)).not.toThrow();
  }
});

test.each([
  ['log_file_mode', '0640'],
  ['log_min_duration_statement', '-1'],
  ['vacuum_cost_delay', '500us'],
  ['checkpoint_timeout', '0.5 min'],
])('%s: %s is in range', (name, value) => {
  expect(withConfig(name, value)).not.toThrow();
});
