// Asks the API server what the ServiceAccounts of Spark's pods may do.
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { JOB } from '../declaration';

/** Spark's driver creates its executors, watches them and deletes them. */
const DRIVER = ['create', 'delete', 'deletecollection', 'get', 'list', 'watch'].map((verb) => `${verb} pods`);

/** Returns the permissions of a ServiceAccount in a namespace, such as `get pods`. */
function listed(world: BatchWorld, account: string, namespace: string): string[] {
  const { code, out, err } = world.api.run(
    'auth',
    'can-i',
    '--list',
    '--no-headers',
    '-n',
    namespace,
    `--as=system:serviceaccount:${world.namespace}:${account}`,
  );
  if (code !== 0) {
    throw new Error(`the permissions of ${account}: ${err}`);
  }
  return [...out.matchAll(/^(\S+) .*\[([^\]]*)\]$/gm)].flatMap(([, resource, verbs]) =>
    verbs.split(' ').map((verb) => `${verb} ${resource}`),
  );
}

/** The driver may manage the pods of its namespace and nothing else. Executors have no permissions. */
export async function rights(world: BatchWorld): Promise<Figures> {
  const everyone = listed(world, 'default', world.namespace);
  for (const [account, namespace, allowed] of [
    [`${JOB}-driver`, world.namespace, DRIVER],
    [`${JOB}-driver`, 'default', []],
    [`${JOB}-executor`, world.namespace, []],
  ] as const) {
    const got = listed(world, account, namespace)
      .filter((permission) => !everyone.includes(permission))
      .sort();
    expected(
      got.join() === allowed.join(),
      `${account} may ${got.join(', ') || 'do nothing'} in ${namespace}, expected ${allowed.join(', ') || 'nothing'}`,
    );
  }
  return { permissions: DRIVER.length };
}
