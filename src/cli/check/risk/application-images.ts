/*
 * The images of applications in the values and overrides of a release.
 */

import { groupKindOf } from '../../../core/manifests/kube-object';
import { Fields, isMap, isDeepEqual } from '../../../core/manifests/value';
import { parseImage } from '../../../support/model/read/image';
import { RELEASE_KINDS } from '../../model/read/not-judged';
import { isImageWithData } from '../../model/signs/values';
import { Change } from '../diff/manifest-diff';

/**
 * Whether the only change of a release is to image tags, and each of these images has a name that is not that of a
 * database.
 */
export function changesOnlyApplicationImages({ before, after }: Change): boolean {
  if (!before || !after || !RELEASE_KINDS.includes(groupKindOf(after))) return false;
  return isDeepEqual(before.metadata, after.metadata) && isDeepEqual(withoutTags(before.spec), withoutTags(after.spec));
}

const TAG_KEYS = ['tag', 'newTag', 'digest'];

/**
 * Returns a copy without the tags and digests of application images. `isImage`: whether the value is below a key such
 * as `image`.
 */
function withoutTags(value: unknown, isImage: boolean = false): unknown {
  if (Array.isArray(value)) return value.map((item) => withoutTags(item, isImage));
  if (typeof value === 'string') return isImage && isApplicationImage(value) ? parseImage(value).name : value;
  if (!isMap(value)) return value;
  const tagKeys = isImage && namesApplicationImage(value) ? TAG_KEYS : [];
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => !tagKeys.includes(key))
      .map(([key, inner]) => [key, withoutTags(inner, /^images?$/.test(key))]),
  );
}

/**
 * Whether the fields name an image without data. A tag without a name belongs to the chart's own image, which may be a
 * database.
 */
function namesApplicationImage({ repository, name, newName, tag, newTag }: Fields): boolean {
  const image = newName ?? repository ?? name;
  return typeof image === 'string' && isApplicationImage(`${image}:${tag ?? newTag ?? ''}`);
}

/**
 * Whether the reference names an image that is not known to hold data. False for a name with a placeholder and for a
 * version without a name, which may stand for any image.
 */
function isApplicationImage(reference: string): boolean {
  return /^(?!v\d)[a-z][\w.-]*$/.test(parseImage(reference).name) && !isImageWithData(reference);
}
