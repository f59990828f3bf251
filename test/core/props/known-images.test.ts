import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { Deployment } from 'cdk8s-plus-27';
import { namesOf } from '../../../build/images/tags';
import { imagesMarkdown } from '../../../build/images-md';
import { KafkaCluster, Metrics, ValkeyCluster, ValkeyVersion } from '../../../src';
import { listImages } from '../../../src/cli/images/list-images';
import { IMAGES, KnownImage } from '../../../src/core/props/known-images';
import { chartOn, collectWarnings, DECLARATIONS, KINDS, manifestsOf, postgres } from '../platform/stack';

const ROOT = join(__dirname, '../../..');
const TABLE = Object.values<KnownImage>(IMAGES);
const read = (file: string) => readFileSync(join(ROOT, file), 'utf8');
const filesIn = (folder: string, ending: string) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(ending))
    .map((file) => `${folder}/${file}`);

collectWarnings();

/** Returns the manifests of the systems whose options need further images. */
function withOptions(): any[] {
  const chart = chartOn(),
    metrics = Metrics.ofSystem();
  postgres(chart, {}, { metrics });
  new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3, metrics });
  DECLARATIONS.kafka(chart, {}, { metrics: Metrics.jmxExporter(), kafkactl: {} });
  const kafka = chart.node.children.find((child) => child instanceof KafkaCluster)!;
  const worker = new Deployment(chart, 'worker', { containers: [{ image: 'registry.example.com/worker:1' }] });
  kafka.addTopic('work', { partitions: 1 }).grantConsume(worker, { group: 'worker' });
  return chart.toJson();
}

test('the images that the constructs choose are exactly the defaults of the table', () => {
  const chosen = [...KINDS.map((kind) => manifestsOf(kind)), withOptions()]
    .flatMap((manifests) => listImages(manifests).map(({ image }) => image))
    .filter((image) => !image.startsWith('registry.example.com/'));
  const defaults = TABLE.filter(({ onlyRecommended }) => !onlyRecommended).map(namesOf);
  expect(chosen.filter((image) => !defaults.flat().includes(image))).toEqual([]);
  expect(defaults.filter((names) => !names.some((name) => chosen.includes(name)))).toEqual([]);
});

test('no other code of a construct names a registry, apart from the releases of operators', () => {
  const code = (file: string) => read(file).replace(/\/\*[^]*?\*\/|^\s*\/\/.*/gm, '');
  const files = ['core', 'render', 'systems', 'workloads']
    .flatMap((folder) => filesIn(`src/${folder}`, '.ts'))
    .filter((file) => !file.endsWith('/release.ts'));
  expect(files.filter((file) => /docker\.io|ghcr\.io|quay\.io|registry\.k8s\.io/.test(code(file)))).toEqual([
    'src/core/props/known-images.ts',
  ]);
});

test('docstrings and pages name the tags of the table', () => {
  const pages = filesIn('docs', '.md').filter((file) => !/^docs\/reference\/(api\/|proof)/.test(file));
  const mentions = [...filesIn('src', '.ts'), ...pages, 'README.md'].flatMap((file) =>
    [...read(file).matchAll(/((?:docker|ghcr|quay)\.io\/[\w/-]+):(v?\d[\w.-]*\w)/g)].map(([name, repository]) => ({
      file,
      name,
      repository,
    })),
  );
  const isOutdated = ({ name, repository }: (typeof mentions)[0]) =>
    TABLE.some((image) => `${image.registry}/${image.repository}` === repository && !namesOf(image).includes(name));
  expect(mentions.length).toBeGreaterThan(20);
  expect(mentions.filter(isOutdated)).toEqual([]);
});

test('a change between the images with PostgreSQL keeps the C library', () => {
  const images = [IMAGES.postgres, IMAGES.operatedPostgres, IMAGES.pgvector];
  expect(new Set(images.map(({ build }) => `${build.base} ${build.libc}`)).size).toBe(1);
});

test('docs/reference/images.md is up to date (npm run generate updates it)', () => {
  const page = read('docs/reference/images.md');
  expect(page).toContain(namesOf(IMAGES.kafka)[0]);
  expect(page).toBe(imagesMarkdown());
});
