import { CATALOGUE } from '../../catalogue/operators';
import { mapImages } from '../../core/manifests/image-fields';
import { kindOf, KubeObject, nameOf, nameText } from '../../core/manifests/kube-object';
import { readYaml } from '../../core/manifests/read/yaml';
import { at, mapsOf } from '../../core/manifests/value';
import { containersOf } from '../../operators/vendor/containers';
import { CatalogueEntry } from '../../operators/vendor/entry';
import { imagesOf } from '../../operators/vendor/images';
import { unlisted } from '../../operators/vendor/unlisted';

/** An image, with the objects that name it. */
interface FoundImage {
  readonly image: string;
  readonly objects: string[];
}

/** An object whose images, or some of them, the manifests don't name. */
interface Unlisted {
  readonly object: string;
  readonly reason: string;
}

/** Kinds in which a field `image` is data or a schema. */
const WITHOUT_IMAGES = ['ConfigMap', 'Secret', 'apiextensions.k8s.io/CustomResourceDefinition'];
/** Kinds that contain the values of a chart, which are only parts of images. */
const INSTALLERS = ['argoproj.io/Application', 'helm.toolkit.fluxcd.io/HelmRelease'];
/** All operators' conventions for images in variables and flags. */
const OPERATORS = [...CATALOGUE, unlisted('any', '')].filter(
  ({ imageVariables, imageArguments }) => imageVariables ?? imageArguments,
);

/** Returns the images of the objects, sorted. */
export function foundImages(objects: KubeObject[]): FoundImage[] {
  const users = new Map<string, Set<string>>();
  for (const object of objects) {
    for (const image of imagesIn(object)) {
      users.set(image, (users.get(image) ?? new Set<string>()).add(nameText(nameOf(object))));
    }
  }
  return [...users.keys()].sort().map((image) => ({ image, objects: [...users.get(image)!] }));
}

function imagesIn(object: KubeObject): string[] {
  if ([...WITHOUT_IMAGES, ...INSTALLERS].includes(kindOf(object))) return [];
  const images = OPERATORS.flatMap((entry) => imagesOf(entry, [object]));
  mapImages([object, ...launchedPods(object)], (image) => {
    images.push(image);
    return image;
  });
  return images.filter((image) => /^\S+$/.test(image));
}

/** Returns the manifests of pods in variables, from which Spark's driver creates its executors. */
function launchedPods(object: KubeObject): unknown[] {
  return containersOf(object)
    .flatMap(({ env }) => mapsOf(env))
    .filter(({ value }) => typeof value === 'string' && /^kind: Pod$/m.test(value))
    .flatMap(({ value }) => readYaml(value).map((document) => document.value));
}

/** Returns the objects that cause further images to be pulled. */
export function unlistedImages(objects: KubeObject[]): Unlisted[] {
  const absent = CATALOGUE.filter((entry) => !isInstalled(entry, objects));
  return objects.flatMap((object) => {
    const reason = installedElsewhere(object) ?? chosenByOperator(object, absent);
    return reason === undefined ? [] : [{ object: nameText(nameOf(object)), reason }];
  });
}

function isInstalled({ controllers }: CatalogueEntry, objects: KubeObject[]): boolean {
  return objects.some(
    (object) => object.kind === 'Deployment' && controllers.some(({ name }) => name === nameOf(object).name),
  );
}

function installedElsewhere(object: KubeObject): string | undefined {
  const kind = kindOf(object);
  const sources =
    kind === 'argoproj.io/Application'
      ? mapsOf([at(object, 'spec', 'source'), ...mapsOf(at(object, 'spec', 'sources'))])
      : [];
  if (kind === 'helm.toolkit.fluxcd.io/HelmRelease' || sources.some(({ chart, helm }) => chart ?? helm)) {
    return 'its chart defines the images. Render it with helm template, and pass the result too';
  }
  const urls =
    kind === 'source.toolkit.fluxcd.io/GitRepository'
      ? [at(object, 'spec', 'url')]
      : sources.map(({ repoURL }) => repoURL);
  const built = CATALOGUE.find(({ kustomization }) => kustomization && urls.includes(kustomization.repository));
  return (
    built &&
    `the folder ${built.kustomization!.folder} of its repository defines the images. Render it with kustomize build, and pass the result too`
  );
}

function chosenByOperator(object: KubeObject, absent: CatalogueEntry[]): string | undefined {
  const kind = kindOf(object);
  const operator = absent.find(({ choosesImages }) => choosesImages?.[kind] !== undefined);
  return (
    operator &&
    `${operator.name} chooses the images of ${operator.choosesImages![kind]}, and its Deployment is not in these manifests`
  );
}
