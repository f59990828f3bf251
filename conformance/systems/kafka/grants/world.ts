// Applies the steps of a history, and compares the broker's answers to each user with the declaration, and with the
// output of `cdk8s-data access`.
import { readFileSync } from 'fs';
import { join } from 'path';
import { BALLAST, declare, NAMESPACE, OPERATOR, principalOf, secretOf } from './declaration';
import { aclsOf, Step, TOPICS, User } from './history';
import { listedRequests } from './listed';
import { expected } from '../../../harness/guarantees/broken';
import { Api, KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../../harness/kubernetes/namespace';
import { condition } from '../../../harness/kubernetes/status';
import { listedRights } from '../../../harness/listed-rights';
import { CLUSTER } from '../declaration';
import { clientProperties } from '../experiments/client-files';
import { PATIENCE_SECONDS } from '../world';

/** No step declares it, so it keeps its login and its ACLs. */
const HAND_MADE: User = {
  name: 'by-hand',
  login: 'own Secret',
  password: 'made-by-hand',
  grants: [{ kind: 'consume', topic: TOPICS[0] }],
};

const ADMIN: User = { name: 'admin', login: 'certificate', password: '' };

export class GrantsWorld {
  private objects: KubeObject[] = [];
  /** Clients keep their credentials when a Secret is deleted. */
  private readonly secrets = new Map<string, Record<string, string>>();

  public constructor(private readonly api: Api) {}

  /** Applies a step without pruning. Its Job must succeed, or fail in its first pod and name the broken Secret. */
  public async apply(step: Step): Promise<void> {
    await this.api.apply(namespaceOf(NAMESPACE));
    await this.writeSecrets(step);
    this.objects = declare(step);
    const { metadata, spec } = this.objects.find((o) => o.kind === 'Job' && o.metadata.name.includes('-sync-'))!;
    if (step.broken) spec.template.spec.containers[0].env.push({ name: 'SECRET_WAIT_SECONDS', value: '0' });
    await this.api.applyAll(this.objects);

    const hasEnded = (job: KubeObject) =>
      job.metadata.name === metadata.name && (job.status?.succeeded > 0 || condition(job, 'Failed'));
    const jobs = await this.api.until(
      `the Job ${metadata.name} has ended`,
      { apiVersion: 'batch/v1', kind: 'Job', namespace: NAMESPACE },
      (all) => all.some(hasEnded),
      PATIENCE_SECONDS,
    );
    const { status } = jobs.find(hasEnded)!;
    const labels = `batch.kubernetes.io/job-name=${metadata.name}`;
    const [pod] = await this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE, labels });
    const log = await this.api.logs(NAMESPACE, pod.metadata.name);
    if (step.broken) {
      const namesUser = log.includes(`password not changed: user ${step.broken.user}:`);
      expected(status.failed === 1 && namesUser, `the Job did not fail once with the user's name: ${log}`);
    } else {
      expected(status.succeeded > 0, `the Job has failed: ${log}`);
    }
  }

  /** Creates a user with Kafka's tools. */
  public async addHandMadeUser(): Promise<void> {
    const script = `set -e
printf %s "$0" > /tmp/admin.properties
tool() { /opt/kafka/bin/$1 --bootstrap-server ${CLUSTER}.${NAMESPACE}.svc:9092 --command-config /tmp/admin.properties "\${@:2}"; }
tool kafka-configs.sh --alter --entity-type users --entity-name "$1" --add-config "SCRAM-SHA-512=[password=$2]"
tool kafka-acls.sh --add --allow-principal "User:$1" --consumer --topic "$3" --group "$3"`;
    const { name, password } = HAND_MADE;
    await this.runAsClient(['bash', '-c', script, await this.propertiesOf(ADMIN), name, password, TOPICS[0]]);
  }

  /** Checks that exactly the logins and ACLs of the step work, and that `access` lists them. */
  public async verify(step: Step): Promise<void> {
    const users = [...step.users, HAND_MADE];
    const declared = [...users, BALLAST].flatMap((user) =>
      aclsOf(user).map((acl) => `${principalOf(user)} has ${acl}`),
    );
    for (const user of users) {
      // Kafka has no revocation list, so a revoked certificate connects, and may do nothing.
      if (user.grants || user.login === 'certificate') declared.push(`${user.name} logs in`);
      declared.push(...aclsOf(user).map((acl) => `${user.name} may ${acl}`));
    }
    const found = await this.observe([...users, OPERATOR]);
    const surplus = found.filter((line) => !declared.includes(line) && !line.includes(OPERATOR.name));
    const missing = declared.filter((line) => !found.includes(line));
    expected(surplus.length === 0, `not declared: ${surplus.join('; ')}`);
    expected(missing.length === 0, `declared, but refused: ${missing.join('; ')}`);

    const rights = listedRights(declare(step));
    const listed = [...users, OPERATOR].flatMap(({ name }) => listedRequests(name, rights));
    const permitted = found.filter((line) => line.includes(' may ') && !line.startsWith(HAND_MADE.name));
    const unlisted = permitted.filter((line) => !listed.includes(line));
    const refused = listed.filter((line) => !found.includes(line));
    expected(unlisted.length === 0, `permitted, but not listed by access: ${unlisted.join('; ')}`);
    expected(refused.length === 0, `listed by access, but refused: ${refused.join('; ')}`);
  }

  public remove(): Promise<void> {
    return removeAtOnce(this.api, NAMESPACE, this.objects, PATIENCE_SECONDS);
  }

  private async writeSecrets({ users, broken }: Step): Promise<void> {
    for (const user of users) {
      const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: secretOf(user), namespace: NAMESPACE } };
      const fault = broken?.user === user.name && broken.fault;
      if (fault === 'missing') {
        await this.api.delete(secret);
      } else if (user.login === 'own Secret') {
        await this.api.apply({ ...secret, data: { password: base64(fault ? 'another\n' : user.password) } });
      }
    }
  }

  /** Returns the lines of Access.java. Unlike the official image, the tested one can run a source file. */
  private async observe(users: User[]): Promise<string[]> {
    const clients: string[] = [];
    for (const user of [...users, ADMIN]) {
      clients.push(user.name, base64(await this.propertiesOf(user)));
    }
    const script = `printf %s "$0" > /tmp/Access.java
exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlog4j2.level=OFF -cp '/opt/kafka/libs/*' /tmp/Access.java "$@"`;
    const source = readFileSync(join(__dirname, 'Access.java'), 'utf8');
    return this.runAsClient(['bash', '-c', script, source, TOPICS.join(), ...clients]);
  }

  private async runAsClient(command: string[]): Promise<string[]> {
    const { code, out, err } = await this.api.exec(NAMESPACE, 'clients', 'clients', command, PATIENCE_SECONDS);
    if (code !== 0) throw new Error(`the clients have failed: ${err}`);
    return out.trim().split('\n');
  }

  private async propertiesOf(user: User): Promise<string> {
    const ca = await this.read(`${CLUSTER}-admin-tls`, 'ca.crt');
    const servers = `bootstrap.servers=${CLUSTER}.${NAMESPACE}.svc`;
    const secret = secretOf(user);
    if (user.login === 'certificate') {
      const certificate = await this.read(secret, 'tls.crt');
      return `${servers}:9092\n${clientProperties({ ca, certificate, key: await this.read(secret, 'tls.key') })}`;
    }
    const password = user.login === 'own Secret' ? user.password : await this.read(secret, 'password');
    // for JAAS, and again for the properties file
    const escaped = password.replace(/["\\]/g, '\\$&').replace(/\\/g, '\\\\');
    return `${servers}:9094\n${clientProperties({ ca, user: user.name, password: escaped })}`;
  }

  private async read(secret: string, key: string): Promise<string> {
    if (!this.secrets.has(secret)) {
      this.secrets.set(secret, (await this.api.get('v1', 'Secret', secret, NAMESPACE))!.data);
    }
    return Buffer.from(this.secrets.get(secret)![key], 'base64').toString();
  }
}

function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}
