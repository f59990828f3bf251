import { writeFileSync } from 'fs';
import { join } from 'path';
import { Checkout } from './checkout';
import { decodeManifestFile } from '../../../src/core/manifests/read/folder';
import { statefulSet } from '../model/manifests';

const GIT_CRYPT = Buffer.from('\0GITCRYPT\0\xfe\xa0\xd6', 'latin1');

let repo: Checkout;
beforeEach(() => {
  repo = new Checkout();
  repo.write('db.yaml', statefulSet('db', 'postgres:17'));
  repo.commit();
});
afterEach(() => repo.remove());

test.each([
  ['git-crypt', GIT_CRYPT],
  ['age', '-----BEGIN AGE ENCRYPTED FILE-----\nYWdl\n'],
  ['SOPS', 'apiVersion: ENC[AES256_GCM,data:YQ==,type:str]\nkind: ENC[AES256_GCM,data:YQ==,type:str]\n'],
])('a file of %s is listed as encrypted', (tool, content) => {
  writeFileSync(join(repo.root, 'locked.yaml'), content);
  expect(repo.survives().out).toContain(`not judged: it is encrypted with ${tool}\n  locked.yaml\n`);
  expect(repo.check().out).toContain(`encrypted with ${tool}`);
});

test('a Secret of which SOPS has encrypted only the data is read', () => {
  const data = { password: 'ENC[AES256_GCM,data:YQ==,type:str]' };
  repo.write('login.yaml', { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'login' }, data });
  expect(repo.check().out).toContain('Secret login');
});

test('outside of a repository, the error names the tool', () => {
  expect(() => decodeManifestFile('locked.yaml', GIT_CRYPT)).toThrow('encrypted with git-crypt');
});
