// A copy of a key and its certificate, and a server that poses as a cluster with it.
import { once } from 'events';
import { AddressInfo } from 'net';
import { createServer } from 'tls';
import { HOST } from '../harness/cluster/network';
import { Api } from '../harness/kubernetes/api';

/** In PEM format. */
export interface LeakedKey {
  readonly cert: string;
  readonly key: string;
}

export async function copyKey(api: Api, namespace: string, secretName: string): Promise<LeakedKey> {
  return {
    cert: await api.secretValue(namespace, secretName, 'tls.crt'),
    key: await api.secretValue(namespace, secretName, 'tls.key'),
  };
}

/**
 * Serves with the key on the test cluster's bridge, and returns whether a client sends its login there.
 * @param connect runs the client, and returns its errors
 */
export async function clientTrusts(
  leaked: LeakedKey,
  connect: (address: string, port: number) => Promise<string>,
): Promise<boolean> {
  let received = false;
  const impostor = createServer({ ...leaked, ALPNProtocols: ['postgresql'] }, (socket) => {
    socket.on('error', () => socket.destroy());
    socket.once('data', () => {
      received = true;
      socket.destroy();
    });
  });
  await once(impostor.listen(0, HOST), 'listening');
  const errors = await connect(HOST, (impostor.address() as AddressInfo).port).finally(() => impostor.close());
  if (!received && !errors.includes('certificate verify failed')) {
    throw new Error(`the client failed for another reason than the certificate: ${errors}`);
  }
  return received;
}
