// Tests the platform's options for the network on an installed cluster.
import { underLoad } from './experiment';
import { REQUEST_TIMEOUT_SECONDS } from './maintenance';
import { Broken, expected } from '../../../harness/guarantees/broken';
import { denyByDefault } from '../../../harness/kubernetes/policies';
import { unresolvedByMusl } from '../../../harness/musl-lookup';
import { Figures } from '../../../harness/record';
import { KafkaDeclaration } from '../declaration';
import { CONNECTED, KafkaWorld } from '../world';

const HOST_NAME = /[a-z0-9.-]+\.svc[a-z0-9.-]*/g;

/**
 * Returns the names in the manifests that pods connect to, those that brokers advertise, and those of the voters in the
 * metadata log.
 */
async function namesInUse(world: KafkaWorld): Promise<string[]> {
  const pods = world.objects.flatMap(({ kind, spec }) =>
    kind === 'StatefulSet' || kind === 'Job' ? [spec.template.spec] : [],
  );
  const variables = pods
    .flatMap(({ initContainers = [], containers }) => [...initContainers, ...containers])
    .flatMap(({ env = [] }) => env);
  const settings = world.objects.flatMap(({ data = {} }) =>
    Object.entries(data).filter(([file]) => file.endsWith('.properties')),
  );
  const reported = await world.insist(
    `kafka_tool 60 kafka-metadata-quorum.sh ${CONNECTED} describe --status && kafka_tool 60 kafka-cluster.sh list-endpoints ${CONNECTED}`,
  );
  const running = new Set(reported.match(HOST_NAME));
  expected(
    running.size >= world.count('broker') + world.count('controller'),
    `the members report only these names: ${reported}`,
  );
  return [
    ...new Set([...(JSON.stringify([variables, settings]).replace(/\\n/g, ' ').match(HOST_NAME) ?? []), ...running]),
  ];
}

export async function resolveWithMusl(world: KafkaWorld): Promise<Figures> {
  const names = await namesInUse(world);
  const unresolved = await unresolvedByMusl(world.api, names);
  if (unresolved.length > 0) {
    throw new Broken(`unresolved: ${unresolved.length} of ${names.length} names: ${unresolved.join(' ')}`);
  }
  return { names: names.length };
}

/**
 * Applies a declaration with `fullDnsNames` and `egress`, and lets the namespace deny by default while the members
 * restart.
 */
export function restrictNetwork(world: KafkaWorld, declaration: KafkaDeclaration): Promise<Figures> {
  return underLoad(world, { copiesSuffice: true, gapBelow: REQUEST_TIMEOUT_SECONDS }, async () => {
    await world.apply(declaration);
    await world.api.applyAll(denyByDefault(world.namespace));
    await world.rolled();
    expected((await world.jobDone()).status.succeeded > 0, 'the Job has failed');
  });
}
