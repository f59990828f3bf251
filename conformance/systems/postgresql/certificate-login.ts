// Logs in with a copied key, from the pod of a client.
import { Client, Outcome, PATIENCE_SECONDS } from './client';
import { PSQL } from './witness';
import { LeakedKey } from '../../certificates/leaked-key';
import { expected } from '../../harness/guarantees/broken';
import { poll } from '../../harness/poll';

const WITH_KEY = `umask 077
printf %s "$1" > /tmp/leaked.crt
printf %s "$2" > /tmp/leaked.key
PGSSLCERT=/tmp/leaked.crt PGSSLKEY=/tmp/leaked.key exec ${PSQL} --no-psqlrc --no-password --command "$3" "$4"`;

const SLEEP = 'SELECT pg_sleep(900)';

export class CertificateLogin {
  /** `connection`: a connection string. Its other settings come from the client's grant. */
  public constructor(
    private readonly client: Client,
    private readonly leaked: LeakedKey,
    private readonly connection: string,
  ) {}

  /** Returns whether the server accepts the key. Throws an error if the login fails for another reason. */
  public async works(): Promise<boolean> {
    const { code, err } = await this.run('SELECT 1');
    if (code !== 0 && !/alert (unknown ca|decrypt error)/.test(err)) {
      throw new Error(`the login failed for another reason than the certificate: ${err}`);
    }
    return code === 0;
  }

  /**
   * Opens a session that outlasts the client's command. Returns a function that checks whether the session is open.
   * @param asSuperuser runs SQL, and returns its output
   */
  public async openSession(asSuperuser: (sql: string) => Promise<string>): Promise<() => Promise<boolean>> {
    const count = `SELECT count(*) FROM pg_stat_activity WHERE query = '${SLEEP}'`;
    const isOpen = async () => (await asSuperuser(count)) === '1';
    const { code, err } = await this.run(SLEEP, `(${WITH_KEY}) > /dev/null 2>&1 &`);
    expected(code === 0, `the session did not start: ${err}`);
    await poll('the session is open', isOpen, { seconds: PATIENCE_SECONDS });
    return isOpen;
  }

  private run(sql: string, script = WITH_KEY): Promise<Outcome> {
    return this.client.run('bash', '-c', script, 'bash', this.leaked.cert, this.leaked.key, sql, this.connection);
  }
}
