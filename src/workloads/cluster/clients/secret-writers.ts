import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { ClusterName } from './secret-copies';
import { refuse, formatMessage } from '../../../core/guarantees/message';
import { addValidation } from '../../../core/guarantees/validation';
import { requireChartNamespace } from '../../../core/props/construct';
import { secretRegister } from '../../../render/secret-register';
import { CallSite } from '../../grantees/grantees';

/*
 * The External Secrets Operator removes all other keys from a Secret that it writes. So a Secret that is a copy can't
 * have another writer.
 */

/** The Secret that the option `secret` of a grant names. */
interface NamedSecret {
  readonly name: string;
  readonly namespaceName: string;
}

const COPY_REPLACES_KEYS = 'a copy from another namespace replaces all keys of a Secret';

/** Checks a Secret before a cluster adds keys to it. @throws if a cluster in another namespace writes to it too */
export function checkSecretWriter(call: CallSite, cluster: IConstruct & ClusterName, secret: NamedSecret): void {
  const id = `${secret.namespaceName}/${secret.name}`;
  const firstWriter = secretRegister(cluster).firstGrantor(secret);
  if (firstWriter === undefined) {
    if (cluster.namespaceName !== secret.namespaceName) {
      addValidation(cluster, () => validateSecretIsUndeclared(call, cluster.node.root, secret));
    }
  } else if (requireChartNamespace(firstWriter) !== cluster.namespaceName) {
    refuse({
      ...call,
      problem: `${firstWriter.node.path} writes the Secret ${id} too, and ${COPY_REPLACES_KEYS}`,
      change: 'use another secret.name in this grant',
    });
  }
}

function validateSecretIsUndeclared(call: CallSite, app: IConstruct, { name, namespaceName }: NamedSecret): string[] {
  return app.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .filter((object) => object.kind === 'Secret' && object.name === name && object.metadata.namespace === namespaceName)
    .map(({ node }) =>
      formatMessage({
        ...call,
        problem: `${node.path} declares the Secret ${name} too, and ${COPY_REPLACES_KEYS}`,
        change: 'use another secret.name in this grant',
      }),
    );
}
