import { warningsOf } from '../../../warnings';
import { CONFLUENT } from '../confluent/declare';
import { declare, STRIMZI } from '../strimzi/declare';

const membersOnStrimzi = (objects: any[]) =>
  objects
    .filter(({ kind }) => kind === 'KafkaNodePool')
    .map(({ spec: { template } }) => ({ ...template.kafkaContainer, volumes: template.pod.volumes }));

const membersOnConfluent = (objects: any[]) =>
  objects
    .filter(({ kind }) => kind === 'Kafka' || kind === 'KRaftController')
    .map(({ spec }) => ({ ...spec.mountedVolumes, env: spec.podTemplate.envVars }));

describe.each([
  ['Strimzi', STRIMZI, membersOnStrimzi, 'strimzi-member.sh'],
  ['Confluent', CONFLUENT, membersOnConfluent, 'confluent-member.sh'],
])('on %s', (_, operator, membersOf, functions) => {
  test('BASH_ENV of brokers and controllers names the script that waits for space, beside the mounts of the user', () => {
    const pods = { mounts: [{ secretName: 'plugin', path: '/mnt/plugin' }] };
    let objects: any[] = [];
    expect(warningsOf(() => (objects = declare({ operator, pods }).objects()))).toEqual([]);

    const members = membersOf(objects);
    expect(members).toHaveLength(2);
    for (const { env, volumeMounts, volumes } of members) {
      const [, folder, file] = /(.*)\/(.*)/.exec(env.find(({ name }: any) => name === 'BASH_ENV').value)!;
      const mount = volumeMounts.find(({ mountPath }: any) => mountPath === folder);
      const { configMap } = volumes.find(({ name }: any) => name === mount.name);
      const { data, metadata } = objects.find((object) => object.metadata.name === configMap.name);
      expect(Object.keys(data)).toEqual(
        ['empty-volume.sh', 'free-space.sh', file, 'kafka-member.sh', 'member.sh', functions].sort(),
      );
      expect(env).toContainEqual({ name: 'CDK8S_DATA_FUNCTIONS', value: functions });
      expect(volumeMounts.filter(({ mountPath }: any) => !mountPath.includes('/tls/'))).toHaveLength(3);
      // A removed cluster keeps running, and its pods need the ConfigMap.
      expect(JSON.stringify(metadata)).toContain('Prune=false');
    }
  });

  test("the user's BASH_ENV is refused", () => {
    expect(() => declare({ operator, pods: { environment: { BASH_ENV: '/mnt/own.sh' } } }).objects()).toThrow(
      /pods\.environment: .* on a full volume.*\n {2}fix: remove BASH_ENV/s,
    );
  });
});

test("Confluent's brokers mount their certificate where the script of the tools reads it, and controllers don't", () => {
  const objects = declare({ operator: CONFLUENT }).objects();
  const { data } = objects.find(({ metadata }) => metadata.name === 'events-start-checks');
  const [, folder] = /TLS_DIR:=([^}]+)/.exec(data['confluent-member.sh'])!;
  const loginOf = (kind: string) => {
    const { volumeMounts, volumes } = objects.find((object) => object.kind === kind).spec.mountedVolumes;
    const mount = volumeMounts.find(({ mountPath }: any) => mountPath === `${folder}/admin`);
    return volumes.find(({ name }: any) => name === mount?.name)?.secret.secretName;
  };
  expect(loginOf('Kafka')).toBe('events-broker-tls');
  expect(loginOf('KRaftController')).toBeUndefined();
});
