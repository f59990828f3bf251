import { RELEASE_KINDS } from './read/not-judged';
import { Report } from './report';
import { SYSTEMS } from '../../catalogue/systems';
import { formatCount } from '../../core/guarantees/words';
import { groupKindOf, KubeObject } from '../../core/manifests/kube-object';
import { Note } from '../../core/manifests/read/manifests';
import { UsageError } from '../../core/manifests/read/usage-error';
import { readYaml } from '../../core/manifests/read/yaml';
import { at, isMap } from '../../core/manifests/value';
import { kindAndName } from '../../support/model/words';
import { asOwner } from '../repository/delivery/owner';
import { Repository } from '../repository/model';
import { ReadOptions, readRepository } from '../repository/repository';

const RENDER_HINT = 'render the chart first: helm template <release> <chart> -f values.yaml | cdk8s-data survives -';

const EXPORT_HINT =
  'export the objects with the custom resources of your operators, such as clusters.postgresql.cnpg.io: ' +
  'kubectl get statefulsets,deployments,pdb,configmaps,pvc,pods,nodes,<custom resources> -o yaml | cdk8s-data survives -';

/** Reads the manifests. If there are none, the error names the kind of input. */
export function readInputs(
  inputs: readonly string[],
  command: string = 'survives',
  options: Pick<ReadOptions, 'charts' | 'exclude'> = {},
): Repository {
  const repository = readRepository(inputs, { use: 'manifests', ...options });
  const mayHaveObjects = repository.isRepository && repository.skipped.some(({ nextStep }) => nextStep !== undefined);
  if (allObjects(repository).length > 0 || mayHaveObjects) return repository;
  const [problem, change] = diagnoseEmptyInput(repository);
  return refuseInput(inputs, problem, change.replace('cdk8s-data survives', `cdk8s-data ${command}`));
}

function allObjects({ environments }: Repository): KubeObject[] {
  return environments.flatMap(({ objects }) => objects);
}

/** Returns why the input has no objects, and how to correct that. */
function diagnoseEmptyInput({ plainFiles, notes }: Repository): [string, string] {
  if (plainFiles.length === 0) {
    return [
      'the folder has no .yaml, .yml or .json file',
      'run cdk8s synth first, or name the folder with the rendered manifests',
    ];
  }
  const template = findTemplateNote(notes);
  if (template) return [`${template.file} is a template with {{ }}, not a manifest`, RENDER_HINT];
  const documents = plainFiles
    .flatMap(({ name, text }) => readYaml(text).map(({ value }) => ({ name, value })))
    .filter(({ value }) => value !== undefined && value !== null);
  if (documents.length === 0) {
    return ['the input is empty', 'check that the command that renders the manifests succeeds'];
  }
  const findFile = (test: (value: unknown) => boolean) => documents.find(({ value }) => test(value))?.name;
  const kubeconfig = findFile(
    (value) =>
      at(value, 'kind') === 'Config' || (at(value, 'clusters') !== undefined && at(value, 'contexts') !== undefined),
  );
  if (kubeconfig) return [`${kubeconfig} is a kubeconfig, and this command connects to no cluster`, EXPORT_HINT];
  const kustomization = findFile((value) => at(value, 'kind') === 'Kustomization');
  if (kustomization) {
    return [
      `${kustomization} is a kustomization, not a manifest`,
      'render it first: kustomize build <folder> | cdk8s-data survives -',
    ];
  }
  const values = findFile((value) => isMap(value) && value.kind === undefined);
  if (values) return [`${values} has no apiVersion and kind, so it looks like the values of a chart`, RENDER_HINT];
  return [
    `the input has no Kubernetes object${notes.length > 0 ? ` (${notes[0].file}: ${notes[0].text})` : ''}`,
    'name rendered manifests, such as the output of cdk8s synth or helm template',
  ];
}

/** Throws the error for manifests without any data system. */
export function refuseWithoutSystem(inputs: readonly string[], repository: Repository, { notJudged }: Report): never {
  const [objects, { notes }, unrecognized] = [allObjects(repository), repository, notJudged.map(({ name }) => name)];
  const problem = `found no data system in ${formatCount(objects.length, 'object')}`;
  const release = objects.find(
    (object) => RELEASE_KINDS.includes(groupKindOf(object)) && !asOwner(object)?.isFullyRendered,
  );
  if (release) {
    const obstacle = asOwner(release)?.obstacle;
    refuseInput(
      inputs,
      `${problem}; ${kindAndName(release)} only names other manifests${obstacle ? `, and ${obstacle.reason}` : ''}`,
      obstacle?.nextStep ?? 'render them first, with helm template or kustomize build',
    );
  }
  const template = findTemplateNote(notes);
  if (template) refuseInput(inputs, `${problem}; ${template.file} is a template with {{ }}`, RENDER_HINT);
  const others =
    unrecognized.length > 0
      ? `; ${unrecognized.slice(0, 3).join(', ')} may hold data, but no known system runs there`
      : '';
  refuseInput(
    inputs,
    problem + others,
    `name manifests that run one of ${SYSTEMS.map(({ title }) => title).join(', ')}, or a fork of them`,
  );
}

/**
 * Throws if the input has an unrendered template. It may contain a data system, so `--require` must not pass without
 * it. In a repository, templates are listed as not judged instead.
 */
export function refuseTemplates(inputs: readonly string[], { notes, isRepository }: Repository): void {
  const template = isRepository ? undefined : findTemplateNote(notes);
  if (template) {
    refuseInput(inputs, `--require can't judge ${template.file}, which is a template with {{ }}`, RENDER_HINT);
  }
}

function findTemplateNote(notes: readonly Note[]): Note | undefined {
  return notes.find(({ text }) => text.startsWith('a template'));
}

function refuseInput(inputs: readonly string[], problem: string, change: string): never {
  throw new UsageError({ path: formatInputNames(inputs), what: 'manifests', problem, change });
}

export function formatInputNames(inputs: readonly string[]): string {
  return inputs.map((input) => (input === '-' ? 'standard input' : input)).join(', ');
}
