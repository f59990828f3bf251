import { App, Chart } from 'cdk8s';
import { Deployment, Secret } from 'cdk8s-plus-27';
import {
  ExistingKafkaProps,
  KafkaCluster,
  KafkaTopicOptions,
  KafkaVersion,
  SecretSync,
  ServerCa,
} from '../../../../src';
import { Shop } from '../../../fixtures/shop';
import { expectAcceptableError } from '../../../risks';

interface Environment {
  readonly props?: Partial<ExistingKafkaProps>;
  readonly topic?: string;
  readonly options?: Partial<KafkaTopicOptions>;
  readonly group?: string;
}

const workload = (chart: Chart, id = 'web') => new Deployment(chart, id, { containers: [{ image: 'web:1' }] });

function synth(production: Environment, staging: Environment): string {
  const app = new App();
  for (const [namespace, { props, topic = 'orders', options, group }] of Object.entries({ production, staging })) {
    const chart = new Chart(app, namespace, { namespace });
    const login = (name: string) => ({ secret: Secret.fromSecretName(chart, name, name) });
    const orders = KafkaCluster.existing(chart, 'events', {
      bootstrapServers: 'b-1.example.com:9096',
      ca: ServerCa.publicRoots(),
      login: login('login'),
      admin: login('admin'),
      ...props,
    }).addTopic(topic, { partitions: 6, ...options });
    if (group !== undefined) orders.grantConsume(workload(chart), { group });
  }
  return app.synthYaml();
}

describe('a consumer group in two namespaces', () => {
  const web = { group: 'web' };

  test.each(['b-1.example.com:9096', 'b-2.example.com:9094,B-1.example.com:9094'])(
    'is refused at %s',
    (bootstrapServers) => {
      expectAcceptableError(
        (acceptedRisks) => synth(web, { ...web, props: { bootstrapServers, acceptedRisks } }),
        /staging\/web and production\/web of another namespace read the topic 'orders'(.|\n )*group: 'staging-web'/,
      );
    },
  );

  test('is refused on a declared cluster', () => {
    expectAcceptableError((acceptedRisks) => {
      const shop = new Shop();
      const secretSync = SecretSync.externalSecrets();
      const orders = shop.kafka('events', { secretSync, acceptedRisks }).addTopic('orders', { partitions: 6 });
      orders.grantConsume(shop.workload('web'), web);
      orders.grantConsume(new Shop(App.of(shop), 'staging').workload('web-staging'), web);
      return App.of(shop).synthYaml();
    }, /of another namespace read the topic/);
  });

  test.each<Environment>([
    { group: 'staging-web' },
    { ...web, topic: 'staging-orders' },
    { ...web, props: { bootstrapServers: 'staging.example.com:9096' } },
  ])('is separate with %j', (staging) => expect(() => synth(web, staging)).not.toThrow());

  test("is separate at each namespace's own Service", () => {
    const local = { ...web, props: { bootstrapServers: 'kafka:9096' } };
    expect(() => synth(local, local)).not.toThrow();
  });
});

describe('a topic that two constructs declare', () => {
  const forever = { options: { config: { 'retention.ms': '-1' } } };
  const hour = { options: { config: { 'retention.ms': '3600000' } } };
  const props = { admin: undefined };

  test.each<[Environment, Environment, RegExp]>([
    [forever, hour, /retention.ms is 3600000, but production\/events declares .* with -1/],
    [{}, hour, /with the default/],
    [{}, { options: { partitions: 1 } }, /partitions is 1/],
    [{ ...forever, props }, hour, /with -1/],
  ])('is refused with %j and %j', (production, staging, error) => {
    expect(() => synth(production, staging)).toThrow(error);
    expect(() => synth(production, { ...staging, topic: 'staging-orders' })).not.toThrow();
    expect(() => synth(production, production)).not.toThrow();
  });

  test('may be described in part without admin', () => {
    expect(() => synth(forever, { props, options: { partitions: 1 } })).not.toThrow();
  });
});

test('the work for a cluster does not grow with the number of unrelated clusters', () => {
  const readsOfAddress = (count: number) => {
    const app = new App();
    const [first] = Array.from({ length: count }, (_, i) =>
      KafkaCluster.development(new Chart(app, `shop-${i}`, { namespace: `shop-${i}` }), 'events', {
        version: KafkaVersion.V4_3_1,
      }),
    );
    const read = jest.spyOn(first, 'bootstrapServers');
    app.synthYaml();
    return read.mock.calls.length;
  };
  expect(readsOfAddress(2)).toBeGreaterThan(0);
  expect(readsOfAddress(5)).toBe(readsOfAddress(2));
});
