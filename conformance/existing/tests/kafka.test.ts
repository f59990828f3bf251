// Two programs on a broker that the library did not create.
import { clusterOfThisRun } from '../../harness/ground';
import { Api } from '../../harness/kubernetes/api';
import { recorder } from '../../harness/record';
import { SharedKafka } from '../kafka/experiments';

const record = recorder('existing-kafka', false);
let api: Api, kafka: SharedKafka;

beforeAll(async () => {
  ({ api } = await clusterOfThisRun());
  kafka = new SharedKafka(api);
  await kafka.startProvider();
  await record('kafka-install', () => kafka.install());
});
afterAll(async () => {
  await kafka?.remove();
  api?.close();
});

test('librdkafka and Java log in with each method', () => record('kafka-logins', () => kafka.logIn()));
test('no ACL is created on what others use', () => record('kafka-acls', () => kafka.compareAcls()));
test('a change leaves what was set by hand', () => record('kafka-change', () => kafka.change()));
test('a foreign topic is not changed to match its declaration', () =>
  record('kafka-foreign-topic', () => kafka.refuseForeignTopic()));
test('Spring Boot works with only the variables of its grant', () => record('kafka-spring', () => kafka.runSpring()));
test('a UI sees the settings and groups of a declared cluster', () => record('kafka-ui', () => kafka.inspect()));
test('a mirror copies from a source with a password', () => record('kafka-mirror', () => kafka.mirror()));
test('the foreign application of Kafka has noticed nothing', () =>
  record('kafka-foreign', () => kafka.askForeignApplication()));
