import { Member } from './member';

let job: Member;
beforeEach(() => {
  job = new Member('broker', 0, { INITIALIZED_MAP: 'events-initialized', SERVICE: 'events', WAIT_SECONDS: '0' });
  Object.assign(job.environment, { API_DIR: job.path('account'), API_PAUSE_SECONDS: '0' });
  job.write('account/token', 'token');
  job.write('account/namespace', 'orders');
});
afterEach(() => job.remove());

/** Runs the task against an API server that answers with these codes, and lists brokers with this readiness. */
function record(brokers: boolean[], { get = 404, post = 201 } = {}) {
  const endpoints = brokers.map((ready) => ({ conditions: { ready, serving: true } }));
  job.write('slices', JSON.stringify({ items: [{ endpoints }] }));
  job.command('bin/openssl', {
    run: `
      read -r method path _
      case "$method $path" in
        'GET /api/v1/namespaces/orders/configmaps/events-initialized') echo 'HTTP/1.0 ${get} Status' ;;
        'GET '*/orders/endpointslices?labelSelector=kubernetes.io/service-name=events) echo 'HTTP/1.0 200 OK'; cat '${job.path('slices')}' ;;
        'POST /api/v1/namespaces/orders/configmaps') tail -n 1 >'${job.path('created')}'; echo 'HTTP/1.0 ${post} Status' ;;
      esac`,
  });
  return job.script('record');
}

test('a Ready broker is recorded in a ConfigMap that no prune of the cluster selects', () => {
  expect(record([false, true]).code).toBe(0);
  expect(JSON.parse(job.read('created'))).toEqual({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'events-initialized', labels: { 'app.kubernetes.io/managed-by': 'cdk8s-data' } },
    data: { name: 'events-initialized' },
  });
});

test.each([[[]], [[false, false]]])('with the brokers %j nothing is recorded, so that they can start', (brokers) => {
  expect(record(brokers)).toMatchObject({ code: 1, out: 'waiting: no broker is Ready\n' });
  expect(job.has('created')).toBe(false);
});

test('a recorded cluster needs no Ready broker', () => {
  expect(record([], { get: 200 }).code).toBe(0);
  expect(job.has('created')).toBe(false);
});

test('a record that another Job has just created counts', () => {
  expect(record([true], { post: 409 }).code).toBe(0);
});

test('the task fails if it may not create the record', () => {
  expect(record([true], { post: 403 })).toMatchObject({ code: 1, out: expect.stringContaining('(status: 403)') });
});
