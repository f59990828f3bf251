// Runs the step of docs/tasks/credentials.md that issues new certificates, against a simulated cert-manager.
import { execFileSync } from 'child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { commandsOfPage } from '../../conformance/certificates/runbook';

/** Each `sleep` is one tick. cert-manager writes the Secret at each tick up to LAST_WRITE, with only the new CA. */
const SIMULATION = `
tick=0
sleep() {
  tick=$((tick + 1))
  if ((tick <= LAST_WRITE)); then echo new > ca.crt; fi
}
kubectl() {
  case "$*" in
    *Issuing*) if ((tick < ISSUED)); then echo True; fi ;;
    *'get certificates'*) echo db-server-tls ;;
    *'delete secret'*) rm ca.crt ;;
    *'patch secret'*) [ -f ca.crt ] && cut -d '"' -f 6 <<< "$*" | base64 -d > ca.crt ;;
  esac
}
load() {
  while ((tick < LAST_WRITE)); do sleep 1; done
  cp ca.crt loaded.crt
}
`;

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'certificates-'));
  writeFileSync(join(folder, 'both.crt'), 'old\nnew\n');
  writeFileSync(join(folder, 'ca.crt'), 'old\nnew\n');
});
afterEach(() => rmSync(folder, { recursive: true }));

test.each([
  ['once', { ISSUED: '1', LAST_WRITE: '1' }],
  ['again after each conflict', { ISSUED: '5', LAST_WRITE: '5' }],
  ['again from a stale cache, just after the issuance', { ISSUED: '1', LAST_WRITE: '2' }],
])('members trust both CAs when cert-manager writes their Secret %s', (_, ticks) => {
  const { definitions, issue } = commandsOfPage();

  execFileSync('bash', ['-e', '-c', SIMULATION + definitions + issue], {
    cwd: folder,
    env: { PATH: process.env.PATH, ...ticks },
  });

  expect(readFileSync(join(folder, 'loaded.crt'), 'utf8')).toBe('old\nnew\n');
});
