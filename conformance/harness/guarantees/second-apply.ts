// A GitOps tool applies the same manifests again and again. That must change nothing, also after operators and their
// webhooks have acted on the objects.
import { expected } from './broken';
import { isMap, unionOfKeys, isDeepEqual } from '../../../src/core/manifests/value';
import { Api, KubeObject } from '../kubernetes/api';

/** A controller may update an object between the read and the dry run. Both are then repeated. */
const ATTEMPTS = 20;

/**
 * Throws `Broken` if a server-side apply of the objects would conflict with another manager, be refused, or change a
 * field.
 */
export async function secondApply(api: Api, objects: readonly KubeObject[]): Promise<{ appliedAgain: number }> {
  const effects: string[] = [];
  for (const object of objects) {
    for (const effect of await findEffects(api, object)) {
      effects.push(`${object.kind} ${object.metadata.name}: ${effect}`);
    }
  }
  expected(effects.length === 0, `a second apply has effects:\n${effects.join('\n')}`);
  return { appliedAgain: objects.length };
}

/**
 * Uses a dry run, as Flux and `kubectl diff` do. It passes through all webhooks, and its result has the version of the
 * object that it began with.
 */
async function findEffects(api: Api, object: KubeObject): Promise<string[]> {
  const { apiVersion, kind, metadata } = object;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const live = await api.get(apiVersion, kind, metadata.name, metadata.namespace);
    if (!live) {
      return ['it is created again'];
    }
    const { status, body } = await api.tryApply(object);
    if (status >= 300) {
      return [`the API server answers ${status}: ${body.message}`];
    }
    if (body.metadata.resourceVersion === live.metadata.resourceVersion) {
      return listChanges('', withoutManagers(live), withoutManagers(body));
    }
  }
  return ['a controller updates it without a pause'];
}

function withoutManagers(object: KubeObject): KubeObject {
  return { ...object, metadata: { ...object.metadata, managedFields: undefined } };
}

function listChanges(path: string, before: unknown, after: unknown): string[] {
  if (isMap(before) && isMap(after)) {
    return unionOfKeys(before, after).flatMap((key) => listChanges(`${path}.${key}`, before[key], after[key]));
  }
  return isDeepEqual(before, after)
    ? []
    : [`${path} changes from ${JSON.stringify(before)} to ${JSON.stringify(after)}`];
}
