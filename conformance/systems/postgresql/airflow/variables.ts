// A client of Airflow's REST API for variables, which Airflow encrypts in its database.
import { createHmac, randomUUID } from 'crypto';

const TIMEOUT_MS = 20_000;
const PAGE_SIZE = 100;

/** Signs a token as Airflow's own login does. */
function adminToken(secret: string): string {
  const now = Math.floor(Date.now() / 1000);
  const claims = {
    sub: 'admin',
    role: 'admin',
    aud: 'apache-airflow',
    jti: randomUUID(),
    iat: now,
    nbf: now,
    exp: now + 600,
  };
  const text = [{ alg: 'HS512', typ: 'JWT' }, claims]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  return `${text}.${createHmac('sha512', secret).update(text).digest('base64url')}`;
}

export class Variables {
  /** `findServer` returns the `host:port` for the next request. */
  public constructor(
    private readonly jwtSecret: string,
    private readonly findServer: () => Promise<string>,
  ) {}

  public async write(key: string, value: string): Promise<void> {
    await this.request('variables', { key, value });
  }

  public async readAll(): Promise<Map<string, string>> {
    const all = new Map<string, string>();
    for (let offset = 0; all.size === offset; offset += PAGE_SIZE) {
      const { variables } = await this.request(`variables?limit=${PAGE_SIZE}&offset=${offset}`);
      for (const { key, value } of variables) all.set(key, value);
    }
    return all;
  }

  public async version(): Promise<string> {
    return (await this.request('version')).version;
  }

  private async request(path: string, body?: object) {
    const answer = await fetch(`http://${await this.findServer()}/api/v2/${path}`, {
      method: body ? 'POST' : 'GET',
      headers: { 'Authorization': `Bearer ${adminToken(this.jwtSecret)}`, 'Content-Type': 'application/json' },
      body: body && JSON.stringify(body),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${path}: ${answer.status} ${text}`);
    return JSON.parse(text);
  }
}
