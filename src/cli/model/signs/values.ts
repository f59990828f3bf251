/*
 * Finds signs of data in fields without a known schema: the values of a chart, or the spec of a custom resource.
 */

import { suggestsData } from '../../../catalogue/data-names';
import { SYSTEMS } from '../../../catalogue/systems';
import { at, isMap } from '../../../core/manifests/value';
import { parseImage } from '../../../support/model/read/image';

const STORAGE_KEYS =
  /^(persistence|persistent(Volume(Claim)?s?|Storage)|pvcs?|existingClaim|claimName|storage(Class(Name)?|Spec|Size)?|volumeClaim(Templates?)?|accessModes?|dataStorage|nfs)$/i;

const IMAGE_KEYS = /^(images?|imageName|repository|newName)$/;

const TEMPORARY_VOLUMES = ['emptyDir', 'configMap', 'secret', 'image'];

/** Whether the fields ask for a persistent volume, enable a database, or name the image of one. */
export function declaresData(value: unknown): boolean {
  return hasEnabledField(value, isSignOfData);
}

export function declaresVolume(value: unknown): boolean {
  return hasEnabledField(value, (key, inner) => STORAGE_KEYS.test(key) && !isStorageDisabled(inner));
}

function hasEnabledField(value: unknown, test: (key: string, value: unknown) => boolean): boolean {
  if (Array.isArray(value)) return value.some((item) => hasEnabledField(item, test));
  if (!isMap(value) || value.enabled === false) return false;
  return Object.entries(value).some(([key, inner]) => test(key, inner) || hasEnabledField(inner, test));
}

function isSignOfData(key: string, value: unknown): boolean {
  if (STORAGE_KEYS.test(key)) return !isStorageDisabled(value);
  if (IMAGE_KEYS.test(key)) return [value].flat().some((image) => typeof image === 'string' && isImageWithData(image));
  return at(value, 'enabled') === true && suggestsData(key);
}

/** Whether the value of a storage key asks for no persistent volume. */
export function isStorageDisabled(value: unknown): boolean {
  if (!isMap(value)) return !value || (Array.isArray(value) && value.length === 0);
  if (value.enabled === false || TEMPORARY_VOLUMES.includes(value.type) || 'emptyDir' in value) return true;
  return Object.values(value).every(isStorageDisabled);
}

/** Whether the name or the tag of an image is that of a database, or of a tool for storage. */
export function isImageWithData(reference: string): boolean {
  const { name, tag } = parseImage(reference);
  // a hash in a tag may look like a word
  const words = tag.replace(/\b[\da-f]{7,}\b/g, '');
  return suggestsData(name) || suggestsData(words) || SYSTEMS.some(({ images }) => images.test(name));
}
