import { ServerAddress } from './connection';
import { refuse } from '../../../core/guarantees/message';
import { DestinationPlan } from '../../../core/plan';
import { CallSite } from '../../../workloads/grantees/grantees';
import { PostgresEndpoint, PostgresGrantOptions } from '../postgres-grant-options';
import { AccessLevel } from '../roles/access-groups';

const { PRIMARY, REPLICAS, POOLER } = PostgresEndpoint;

/** The address of an endpoint. `destinations` are those of an existing server, if its other clients have others. */
export type EndpointAddress = ServerAddress & { readonly destinations?: DestinationPlan[] };

/** The addresses of a declared or an existing server. */
export interface Endpoints {
  /** An endpoint that the server lacks has the fix in place of an address. */
  readonly addresses: Record<PostgresEndpoint, EndpointAddress | string>;
  /** Whether each client of the pooler is known to keep its connection to the server. */
  readonly keepsSessions: boolean;
}

/** @throws if the server lacks the endpoint */
export function endpointAddress(call: CallSite, { addresses }: Endpoints, endpoint: PostgresEndpoint): EndpointAddress {
  const address = addresses[endpoint];
  if (typeof address !== 'string') return address;
  return refuse({ ...call, problem: `the server has no endpoint ${endpoint.toUpperCase()}`, change: address });
}

/** Returns the endpoint of the clients that choose none. */
export function defaultEndpoint({ addresses }: Endpoints): PostgresEndpoint {
  return typeof addresses[POOLER] === 'string' ? PRIMARY : POOLER;
}

/**
 * Returns the function that chooses the endpoint for the containers of one grant. An owner that runs to completion is a
 * migration. It needs a session for its lock and its settings, which would otherwise reach the pool's next client.
 */
export function endpointChooser(
  call: CallSite,
  endpoints: Endpoints,
  { endpoint, secret }: PostgresGrantOptions,
  level: AccessLevel,
): (runsToCompletion: boolean) => PostgresEndpoint {
  if (endpoint === REPLICAS && level !== 'reader') {
    refuse({ ...call, problem: 'the replicas accept no writes', change: 'remove endpoint, or call grantRead()' });
  }
  const chosen = new Set<PostgresEndpoint>();
  return (runsToCompletion) => {
    const isMigration = runsToCompletion && level === 'owner' && !endpoints.keepsSessions;
    const choice = endpoint ?? (isMigration ? PRIMARY : defaultEndpoint(endpoints));
    if (chosen.add(choice).size > 1 && Object.values(secret?.keys ?? {}).some((text) => /\{(host|url)\}/.test(text))) {
      refuse({
        ...call,
        problem: `a migration needs the primary, but shares the address in the Secret ${secret!.name} with clients of the pooler`,
        change:
          'write endpoint: PostgresEndpoint.PRIMARY, or give the migration its own grant with another secret.name',
      });
    }
    return choice;
  };
}
