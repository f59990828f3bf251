import { ApiObject, App, ResolutionContext } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { TOKEN, declaredTokenValues, hasToken, hasUndeployedValue } from './tokens';
import { warn } from '../guarantees/message';
import { memoize } from '../manifests/lookups';
import { hasCustomResolvers } from '../manifests/write/resolvers';

/** The results of the resolvers of each app, because each call may send a request to a cloud. */
const resolverCacheOf = memoize<Map<string, string>, IConstruct>(() => new Map());

/**
 * Returns plain data and object stores with the values of their tokens. Tokens for which no resolver has a value
 * remain, for CloudFormation or Terraform.
 */
export function withResolvedTokens<T>(scope: Construct, data: T): T {
  return hasCustomResolvers(scope) ? resolveTokensInData(scope, data) : data;
}

function resolveTokensInData(scope: Construct, data: any): any {
  if (typeof data === 'string') return hasToken(data) ? resolveTokensInText(scope, data) : data;
  if (Array.isArray(data)) return data.map((item) => resolveTokensInData(scope, item));
  if (typeof data?._withData === 'function') {
    return data._withData((inner: unknown) => resolveTokensInData(scope, inner));
  }
  if (data?.constructor !== Object) return data;
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [resolveTokensInData(scope, key), resolveTokensInData(scope, value)]),
  );
}

/**
 * Returns a text with the values of its tokens. It passes the resolvers the declared values in the text, then the
 * single tokens, and then the whole text.
 */
function resolveTokensInText(scope: Construct, original: string): string {
  const failures = new Map<string, unknown>();
  const tryResolve = (part: string) => {
    try {
      return resolveCached(scope, part);
    } catch (error) {
      failures.set(part, error);
      return part;
    }
  };
  let text = original;
  for (const value of [...declaredTokenValues].sort((a, b) => b.length - a.length)) {
    text = text.replaceAll(value, tryResolve);
  }
  text = text.replace(TOKEN, tryResolve);
  if (!hasToken(text)) return text;
  text = tryResolve(original);
  if (hasToken(text) && failures.size > 0) warnOfMissingOutput(scope, ...[...failures][0]);
  return text;
}

/**
 * Returns the result of the app's resolvers for a value, and caches it. Warns if the value is not deployed yet.
 * @throws the error of a resolver that has no output for the value
 */
function resolveCached(scope: Construct, value: string): string {
  const cache = resolverCacheOf(scope.node.root);
  if (!cache.has(value)) {
    const result = runResolvers(scope, value);
    if (hasUndeployedValue(result) && !hasToken(result)) {
      warn('token/unresolved', {
        path: scope.node.path,
        what: 'token',
        problem: result.split('\n')[0],
        change: 'deploy the stack, and synthesize again before you apply the manifests',
      });
    }
    cache.set(value, result);
  }
  return cache.get(value)!;
}

function runResolvers(scope: Construct, value: string): string {
  // resolvers expect the object that contains the value, and no object is rendered yet
  const object = new ApiObject(scope, 'token', { apiVersion: 'v1', kind: 'ConfigMap' });
  try {
    const context = new ResolutionContext(object, [], value);
    for (const resolver of App.of(scope).resolvers) {
      resolver.resolve(context);
      if (context.replaced) return String(context.replacedValue);
    }
    return value;
  } finally {
    scope.node.tryRemoveChild(object.node.id);
  }
}

/**
 * A pseudo parameter of CloudFormation, such as `stack.region`. It refers to no construct, so the resolver of the AWS
 * CDK finds no output for it.
 */
const PSEUDO_PARAMETER = /^\$\{Token\[AWS\.[^\]]*\]\}$/;

const reportedValuesOf = memoize<Set<string>, IConstruct>(() => new Set());

/**
 * Warns once of a value that no resolver has an output for. It is no error, because cdk8s calls the resolvers again at
 * synthesis, when the output may exist.
 */
function warnOfMissingOutput(scope: Construct, value: string, error: unknown): void {
  const values = reportedValuesOf(scope.node.root);
  if (values.has(value)) return;
  values.add(value);
  const change = PSEUDO_PARAMETER.test(value)
    ? 'give the stack an env with account and region, so that this value is no token'
    : 'declare a CfnOutput or TerraformOutput with exactly this value before this construct';
  warn('token/unresolved', {
    path: scope.node.path,
    what: value,
    problem: `the app's resolver failed (${(error as Error).message})`,
    change,
  });
}
