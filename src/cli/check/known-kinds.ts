import { once } from './once';
import { isUnder } from './path';
import { Judgement } from './rules/rule-definition';
import { Change, World } from './world';
import { KNOWN_KINDS } from '../../catalogue/known-kinds';
import { Effect, KnownKind } from '../../core/changes/known-kind';
import { kindOf, KubeObject } from '../../core/manifests/kube-object';

/** Returns the known effects of changes to the custom resource of an operator. */
export function knownKind(object: KubeObject): KnownKind | undefined {
  const kind = kindOf(object);
  return Object.hasOwn(KNOWN_KINDS, kind) ? KNOWN_KINDS[kind] : undefined;
}

const consequencesIn = once(({ previous, next }) =>
  once(
    ({ before, after, consequences }: Change) =>
      after && (consequences ?? knownKind(after)?.consequences?.(before, after, { previous, next })),
  ),
);

/** Returns the differences with the given effect, according to the operator of the object or to the system. */
export function having(effect: Effect, change: Change, open: Change['differences'], world: World): Judgement[] {
  const told = (consequencesIn(world)(change) ?? []).filter((one) => one.effect === effect);
  return open.flatMap((field) => {
    const todos = told
      .filter(({ path }) => isUnder(path, field.path) || isUnder(field.path, path))
      .map(({ todo }) => todo);
    return todos.length > 0 ? [{ ...field, todo: [...new Set(todos)].join('. ') }] : [];
  });
}
