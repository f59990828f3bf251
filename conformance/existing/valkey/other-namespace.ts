// Clients in another namespace: one of the existing server, and one that another program connects with a SharedUser.
import { Clients } from './experiments';
import { CLIENTS } from './server';
import { expected } from '../../harness/guarantees/broken';
import { Figures } from '../../harness/record';
import { connectByUrl, copySecrets } from '../../shop/secrets/experiments';

export async function connectFromOtherNamespace({ world, other, copying }: Clients): Promise<Figures> {
  await world.complete('db-setup');
  await other.apply();
  const copies = await copySecrets(other, copying);
  await other.ready('audit', 'ledger');
  const login = await other.run('audit', 'python3', '-c', CLIENTS, 'with_variables');
  expected(login.endsWith(' reads'), `redis-py printed ${login}`);
  await connectByUrl(other, 'ledger');
  return { clients: 2, copies };
}
