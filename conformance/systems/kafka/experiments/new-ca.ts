// Replaces the CA after the key of a super user has leaked.
import { underLoad } from './experiment';
import { install } from './installation';
import { copyKey, LeakedKey } from '../../../certificates/leaked-key';
import { replaceCa } from '../../../certificates/replace-ca';
import { Runbook } from '../../../certificates/runbook';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Figures } from '../../../harness/record';
import { CLUSTER, KafkaDeclaration } from '../declaration';
import { KafkaWorld } from '../world';
import { THREE } from '../worlds';

export const NEW_CA: KafkaDeclaration = { ...THREE, namespace: 'new-ca-kafka' };

export async function newCa(cluster: LocalCluster): Promise<Figures> {
  const world = new KafkaWorld(cluster.api, NEW_CA);
  try {
    await install(world);
    await world.jobDone();
    return await replaceWhileWriting(cluster, world);
  } finally {
    await world.remove();
  }
}

async function replaceWhileWriting(cluster: LocalCluster, world: KafkaWorld): Promise<Figures> {
  const { api, namespace } = world;
  const leaked = await copyKey(api, namespace, `${CLUSTER}-admin-tls`);
  const clients = ['deployment/witness'];
  const runbook = new Runbook(cluster, { namespace, clusterName: CLUSTER, clients, load: 'restart' });
  let figures: Figures = {};
  const writes = await underLoad(world, { copiesSuffice: true }, async () => {
    figures = await replaceCa(runbook, () => listsAcls(world, leaked));
  });
  return { acknowledged: writes.acknowledged, lost: writes.lost, longestGap: writes.longestGap, ...figures };
}

/** Only a super user may list the ACLs. The client trusts the current CA, so only its key can fail. */
async function listsAcls(world: KafkaWorld, { cert, key }: LeakedKey): Promise<boolean> {
  const { code, out, err } = await world.run(
    `printf %s '${key}${cert}' > /tmp/leaked.pem
printf '%s\\n' security.protocol=SSL ssl.keystore.type=PEM ssl.keystore.location=/tmp/leaked.pem \\
  ssl.truststore.type=PEM ssl.truststore.location=/etc/kafka/${CLUSTER}/user/ca.crt > /tmp/leaked.properties
/opt/kafka/bin/kafka-acls.sh --bootstrap-server ${world.bootstrap} --command-config /tmp/leaked.properties --list`,
    240,
  );
  if (code === 0 && out.includes('User:CN=witness')) return true;
  if (/SslAuthenticationException/.test(out + err) && /Received fatal alert/.test(out + err)) return false;
  throw new Error(`the tool failed for another reason than its key: ${out}${err}`);
}
