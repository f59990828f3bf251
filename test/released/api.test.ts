import { compiled, incompatibilities, Member, released } from './assembly';
import { RELEASES } from './releases';

const [FIRST] = RELEASES;

test.each(RELEASES)('the public API is compatible with that of %s', (commit) => {
  expect(incompatibilities(released(commit), compiled())).toEqual([]);
});

test('removed, renamed and newly required parts of the API are reported', () => {
  const after = released(FIRST);
  const type = (name: string) => after.types[`cdk8s-data.${name}`];
  delete after.types['cdk8s-data.KafkaUser'];
  remove(type('Failure').members, 'ZONE');
  remove(type('KafkaTopicOptions').properties, 'config');
  find(type('ClusterProps').properties, 'storage').name = 'disk';
  find(type('KafkaTopicOptions').properties, 'replicationFactor').optional = false;
  find(type('KafkaTopic').methods, 'grantProduce').parameters![1].optional = false;

  const reported = incompatibilities(released(FIRST), after);
  for (const change of [
    /KafkaUser: has been removed/,
    /Failure\.ZONE: .*removed/,
    /KafkaTopicOptions\.config: has been removed/,
    /KafkaClusterProps\.storage: has been removed/,
    /KafkaTopicOptions: newly required property 'replicationFactor'/,
    /KafkaTopic\.grantProduce: argument options, newly required/,
  ]) {
    expect(reported).toContainEqual(expect.stringMatching(change));
  }
});

function find(members: Member[], name: string): Member {
  return members.find((member) => member.name === name)!;
}

function remove(members: Member[], name: string): void {
  members.splice(members.indexOf(find(members, name)), 1);
}
