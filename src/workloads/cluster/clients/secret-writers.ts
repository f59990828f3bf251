import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { ClusterName } from './secret-copies';
import { refuse, sentences } from '../../../core/guarantees/message';
import { once } from '../../../core/manifests/once';
import { Call } from '../../grantees/grantees';

/* The External Secrets Operator removes all other keys from a Secret that it writes. So a Secret that is a copy can't have another writer. */

/** The Secret that the option `secret` of a grant names. */
interface NamedSecret {
  readonly name: string;
  readonly namespaceName: string;
}

/** For each app, the first cluster that writes each Secret. */
const writersOf = once<Map<string, IConstruct & ClusterName>, IConstruct>(() => new Map());

const REPLACES = 'a copy from another namespace replaces all keys of a Secret';

/** Records that a cluster writes keys of a Secret. @throws if a cluster in another namespace writes to it too */
export function addSecretWriter(call: Call, cluster: IConstruct & ClusterName, secret: NamedSecret): void {
  const writers = writersOf(cluster.node.root);
  const id = `${secret.namespaceName}/${secret.name}`;
  const first = writers.get(id);
  if (first === undefined) {
    writers.set(id, cluster);
    if (cluster.namespaceName !== secret.namespaceName) {
      cluster.node.addValidation({ validate: () => declaredToo(call, cluster.node.root, secret) });
    }
  } else if (first.namespaceName !== cluster.namespaceName) {
    refuse({
      ...call,
      problem: `${first.node.path} writes the Secret ${id} too, and ${REPLACES}`,
      change: 'use another secret.name in this grant',
    });
  }
}

function declaredToo({ what }: Call, app: IConstruct, { name, namespaceName }: NamedSecret): string[] {
  return app.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter((object) => object.kind === 'Secret' && object.name === name && object.metadata.namespace === namespaceName)
    .map(
      ({ node }) =>
        `${what}: ${sentences({ problem: `${node.path} declares the Secret ${name} too, and ${REPLACES}`, change: 'use another secret.name in this grant' })}`,
    );
}
