import { execFileSync } from 'child_process';
import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';

const SOURCES = join(__dirname, '../../../src');
const read = (file: string) => readFileSync(join(SOURCES, file), 'utf8');
/** Whether a script sources the shared store.sh or calls its function. That file then chooses the region. */
const usesSharedScript = (file: string) => /\/store\.sh"$|\$\(list_store /m.test(read(file));
const SCRIPTS = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' }).filter(
  (file) => file.endsWith('.sh') && read(file).includes('"$RCLONE"') && !usesSharedScript(file),
);

/** Runs the lines of a script that choose the region, and returns the region that rclone gets. */
function regionOf(script: string, variables: Record<string, string>): string {
  const [lines] = /^if .*provider=AWS.*\n(.*\n)*?fi$/m.exec(read(script)) ?? [''];
  return execFileSync('bash', ['--norc', '-uc', `${lines}\nprintenv RCLONE_S3_REGION || true`], {
    env: { PATH: process.env.PATH, ...variables },
    encoding: 'utf8',
  }).trim();
}

test.each(SCRIPTS)(
  '%s gives rclone the region of the pod, but only for Amazon S3 and unless the user has set one',
  (script) => {
    const amazon = { BACKUPS: ':s3,provider=AWS,env_auth:bucket' },
      region = { AWS_REGION: 'eu-central-1' };
    expect([
      regionOf(script, { ...amazon, ...region }),
      regionOf(script, amazon),
      regionOf(script, { ...amazon, ...region, RCLONE_S3_REGION: 'us-west-2' }),
      regionOf(script, { BACKUPS: ':s3,provider=Other,env_auth:bucket', ...region }),
    ]).toEqual(['eu-central-1', '', 'us-west-2', '']);
  },
);
