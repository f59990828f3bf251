import { Sandbox } from '../../../render/builtin/scripts/sandbox';

let job: Sandbox;
beforeEach(() => {
  job = new Sandbox({ INITIALIZED_MAP: 'events-initialized', SERVICE: 'events', WAIT_SECONDS: '0' });
  Object.assign(job.environment, { API_DIR: job.path('account'), API_PAUSE_SECONDS: '0' });
  job.write('account/token', 'token');
  job.write('account/namespace', 'orders');
});
afterEach(() => job.remove());

/** Runs the task against an API server that lists servers with this readiness, and answers a creation with `post`. */
function record(servers: boolean[], post = 201, environment = {}) {
  const endpoints = servers.map((ready) => ({ conditions: { ready, serving: true } }));
  job.write('slices', JSON.stringify({ items: [{ endpoints }] }));
  job.command('bin/openssl', {
    run: `
      read -r method path _
      case "$method $path" in
        'GET '*/orders/endpointslices?labelSelector=kubernetes.io/service-name=events) echo 'HTTP/1.0 200 OK'; cat '${job.path('slices')}' ;;
        'POST /api/v1/namespaces/orders/configmaps') tail -n 1 >'${job.path('created')}'; echo 'HTTP/1.0 ${post} Status' ;;
        'PATCH /api/v1/namespaces/orders/configmaps/events-initialized') tail -n 1 >>'${job.path('patches')}'; echo 'HTTP/1.0 200 OK' ;;
      esac`,
  });
  return job.runBeside(['render/builtin/scripts', 'workloads/cluster/scripts'], 'record.sh', environment);
}

test('a Ready server is recorded in a ConfigMap that no prune of the cluster selects', () => {
  expect(record([false, true]).code).toBe(0);
  expect(JSON.parse(job.read('created'))).toEqual({
    metadata: { name: 'events-initialized', labels: { 'app.kubernetes.io/managed-by': 'cdk8s-data' } },
  });
  expect(job.read('patches')).toBe('{"data":{"initialized":"true"}}');
});

test.each([[[]], [[false, false]]])('with the servers %j nothing is recorded, so that they can start', (servers) => {
  expect(record(servers)).toMatchObject({ code: 1, out: 'waiting: no server is Ready\n' });
  expect(job.has('created')).toBe(false);
});

test('the word of initializeAgain is added to an existing record', () => {
  expect(record([true], 409, { INITIALIZE_AGAIN: 'lost' }).code).toBe(0);
  expect(job.read('patches')).toContain('{"data":{"initialized-lost":"true"}}');
});

test('the task fails if it may not create the record', () => {
  expect(record([true], 403)).toMatchObject({ code: 1, out: expect.stringContaining('(status: 403)') });
});
