import { IConstruct } from 'constructs';
import { ConnectionValues, fillPlaceholders } from './connection-secrets';
import { ClientSecrets, secretKeyOfFile, SECRET_USERNAME } from './credentials';
import { refuse } from '../../../core/guarantees/message';
import { memoize } from '../../../core/manifests/lookups';
import { suggestValidSpelling } from '../../../core/props/hint-code';
import { formatValue } from '../../../core/props/values';
import { GrantedValue, GranteeContainer } from '../../grantees/grantee';
import { CallSite } from '../../grantees/grantees';

/**
 * Environment variables by name: a text, or the value of a file in `user/`, from the Secret with the user's
 * credentials.
 */
export type ClientVariables = Record<string, string | { readonly secretKey: string }>;

/** A grant that sets variables. */
interface VariableGrant extends CallSite {
  readonly cluster: IConstruct;
  /** How to give the grant a prefix. */
  suggestPrefix(prefix: string): string;
}

const VARIABLE_NAME = /^[A-Za-z_]\w*$/;

/** For each variable of a container, the cluster that set it with a grant. */
const variableOwners = memoize<Map<string, IConstruct>, GranteeContainer>(() => new Map());

/**
 * Returns the variables with the prefix, and with the Secret that has the credentials. Those of credentials that the
 * user lacks are omitted.
 */
export function resolveGrantVariables(
  { path, what }: CallSite,
  variables: ClientVariables,
  secrets: ClientSecrets,
  prefix = '',
): Record<string, GrantedValue> {
  if (prefix !== '' && !VARIABLE_NAME.test(prefix)) {
    refuse({
      path,
      what,
      got: `the variablePrefix ${formatValue(prefix)}`,
      expected: 'letters, digits and underscores that begin with no digit',
      change: `write variablePrefix: ${suggestValidSpelling(prefix, VARIABLE_NAME, 'ORDERS_', String(prefix).replace(/\W/g, '_'))}`,
    });
  }
  const { secretName } = secrets;
  const granted: Record<string, GrantedValue> = {};
  for (const [name, declared] of Object.entries(variables)) {
    const value = declared === SECRET_USERNAME ? { secretKey: 'username' } : declared;
    if (typeof value === 'string') granted[prefix + name] = value;
    else if (secretName !== '') granted[prefix + name] = { secretName, key: secretKeyOfFile(secrets, value.secretKey) };
  }
  return granted;
}

/**
 * Sets the usual variables of a grant. A variable that the program or an earlier grant of the same cluster has set is
 * kept.
 * @throws if a grant of another cluster has set one of the variables
 */
export function setGrantVariables(
  grant: VariableGrant,
  container: GranteeContainer,
  variables: Record<string, GrantedValue>,
): void {
  const { path, what, cluster } = grant;
  const owners = variableOwners(container);
  const conflictingName = Object.keys(variables).find((name) => (owners.get(name) ?? cluster) !== cluster);
  if (conflictingName !== undefined) {
    const prefix = `${cluster.node.id.toUpperCase().replace(/\W/g, '_')}_`;
    refuse({
      path,
      what,
      problem: `a grant of ${owners.get(conflictingName)!.node.path} has already set the variable ${conflictingName}`,
      change: grant.suggestPrefix(prefix),
    });
  }
  const missing = Object.entries(variables).filter(([name]) => !container.hasVariable(name));
  for (const [name] of missing) owners.set(name, cluster);
  if (missing.length > 0) container.setVariables(Object.fromEntries(missing));
}

/** A variable of a grant. A container has the first one of each name. */
export interface GrantedVariable {
  /** The argument of the grant: the workload, or a part of it such as a connector. */
  readonly recipient: IConstruct;
  readonly name: string;
  readonly unprefixedName: string;
  readonly value: GrantedValue;
}

/** For each container, the variables of its grants, in the order of the calls. */
export const grantedVariablesOf = memoize<GrantedVariable[], GranteeContainer>(() => []);

/** Records the variables of a grant, whose names begin with `prefix`. */
export function recordGrantedVariables(
  recipient: IConstruct,
  container: GranteeContainer,
  variables: Record<string, GrantedValue>,
  prefix = '',
): void {
  for (const [name, value] of Object.entries(variables)) {
    grantedVariablesOf(container).push({ recipient, name, unprefixedName: name.slice(prefix.length), value });
  }
}

/** Sets the variables that a container does not have yet. */
export function setMissingVariables(container: GranteeContainer, variables: Record<string, GrantedValue>): void {
  const missing = Object.entries(variables).filter(([name]) => !container.hasVariable(name));
  if (missing.length > 0) container.setVariables(Object.fromEntries(missing));
}

/** For each container, the variables that options of grants have named, with their values as JSON. */
const namedVariables = memoize<Map<string, string>, GranteeContainer>(() => new Map());

/**
 * Sets a variable that an option of the grant names. It replaces a value of the program, because charts have defaults
 * for such variables.
 * @throws if another grant has set it to another value
 */
export function setNamedVariable(
  { path, what }: CallSite,
  container: GranteeContainer,
  name: string,
  value: GrantedValue,
): void {
  const text = JSON.stringify(value);
  if (variableOwners(container).has(name) || (namedVariables(container).get(name) ?? text) !== text) {
    refuse({
      path,
      what,
      problem: `a grant has already set the variable ${name} to another value`,
      change: `use another name than '${name}' in this grant`,
    });
  }
  namedVariables(container).set(name, text);
  container.setVariables({ [name]: value });
}

/**
 * Sets the variables of a grant's option `environment`.
 * @param toValue gets each text in which all placeholders but those of credentials are replaced
 */
export function setEnvironment(
  call: CallSite,
  containers: GranteeContainer[],
  environment: Record<string, string> = {},
  values: ConnectionValues = {},
  toValue: (text: string, name: string) => GrantedValue = (text) => text,
): void {
  for (const [name, template] of Object.entries(environment)) {
    checkVariableName(call, 'environment variable', name, "environment: { DB_HOST: '{host}' }");
    const value = toValue(fillPlaceholders(call, 'environment', name, template, values), name);
    for (const container of containers) setNamedVariable(call, container, name, value);
  }
}

/** Checks an option that names a variable. */
export function checkVariableName({ path, what }: CallSite, option: string, name: string, example: string): void {
  if (VARIABLE_NAME.test(name)) return;
  refuse({
    path,
    what,
    got: `the ${option} ${formatValue(name)}`,
    expected: 'the name of an environment variable',
    change: `write ${example}`,
  });
}
