/*
 * Finds the objects that the fields of a pod template or of a custom resource name.
 */

import { at, isMap, asMaps } from './value';

/**
 * The fields of pods and of the supported operators that name a Secret, as a text or as a map with `name` or
 * `secretName`.
 */
const SECRET_FIELD = /(^s|S)ecret(Name|Ref|KeyRef)?$|^(accessKeyId|secretAccessKey|endpointCA)$/;

const FIELDS_BY_KIND = {
  Secret: SECRET_FIELD,
  ConfigMap: /^configMap(Ref|KeyRef)?$/,
  PersistentVolumeClaim: /^claimName$/,
  ServiceAccount: /^[sS]erviceAccount(Name)?$/,
};

export interface Reference {
  readonly kind: keyof typeof FIELDS_BY_KIND;
  readonly name: string;
  readonly isOptional: boolean;
  /** Whether it is in `imagePullSecrets`. A pod may start without such a Secret, if the image is public. */
  readonly isPullSecret?: boolean;
}

const KINDS = Object.keys(FIELDS_BY_KIND) as Reference['kind'][];

/** Returns the references in a value, at any depth. */
export function readReferences(value: unknown): Reference[] {
  if (!isMap(value) && !Array.isArray(value)) return [];
  return Object.entries(value).flatMap(([key, inner]): Reference[] => {
    if (key === 'imagePullSecrets') {
      return asMaps(inner).map(({ name }) => ({ kind: 'Secret', name, isOptional: false, isPullSecret: true }));
    }
    if (['labels', 'annotations', 'privateKeySecretRef'].includes(key)) return [];
    const name = typeof inner === 'string' ? inner : (at(inner, 'secretName') ?? at(inner, 'name'));
    const kind = typeof name === 'string' ? KINDS.find((one) => FIELDS_BY_KIND[one].test(key)) : undefined;
    return kind ? [{ kind, name, isOptional: at(inner, 'optional') === true }] : readReferences(inner);
  });
}
