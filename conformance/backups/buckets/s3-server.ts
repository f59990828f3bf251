// An S3 server on loopback, with versioning, Object Lock and bucket policies.
import { hash } from 'crypto';
import { mkdirSync } from 'fs';
import { join } from 'path';
import { Environment, Programs } from './programs';
import { freePort } from '../../harness/local-servers';

const SECRET_KEY = 'only-for-tests';
const XMLNS = 'xmlns="http://s3.amazonaws.com/doc/2006-03-01/"';
const LOCK = '<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>90</Days></DefaultRetention></Rule>';

/** The permissions of the users, as docs/stores.md lists them. `owner` has all. */
const READ = ['s3:ListBucket', 's3:GetObject'];
const WRITE = [...READ, 's3:PutObject', 's3:AbortMultipartUpload'];
const PERMISSIONS = { reader: READ, appender: WRITE, writer: [...WRITE, 's3:DeleteObject'] };

export type User = keyof typeof PERMISSIONS | 'owner';
export type Protection = 'plain' | 'versioned' | 'locked';

export class S3Server {
  /** It uses the files tls.crt, tls.key and ca.crt in the folder of the programs. */
  public static async start(programs: Programs): Promise<S3Server> {
    const address = `127.0.0.1:${await freePort()}`;
    const [objects, versions, users] = ['objects', 'versions', 'users'].map((name) =>
      mkdirSync(join(programs.folder, name), { recursive: true })!,
    );
    const tls = [`--cert=${programs.folder}/tls.crt`, `--key=${programs.folder}/tls.key`];
    const backend = ['posix', `--versioning-dir=${versions}`, objects];
    const server = new S3Server(programs, `https://${address}`);
    await programs.startServer(
      ['versitygw', `--port=${address}`, ...tls, `--iam-dir=${users}`, ...backend],
      () => server.request('GET', ''),
      { ROOT_ACCESS_KEY: 'owner', ROOT_SECRET_KEY: SECRET_KEY },
    );
    for (const user of Object.keys(PERMISSIONS)) {
      const account = `<Account><Access>${user}</Access><Secret>${SECRET_KEY}</Secret><Role>user</Role></Account>`;
      server.request('PATCH', 'create-user', account);
    }
    return server;
  }

  private buckets = 0;

  private constructor(
    private readonly programs: Programs,
    public readonly endpoint: string,
  ) {}

  /** Returns the name of a new bucket. */
  public createBucket(protection: Protection): string {
    const bucket = `${protection}-${++this.buckets}`;
    this.request('PUT', bucket, '', [`x-amz-bucket-object-lock-enabled: ${protection === 'locked'}`]);
    if (protection === 'versioned') {
      this.request('PUT', `${bucket}?versioning=`, document('VersioningConfiguration', '<Status>Enabled</Status>'));
    } else if (protection === 'locked') {
      const enabled = '<ObjectLockEnabled>Enabled</ObjectLockEnabled>';
      this.request('PUT', `${bucket}?object-lock=`, document('ObjectLockConfiguration', enabled + LOCK));
    }
    const statements = Object.entries(PERMISSIONS).map(([user, actions]) => ({
      Effect: 'Allow',
      Principal: { AWS: [user] },
      Action: actions,
      Resource: [`arn:aws:s3:::${bucket}`, `arn:aws:s3:::${bucket}/*`],
    }));
    this.request('PUT', `${bucket}?policy=`, JSON.stringify({ Version: '2012-10-17', Statement: statements }));
    return bucket;
  }

  /** Returns the keys of the objects that clients see. */
  public currentKeys(bucket: string): string[] {
    return [...this.request('GET', bucket).matchAll(/<Key>(.*?)<\/Key>/g)].map(([, key]) => key);
  }

  /** Returns the keys of all versions that have data, also behind a delete marker. */
  public versionedKeys(bucket: string): string[] {
    const listing = this.request('GET', `${bucket}?versions=`);
    return [...listing.matchAll(/<Version>.*?<Key>(.*?)<\/Key>/g)].map(([, key]) => key);
  }

  /** Removes all delete markers, as docs/stores.md describes it. */
  public undelete(bucket: string): void {
    const listing = this.request('GET', `${bucket}?versions=`);
    for (const [, key, version] of listing.matchAll(/<DeleteMarker>.*?<Key>(.*?)<.*?<VersionId>(.*?)</g)) {
      this.request('DELETE', `${bucket}/${key}?versionId=${version}`);
    }
  }

  public deleteObject(bucket: string, key: string): void {
    this.request('DELETE', `${bucket}/${key}`);
  }

  /** Returns the variables with which rclone logs in. */
  public login(user: User): Environment {
    return { AWS_ACCESS_KEY_ID: user, AWS_SECRET_ACCESS_KEY: SECRET_KEY, RCLONE_CA_CERT: 'ca.crt' };
  }

  private request(method: string, path: string, body = '', headers: string[] = []): string {
    const checksums = [`x-amz-content-sha256: ${hash('sha256', body)}`, `content-md5: ${hash('md5', body, 'base64')}`];
    const command = ['curl', '--silent', '--show-error', '--fail-with-body', '--cacert', 'ca.crt', '--request', method];
    command.push('--aws-sigv4', 'aws:amz:us-east-1:s3', '--user', `owner:${SECRET_KEY}`, '--data-binary', body);
    for (const header of ['content-type: application/xml', ...checksums, ...headers]) {
      command.push('--header', header);
    }
    return this.programs.run([...command, `${this.endpoint}/${path}`]);
  }
}

function document(root: string, content: string): string {
  return `<${root} ${XMLNS}>${content}</${root}>`;
}
