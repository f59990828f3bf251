// The experiments with an existing Kafka. Each returns its measurements, or throws an error.
import { Commit, CONNECTED, declareFinance, declareShop, FINANCE, SHOP } from './declaration';
import { FOREIGN_APPLICATION, FOREIGN_SETUP, HOST, INTERNAL, passwordOf, PROVIDER, SERVER } from './server';
import { expected } from '../../harness/guarantees/broken';
import { Api, KubeObject } from '../../harness/kubernetes/api';
import { condition } from '../../harness/kubernetes/status';
import { Figures, seconds } from '../../harness/record';
import { World } from '../../shop/world';

/** A Job starts up to 25 JVMs, beside those of two brokers and three clients. */
const JOB_SECONDS = 900;

const INSPECT = `import os
from confluent_kafka.admin import AdminClient, ConfigResource
names = ["bootstrap.servers", "security.protocol", "ssl.ca.location", "ssl.certificate.location", "ssl.key.location"]
admin = AdminClient({name: os.environ["KAFKA_" + name.upper().replace(".", "_")] for name in names})
for resource in [ConfigResource("broker", "0"), ConfigResource("topic", "__consumer_offsets")]:
    admin.describe_configs([resource])[resource].result()
print(*[group.group_id for group in admin.list_consumer_groups().result().valid])`;

async function logOf(world: World, name: string): Promise<string> {
  const [{ metadata }] = await world.pods(name);
  return world.api.logs(world.namespace, metadata.name);
}

function untilLogged(world: World, pod: string, line: RegExp): Promise<unknown> {
  return world.eventually(`${pod} prints ${line}`, async () => line.test(await logOf(world, pod)));
}

/** The provider's broker, and the two programs that use it. */
export class SharedKafka {
  private readonly provider: World;
  private readonly shop: World;
  private readonly finance: World;
  private foreignState = '';

  public constructor(private readonly api: Api) {
    this.provider = new World(api, PROVIDER, SERVER);
    this.shop = new World(api, SHOP, []);
    this.finance = new World(api, FINANCE, []);
  }

  public async remove(): Promise<void> {
    await Promise.all([this.shop, this.finance, this.provider].map((world) => world.remove()));
  }

  public async startProvider(): Promise<void> {
    await this.provider.apply();
    await this.provider.ready('broker');
    for (const call of FOREIGN_SETUP) await this.tool(call);
    await this.api.apply(FOREIGN_APPLICATION);
    await untilLogged(this.provider, 'billing', /^read billing$/m);
    this.foreignState = await this.readForeignState();
  }

  /** The second program comes after the first has created `orders`, which both declare. */
  public async install(): Promise<Figures> {
    const secondsUntilReady = await seconds(async () => {
      for (const world of [this.shop, this.finance]) await this.provideSecrets(world);
      await this.sync(this.shop, declareShop(Commit.FIRST), 'Complete');
      await this.sync(this.finance, declareFinance(), 'Complete');
    });
    return { secondsUntilReady };
  }

  /**
   * The clients of the declared cluster start when its broker is Ready, and so before its Job has created their ACLs.
   */
  public async runSpring(): Promise<Figures> {
    // The name of a ClusterRole starts with the namespace and a colon.
    const names = /(^|:)dev\b|^spring-dev|^ui$/;
    const ofDev = declareShop(Commit.MIRRORED).filter(({ metadata }) => names.test(metadata.name));
    await this.api.applyAll(ofDev.filter(({ kind }) => kind !== 'Deployment'));
    await this.shop.ready('dev-broker');
    await this.api.applyAll(ofDev);
    await this.shop.complete('dev-sync');
    await untilLogged(this.shop, 'spring-existing', /^read spring$/m);
    await untilLogged(this.shop, 'spring-dev', /^read spring$/m);
    return { clients: 2 };
  }

  public async logIn(): Promise<Figures> {
    await untilLogged(this.shop, 'report', /^read billing$/m);
    await untilLogged(this.shop, 'report', /^wrote$/m);
    await untilLogged(this.finance, 'invoicing', /^read invoicing$/m);
    await untilLogged(this.finance, 'notes', /^read notes$/m);
    for (const cluster of CONNECTED) {
      const file = `/etc/kafka/${cluster}/config/client.properties`;
      const servers = `$(sed -n 's/^bootstrap.servers=//p' ${file})`;
      const list = `/opt/kafka/bin/kafka-topics.sh --list --bootstrap-server ${servers} --command-config ${file}`;
      const topics = await this.finance.run('tools', 'env', 'LOG_DIR=/tmp', 'bash', '-c', list);
      expected(/^ledger$/m.test(topics) && !/^orders$/m.test(topics), `the login ${cluster} at ${HOST} sees ${topics}`);
    }
    return { clients: 3 + CONNECTED.length };
  }

  public async inspect(): Promise<Figures> {
    await untilLogged(this.shop, 'ui', /^read ui$/m);
    const groups = await this.shop.run('ui', 'python3', '-c', INSPECT);
    expected(groups.includes('spring-dev'), `the UI sees only the groups ${groups}`);
    return { clients: 1 };
  }

  public async mirror(): Promise<Figures> {
    await this.sync(this.shop, declareShop(Commit.MIRRORED), 'Complete');
    await untilLogged(this.shop, 'audit', /^read spring$/m);
    return { records: (await logOf(this.shop, 'audit')).match(/^read /gm)!.length };
  }

  public async compareAcls(): Promise<Figures> {
    const acls = await this.acls();
    const of = (principal: string) => acls.filter((acl) => acl.startsWith(`${principal} `)).join(', ');
    const greedy = of('User:greedy');
    const unused = 'User:greedy READ GROUP unused, User:greedy WRITE TRANSACTIONAL_ID unused.';
    expected(greedy === unused, `the greedy user has these ACLs: ${greedy}`);
    const finance = of('User:CN=finance');
    expected(finance.includes('invoices') && !finance.includes('orders'), `the second program has ${finance}`);
    const log = await logOf(this.shop, 'events-sync');
    return { refusals: log.match(/User:greedy gets no ACL/g)?.length };
  }

  public async change(): Promise<Figures> {
    await this.tool('kafka-configs --alter --topic orders --add-config segment.ms=86400000');
    await this.tool('kafka-acls --add --topic orders --allow-principal User:report --operation Read');
    const refusal = /^wrote$[^]*^failed .*TOPIC_AUTHORIZATION_FAILED/m;
    expected(!refusal.test(await logOf(this.shop, 'report')), 'the client was refused before the change');
    await this.sync(this.shop, declareShop(Commit.CHANGED), 'Complete');
    const orders = await this.tool('kafka-topics --describe --topic orders');
    const isAsDeclared = orders.includes('PartitionCount: 3') && !orders.includes('retention.ms');
    expected(isAsDeclared && orders.includes('segment.ms=86400000'), `the topic is ${orders}`);
    const ofReport = (await this.acls()).filter((acl) => /^User:report .* orders$/.test(acl)).join(', ');
    expected(ofReport === 'User:report READ TOPIC orders', `the ACLs are ${ofReport}`);
    await untilLogged(this.shop, 'report', refusal);
    return { changes: 3 };
  }

  public async refuseForeignTopic(): Promise<Figures> {
    const log = await this.sync(this.finance, declareFinance(true), 'Failed');
    expected(log.includes('the foreign topic ledger lacks the setting retention.ms=1000'), `the Job printed ${log}`);
    return { refusals: 1 };
  }

  public async askForeignApplication(): Promise<Figures> {
    const state = await this.readForeignState();
    expected(state === this.foreignState, `the foreign topics and ACLs were\n${this.foreignState}\nand are\n${state}`);
    const count = async (line: RegExp) => (await logOf(this.provider, 'billing')).match(line)?.length ?? 0;
    const before = await count(/^read /gm);
    await this.provider.eventually('it still reads', async () => (await count(/^read /gm)) > before);
    expected((await count(/^failed /gm)) === 0, `the foreign application has noticed:\n${await this.provider.logs()}`);
    return { acknowledged: await count(/^wrote$/gm) };
  }

  /** Runs a tool as the provider. */
  private tool(call: string): Promise<string> {
    const [name, ...args] = call.split(' ');
    return this.provider.run('broker', `/opt/kafka/bin/${name}.sh`, '--bootstrap-server', INTERNAL, ...args);
  }

  /** Returns `PRINCIPAL OPERATION TYPE NAME` for each ACL. */
  private async acls(): Promise<string[]> {
    const resources = (await this.tool('kafka-acls --list')).split('Current ACLs').slice(1);
    const acls = resources.flatMap((text) => {
      const [, type, name] = /resourceType=(\w+), name=(.*), patternType/.exec(text)!;
      const entries = [...text.matchAll(/principal=(.*), host=.*, operation=(\w+)/g)];
      return entries.map(([, principal, operation]) => `${principal} ${operation} ${type} ${name}`);
    });
    return acls.sort();
  }

  private async readForeignState(): Promise<string> {
    const acls = (await this.acls()).filter((acl) => / (ledger|notes|salaries|billing)$/.test(acl));
    const topics = (await this.tool('kafka-topics --describe --topic ledger|notes|salaries')).split('\n');
    return [...acls, ...topics.sort()].join('\n');
  }

  public async provideSecrets(world: World): Promise<void> {
    await world.apply('restricted');
    const write = (name: string, stringData: Record<string, string>) =>
      this.api.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: world.namespace }, stringData });
    const users = ['admin', 'shop', 'report', 'legacy', 'APIKEY'];
    await write('provided', {
      ...Object.fromEntries(users.map((user) => [`${user}.password`, passwordOf(user)])),
      'shop.name': 'shop',
      'root.pem': await this.provider.secret('broker', 'ca.crt'),
    });
    for (const name of ['finance', 'finance-admin']) {
      const read = (key: string) => this.provider.secret(name, key);
      await write(name, { 'user.crt': await read('tls.crt'), 'user.key': await read('tls.key') });
    }
  }

  /** Applies a program, waits until its Job has ended, and returns the Job's log. */
  private async sync(world: World, objects: KubeObject[], outcome: 'Complete' | 'Failed'): Promise<string> {
    await this.api.applyAll(objects);
    const { name } = objects.find((o) => o.kind === 'Job' && o.metadata.name.startsWith('events-sync'))!.metadata;
    const hasEnded = (one: KubeObject) =>
      one.metadata.name === name && (condition(one, 'Complete') || condition(one, 'Failed'));
    const selection = { apiVersion: 'batch/v1', kind: 'Job', namespace: world.namespace };
    const jobs = await this.api.until(`${name} has ended`, selection, (all) => all.some(hasEnded), JOB_SECONDS);
    const job = jobs.find(hasEnded)!;
    const log = await logOf(world, name);
    expected(condition(job, outcome), `the Job ${name} is not ${outcome}: ${log}`);
    return log;
  }
}
