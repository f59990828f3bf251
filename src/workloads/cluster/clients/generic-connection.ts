import { ClientVariables } from './client-variables';
import { ConnectionValues } from './connection-secrets';
import { STANDARD_KEYS } from './credentials';
import { Connection } from './grant-values';

/* The clients of systems whose protocol the library doesn't know: a user's own engine, and a `DataServer`. */

/**
 * Returns a variable for each value, after the system's name: `caFile` gives `ETCD_CA_FILE`. A `username` has a
 * password.
 */
export function genericConnection(system: string, values: ConnectionValues, more: ClientVariables = {}): Connection {
  const toName = (value: string) => `${system}_${value.replace(/[A-Z]/g, '_$&')}`.toUpperCase().replace(/\W/g, '_');
  const variables: ClientVariables = {};
  for (const [name, value] of Object.entries(values)) {
    variables[toName(name)] = value;
    if (name === 'username') variables[toName('password')] = { secretKey: STANDARD_KEYS.password };
  }
  return { variables: { ...variables, ...more }, values };
}

export const formatUserNameOption = (name: string) => `{ userName: '${name}' }`;

export const USER_NAME_ORIGIN = { what: 'userName', got: 'the name ', formatDeclaration: formatUserNameOption };
