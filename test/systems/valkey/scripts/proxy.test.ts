import { Pod } from './pod';

test.each([
  ['maxclients 10000\n', 3300],
  ['maxclients 1000\n', 300],
])('with the settings %j, three proxies leave connections for the health checks', (settings, each) => {
  const pod = new Pod();
  pod.write('files/valkey.conf', settings);
  pod.command('bin/haproxy');
  pod.start('proxy.sh');
  const limits = pod.read('tmp/haproxy.cfg').match(/(?<=^ {2}server .* maxconn )\d+$/gm);
  pod.remove();
  expect(limits).toEqual(Array(7).fill(String(each)));
});

test('a port without TLS gets a second section, which checks the servers over TLS and shares their connections', () => {
  const pod = new Pod();
  pod.write('files/valkey.conf', 'port 6381\nmaxclients 10000\n');
  pod.command('bin/haproxy');
  pod.start('proxy.sh');
  const [, primary, plain] = pod.read('tmp/haproxy.cfg').split(/^listen /m);
  pod.remove();
  expect(primary).toMatch(/bind :+6380[^]*server 0 \S+:6379 port 6379 .* maxconn 1650$/m);
  expect(plain).toMatch(/tcp-check send[^]*bind :+6382[^]*server 0 \S+:6381 port 6379 .* maxconn 1650$/m);
});

test('clients leave connections for the probes, also with few files', () => {
  const pod = new Pod();
  pod.write('files/valkey.conf', 'port 6381\nmaxclients 10000\n');
  pod.write('files/limited.sh', 'ulimit -n 2000\n. "$FILES/proxy.sh"\n');
  pod.command('bin/haproxy');
  pod.start('limited.sh');
  const configuration = pod.read('tmp/haproxy.cfg');
  pod.remove();
  expect(configuration.match(/(?<=^ {2}maxconn )\d+$/gm)).toEqual(['450', '450', '50']);
  expect(configuration).toMatch(
    /^frontend state\n {2}bind :+6383[^]*be_conn_free\(primary\)[^]*be_conn_free\(plain\)/m,
  );
});
