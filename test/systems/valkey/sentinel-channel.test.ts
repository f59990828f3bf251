import { sessions } from './sessions';
import { warningsOf } from '../../workloads/training/declare';

const warning = (channels: string, replicas = 3) =>
  warningsOf(() => sessions({ replicas }, (cache) => cache.addUser('shop').allowChannels(channels)));

test.each(['*:*', '__*', '?*', '**o*', '[^a-z]*[p-n]', '\\__sentinel__:hello'])(
  "the pattern %s includes the Sentinels' channel, and gets a warning",
  (pattern) => expect(warning(pattern)).toContain('lets the user publish to __sentinel__:hello'),
);

test.each(['*', 'news:*', '__keyevent@*', '[^_]*', '*hello?', '\\*'])('the pattern %s gets no warning', (pattern) => {
  expect(warning(pattern)).not.toContain('__sentinel__');
});

test('one instance has no Sentinels, and gets no warning', () => {
  expect(warning('*:*', 1)).not.toContain('__sentinel__');
});
