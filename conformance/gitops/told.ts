// Reads the objects of a layout in the same way as the GitOps tool.
import * as path from 'path';
import { objectsAt } from './app';
import { KubeObject } from '../harness/kubernetes/api';

/** A condition with its expected status. */
export interface Expected {
  readonly type: string;
  readonly status: string;
}

/** A chart that a tool deploys. */
export interface Told {
  readonly name: string;
  readonly objects: readonly KubeObject[];
  /** Whether objects that were removed from the chart are deleted by default. */
  readonly prunes: boolean;
  /** Whether an object is excluded from deletion. */
  readonly saysItStays: (object: KubeObject) => boolean;
}

export interface Order {
  /** Groups of charts that are applied together, in order. */
  readonly steps: readonly (readonly Told[])[];
  /** The conditions for readiness, by `group/kind`. */
  readonly health: Readonly<Record<string, readonly Expected[]>>;
}

const WAVE = 'argocd.argoproj.io/sync-wave',
  SYNC_OPTIONS = 'argocd.argoproj.io/sync-options',
  FLUX_PRUNE = 'kustomize.toolkit.fluxcd.io/prune';

/** Whether Argo CD must keep an object that was removed from the repository. */
function staysInArgoCd({ metadata }: KubeObject): boolean {
  return (metadata.annotations?.[SYNC_OPTIONS] ?? '').split(',').some((option) => option.trim() === 'Prune=false');
}

/** Whether Flux must keep such an object. */
function staysInFlux({ metadata: { annotations, labels } }: KubeObject): boolean {
  return [annotations, labels].some((words) => words?.[FLUX_PRUNE] === 'disabled');
}

export function orderOf(repository: string): Order {
  const all = objectsAt(repository);
  const applications = all.filter(({ kind }) => kind === 'Application'),
    kustomizations = all.filter(({ kind }) => kind === 'Kustomization');
  return kustomizations.length > 0
    ? ofFlux(repository, kustomizations)
    : ofArgoCd(
        repository,
        applications,
        all.find(({ metadata }) => metadata.name === 'argocd-cm')!,
      );
}

function ofArgoCd(repository: string, applications: readonly KubeObject[], settings: KubeObject): Order {
  const wave = ({ metadata }: KubeObject) => Number(metadata.annotations?.[WAVE] ?? 0);
  const told = ({ metadata: { name }, spec: { source, syncPolicy } }: KubeObject): Told => ({
    name,
    objects: objectsAt(repository, path.join(source.path, source.directory?.include ?? '')),
    prunes: syncPolicy.automated.prune === true,
    saysItStays: staysInArgoCd,
  });
  const waves = [...new Set(applications.map(wave))].sort((a, b) => a - b);
  return {
    steps: waves.map((each) => applications.filter((one) => wave(one) === each).map(told)),
    health: Object.fromEntries(
      Object.entries(settings.data as Record<string, string>).flatMap(([key, lua]) => {
        const kind = /^resource\.customizations\.health\.(.+)_(\w+)$/.exec(key)!;
        return kind[2] === 'Application'
          ? []
          : [[`${kind[1]}/${kind[2]}`, conditions(lua, /condition\("(\w+)", "(\w+)"\)/g)]];
      }),
    ),
  };
}

function ofFlux(repository: string, kustomizations: readonly KubeObject[]): Order {
  const steps: Told[][] = [];
  const names = () => steps.flat().map(({ name }) => name);
  const waits = ({ spec }: KubeObject) => (spec.dependsOn ?? []).map(({ name }: { name: string }) => name) as string[];
  while (names().length < kustomizations.length) {
    const done = names();
    const next = kustomizations.filter(
      (one) => !done.includes(one.metadata.name) && waits(one).every((other) => done.includes(other)),
    );
    if (next.length === 0) {
      throw new Error(`${kustomizations.map((one) => one.metadata.name)} wait for each other, or for missing ones`);
    }
    steps.push(
      next.map(({ metadata: { name }, spec }): Told => ({
        name,
        objects: objectsAt(repository, spec.path),
        prunes: spec.prune,
        saysItStays: staysInFlux,
      })),
    );
  }
  const expressions = kustomizations.flatMap(({ spec }) => spec.healthCheckExprs ?? []) as {
    apiVersion: string;
    kind: string;
    current: string;
  }[];
  return {
    steps,
    health: Object.fromEntries(
      expressions.map(({ apiVersion, kind, current }) => [
        `${apiVersion.split('/')[0]}/${kind}`,
        conditions(current, /c\.type == '(\w+)' && c\.status == '(\w+)'/g),
      ]),
    ),
  };
}

function conditions(text: string, pattern: RegExp): Expected[] {
  const found = [...text.matchAll(pattern)].map(([, type, status]) => ({ type, status }));
  if (found.length === 0) {
    throw new Error(`'${text}' does not check a condition`);
  }
  return found;
}
