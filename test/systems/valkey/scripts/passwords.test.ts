import { ADMIN_PASSWORD, Pod, sha256 } from './pod';

let pod: Pod;
beforeEach(() => pod = new Pod());
afterEach(() => pod.remove());

/** Runs the Job against an API server that has the administrator's Secret, and answers each creation with that status. */
function job(status: number, admin = ADMIN_PASSWORD) {
  pod.write('token', 'token');
  const refused = status === 201 ? 'exit 0' : `echo 'wget: server returned error: HTTP/1.1 ${status} Refused' >&2; exit 1`;
  pod.command('bin/wget',
    { when: '--post-file', run: `cat "$RUN/secret" >>"$RUN/posted"; echo >>"$RUN/posted"; ${refused}` },
    { out: JSON.stringify({ metadata: { fieldsV1: { 'f:password': {} } }, data: { password: Buffer.from(admin).toString('base64') } }, undefined, 2) });
  return pod.start('passwords.sh', [], { CLUSTER: 's', NAMESPACE: 'shop', USERS: 'report shop', TOKEN: pod.path('token') });
}

test.each([201, 409])('after the status %i, the passwords of users are derived from the stored one of the administrator', (status) => {
  expect(job(status)).toMatchObject({ code: 0, out: '' });
  expect(pod.read('tmp/posted').trim().split('\n').map((line) => JSON.parse(line)).map(({ metadata, stringData }) => [metadata.name, stringData.password])).toEqual([
    ['s-admin-password', expect.stringMatching(/^[0-9a-f]{64}$/)],
    ['s-report-password', sha256(`report:${ADMIN_PASSWORD}`)],
    ['s-shop-password', sha256(`shop:${ADMIN_PASSWORD}`)],
  ]);
});

test('a refused creation fails the Job', () => {
  expect(job(403)).toMatchObject({ code: 1, out: expect.stringContaining('s-admin-password: wget: server returned error: HTTP/1.1 403') });
});

test('a short password of the administrator is refused, because users could guess it from theirs', () => {
  expect(job(409, 'secret')).toMatchObject({ code: 1, out: expect.stringContaining('32 or more') });
});
