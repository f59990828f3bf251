import { synth, Totals } from './declare';
import { Delivery, Risk, Rule, Sink, Source } from '../../../src';

const findCheck = (change?: Totals) =>
  synth(change).pod.initContainers?.find(({ name }: { name: string }) => name === 'start');
const ACCEPTED = {
  acceptedRisks: [Risk.accept(Rule.DATA_INTEGRITY, 'offsets never expire').limitedTo('offset check')],
};

function external(config: Record<string, string>, { options, props }: Totals = {}): Totals {
  return {
    options: { config: { 'bootstrap.servers': 'kafka.example.com:9098', ...config }, ...options },
    props: { reads: [Source.external('orders')], writes: [Sink.external('revenue')], ...props },
  };
}

const IAM = {
  'security.protocol': 'SASL_SSL',
  'sasl.jaas.config': 'software.amazon.msk.auth.iam.IAMLoginModule required;',
};

test.each([Delivery.AT_LEAST_ONCE, Delivery.EXACTLY_ONCE])(
  'with stores and %s, the last init container checks the offsets with the login and the volume of the program',
  (delivery) => {
    const { pod, container, find } = synth({ props: { guarantees: { delivery } }, options: { applicationId: 'sums' } });
    const { env, volumeMounts, resources, securityContext } = container;
    expect(pod.initContainers.at(-1)).toEqual({
      name: 'start',
      image: 'docker.io/apache/kafka:4.3.1',
      command: ['bash', '-c', expect.stringContaining('bash /run/member/files/check-offsets.sh sums orders\n')],
      env,
      volumeMounts,
      resources,
      securityContext,
    });
    expect(find('ConfigMap').data).toHaveProperty(['check-offsets.sh']);
  },
);

test('a program without stores has no check', () => {
  expect(findCheck({ options: { stateStores: 0 } })).toBeUndefined();
});

test.each(['${env:JAAS}', 'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;'])(
  'an external cluster with the login %s is checked',
  (login) => {
    expect(findCheck(external({ 'sasl.jaas.config': login }))).toBeDefined();
  },
);

test("a login with a class that Kafka's image lacks needs another image, or the accepted risk", () => {
  expect(() => synth(external(IAM))).toThrow(
    /lacks the class in sasl.jaas.config(.|\n )*kafkaImage(.|\n )*limitedTo\("offset check"\)/,
  );
  const kafkaImage = 'registry.example.com/kafka-iam:1';
  expect(findCheck(external(IAM, { options: { kafkaImage } })).image).toBe(kafkaImage);
  expect(findCheck(external(IAM, { props: ACCEPTED }))).toBeUndefined();
});

test('the accepted risk removes the check', () => {
  expect(findCheck({ props: ACCEPTED })).toBeUndefined();
});
