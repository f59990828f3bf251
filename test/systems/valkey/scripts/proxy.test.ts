import { Pod } from './pod';

test.each([['', 3300], ['maxclients 1000\n', 300]])('with the settings %j, three proxies leave connections for the health checks', (settings, each) => {
  const pod = new Pod();
  pod.write('files/valkey.conf', settings);
  pod.command('bin/haproxy');
  pod.start('proxy.sh');
  const limits = pod.read('tmp/haproxy.cfg').match(/(?<=^ {2}server .* maxconn )\d+$/gm);
  pod.remove();
  expect(limits).toEqual(Array(7).fill(String(each)));
});
