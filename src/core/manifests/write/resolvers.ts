import { App } from 'cdk8s';
import { IConstruct } from 'constructs';

/** The resolvers that every cdk8s app has: for Lazy, tokens, numbers and strings. */
const DEFAULT_RESOLVER_COUNT = new App().resolvers.length;

/** Whether the app of a construct has further resolvers. */
export function hasCustomResolvers(scope: IConstruct): boolean {
  return (App.of(scope).resolvers ?? []).length > DEFAULT_RESOLVER_COUNT;
}
