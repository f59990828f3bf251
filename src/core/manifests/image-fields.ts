import { isMap } from './value';

/* Finds the images in any manifest, also in custom resources. */

/**
 * Fields with an image: `image` of containers, `imageName` of CloudNativePG, `serverImage` of k8ssandra,
 * `spark.kubernetes.container.image`.
 */
const IMAGE_FIELD = /^image(Name)?$|[a-z]Image$|^spark\.kubernetes\.(\w+\.)?container\.image$/;
/** Fields of a map `image` that are whole images: in Confluent's resources, and in image volumes. */
const IMAGE_MAP_FIELDS = ['application', 'init', 'reference'];
/** Spark's setting on a command line, with or without `--conf=`. */
const SPARK_IMAGE_ARGUMENT = /^((?:--conf=)?spark\.kubernetes\.(?:\w+\.)?container\.image=)(.+)$/;
/** Fields whose keys users choose, so that `image` means anything. */
const USER_KEYED_FIELDS = ['annotations', 'labels', 'matchLabels', 'nodeSelector'];

/** Returns a part of a manifest with the result of a function in place of each image. Lazy values stay unchanged. */
export function mapImages<T>(value: T, change: (image: string) => string, field = '', parent = ''): T {
  if (typeof value === 'string') {
    if (IMAGE_FIELD.test(field) || (parent === 'image' && IMAGE_MAP_FIELDS.includes(field))) return change(value) as T;
    return value.replace(SPARK_IMAGE_ARGUMENT, (_, setting, image) => setting + change(image)) as T;
  }
  if (Array.isArray(value)) return value.map((item) => mapImages(item, change)) as T;
  if (!isMap(value) || value.constructor !== Object || USER_KEYED_FIELDS.includes(field)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, mapImages(part, change, key, field)]),
  ) as T;
}

/** Returns a part of a manifest with the platform's image replacements applied. */
export function withReplacedImages<T>(replacements: Record<string, string> | undefined, value: T): T {
  return replacements === undefined ? value : mapImages(value, (image) => replaceImage(replacements, image));
}

/** Returns the replacement of an image, or the image itself. */
export function replaceImage(replacements: Record<string, string>, image: string): string {
  return Object.hasOwn(replacements, image) ? replacements[image] : image;
}
