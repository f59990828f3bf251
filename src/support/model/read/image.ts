import { scalarText } from '../../../core/manifests/value';
import { hasBuildTag } from '../../../core/props/image';
import { BITNAMI_IMAGE, ImageFamily } from '../data-definition';

/** The parts of an image's reference. */
export interface Image {
  /** Without the registry: `library/redis`. */
  readonly repository: string;
  /** The last part of the repository, which a mirror keeps: `redis`. */
  readonly name: string;
  readonly tag: string;
  /** The first two numbers of the tag: `7.4`. */
  readonly version?: string;
}

export function parseImage(reference: unknown): Image {
  const parts = (scalarText(reference) ?? '').replace(/@.*/, '').toLowerCase().split('/');
  const [name, tag = ''] = (parts.pop() as string).split(':');
  const registry = /[.:]|^localhost$/.test(parts[0] ?? '') ? parts.shift() : 'docker.io';
  const folders = parts.length === 0 && registry?.endsWith('docker.io') ? ['library'] : parts;
  const repository = [...folders, name].join('/').replace(/(^|\/)bitnami(legacy|secure)\//, '$1bitnami/');
  return { repository, name, tag, version: findTagVersion(tag)?.split('.').slice(0, 2).join('.') };
}

/** Returns up to three numbers at the start of a tag, unless they are a date or name a build. */
function findTagVersion(tag: string): string | undefined {
  return hasBuildTag(`:${tag}`) ? undefined : /^v?(\d+(\.\d+){0,2})/.exec(tag)?.[1];
}

export interface FoundFamily {
  readonly family: ImageFamily;
  /** False if only the last part of the name fits, so that the image may be a mirror or another build. */
  readonly certain: boolean;
}

/**
 * Returns the family of an image. A mirror of Bitnami's image is recognized by its tag or by the paths of its mounts.
 */
export function findImageFamily(
  { repository, name, tag }: Image,
  families: readonly ImageFamily[],
  mountPaths: readonly string[],
): FoundFamily | undefined {
  const published = families.find(({ repositories }) =>
    repositories.some((one) => `/${repository}`.endsWith(`/${one}`)),
  );
  if (published) return { family: published, certain: true };
  const sameName = families.filter(({ repositories }) => repositories.some((one) => one.endsWith(`/${name}`)));
  const isBitnami = /-debian-\d+-r\d+/.test(tag) || mountPaths.some((path) => path.startsWith('/bitnami/'));
  const family = sameName.find((one) => (one.name === BITNAMI_IMAGE) === isBitnami);
  return family && { family, certain: false };
}

/** Returns the version of the server. Extensions of PostgreSQL write their own version first: `2.17.2-pg17`. */
export function serverVersionOf({ name, tag }: Image): string | undefined {
  const extended = /(?:^|[-_])pg(\d+)/.exec(tag)?.[1];
  return extended ?? (/^(timescaledb|pgvector)/.test(name) ? undefined : findTagVersion(tag));
}

const DEBIAN_VERSIONS: Readonly<Record<string, string>> = {
  stretch: '9',
  buster: '10',
  bullseye: '11',
  bookworm: '12',
  trixie: '13',
  forky: '14',
};

/** Returns the distribution that the tag names, which decides the C library. */
export function findDistribution({ tag }: Image): string | undefined {
  if (tag.includes('alpine')) return 'Alpine';
  const debian =
    /debian-(\d+)/.exec(tag)?.[1] ?? Object.entries(DEBIAN_VERSIONS).find(([name]) => tag.includes(name))?.[1];
  return debian === undefined ? /ubi\d+/.exec(tag)?.[0].toUpperCase() : `Debian ${debian}`;
}
