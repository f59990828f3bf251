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

test("a user with all channels publishes to each but the Sentinels'", () => {
  const { file } = sessions({}, (cache) => {
    cache.addUser('report').allowChannels('news*');
    cache.addUser('shop').allowChannels('*');
  });
  const [report, shop] = file('users').split('\n');
  const patterns = / -publish \(\+publish &(.*)\)$/.exec(shop)![1];
  const allowed = new RegExp(`^(${patterns.replace(/ &/g, '|').replace(/\?/g, '.').replace(/\*/g, '.*')})$`);
  const channels = ['news', '', '__', '__keyspace', '__sentinel__:hell', '__sentinel__:hello', '__sentinel__:hello2'];
  expect(channels.filter((channel) => !allowed.test(channel))).toEqual(['__sentinel__:hello']);
  expect(report).not.toContain('publish');
});
