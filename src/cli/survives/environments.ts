import { relative } from 'path';
import { objectKeyOf, KubeObject } from '../../core/manifests/kube-object';
import { groupByKeys } from '../../core/manifests/lookups';
import { isDeepEqual } from '../../core/manifests/value';
import { Inventory } from '../../support/model/read/inventory';
import { kindAndName } from '../../support/model/words';
import { readExternalSystems } from '../command/external';
import { NotJudged, Report } from '../model/report';
import { fileDataSign } from '../model/signs/files';
import { compareSigns } from '../model/signs/sign';
import { surveyManifests } from '../model/survey';
import { asOwner } from '../repository/delivery/owner';
import { Repository } from '../repository/model';

/**
 * Judges each environment apart, and lists the skipped files that may define data systems. `root`: the folder of the
 * input.
 */
export function surveyRepository(repository: Repository, assumesHealthy: boolean = false, root: string = '.'): Report {
  const { environments, skipped, notes } = repository;
  const shared = environments.length > 1 ? new Inventory(sharedObjects(repository)) : undefined;
  const reports = environments.map(({ name, objects }) => {
    const environment = environments.length > 1 ? name : undefined;
    const { systems, notJudged } = surveyManifests({ objects, notes: [] }, shared, assumesHealthy);
    const followed = new Set(objects.filter((object) => asOwner(object)?.isFullyRendered).map(kindAndName));
    return {
      systems: systems.map((system) => ({ ...system, environment })),
      external: readExternalSystems(objects).map((system) => ({ ...system, environment })),
      notJudged: notJudged
        .filter(({ object }) => !followed.has(object as string))
        .map((one) => ({ ...one, environment })),
    };
  });
  const skippedFiles = skipped.flatMap(({ file, line, reason, nextStep }): NotJudged[] => {
    if (nextStep === undefined) return [];
    const data = fileDataSign(relative(root, file), file) === 'likely' ? 'likely' : 'unknown';
    return [{ name: file, reason, next: nextStep, data, place: { file, line } }];
  });
  return {
    systems: reports.flatMap(({ systems }) => systems),
    notJudged: [...skippedFiles, ...reports.flatMap(({ notJudged }) => notJudged)].sort((a, b) =>
      compareSigns(a.data, b.data),
    ),
    external: reports.flatMap(({ external }) => external),
    skipped: skipped.filter(({ nextStep }) => nextStep === undefined).map(({ file }) => file),
    notes,
  };
}

/**
 * Returns the plain manifests and storage classes that have only one definition. A server in another folder may name
 * them.
 */
function sharedObjects({ environments }: Repository): KubeObject[] {
  const candidates = environments.flatMap(({ objects, renderedFrom }) =>
    renderedFrom === undefined ? objects : objects.filter(({ kind }) => kind === 'StorageClass'),
  );
  return [...groupByKeys(candidates, (object) => [objectKeyOf(object)]).values()]
    .filter(([first, ...others]) => others.every((other) => isDeepEqual(first, other)))
    .map(([first]) => first);
}
