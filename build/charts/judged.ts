// Judges a set-up from the files in a folder, without and with the values that mend it.
import { existsSync, readFileSync } from 'fs';
import { join } from 'path';
import { parse, parseAllDocuments } from 'yaml';
import { SetUp } from './set-ups';
import { curlCommand, helmCommand, isChart } from './source';
import { isWorseVerdict } from '../../src/cli/model/judge/explain';
import { EVENTS, SystemReport } from '../../src/cli/model/report';
import { surveyManifests } from '../../src/cli/model/survey';
import { readManifests } from '../../src/core/manifests/read/manifests';

export interface Judged {
  readonly setUp: SetUp;
  /** The data systems, each without and with the values of `mend`. */
  readonly systems: { readonly before: SystemReport; readonly after: SystemReport }[];
}

/**
 * The files of a set-up, each with the command that prints it. An example has no second file, because `judge` sets its
 * values.
 */
export function filesOf({ id, source, values = [], mend }: SetUp): { name: string; command: string }[] {
  if (!isChart(source)) return [{ name: `${id}.yaml`, command: curlCommand(source) }];
  return [
    { name: `${id}.yaml`, command: helmCommand(source, values) },
    ...(mend ? [{ name: `${id}.mended.yaml`, command: helmCommand(source, [...values, ...mend]) }] : []),
  ];
}

/** Throws if the values of `mend` improve no verdict, so that the page recommends nothing without effect. */
export function judge(setUp: SetUp, folder: string): Judged {
  const [text, rendered] = filesOf(setUp).map(({ name, command }) => {
    if (!existsSync(join(folder, name))) throw new Error(`${folder} has no ${name}. Write it with: ${command}`);
    return readFileSync(join(folder, name), 'utf8');
  });
  const { id, mend } = setUp;
  const [plain, mended] = [text, rendered ?? withValues(text, mend ?? [])].map(
    (one) => surveyManifests(readManifests([{ name: id, text: one }])).systems,
  );
  if (plain.length === 0) {
    throw new Error(`${id}.yaml in ${folder} has no data system. Write it again with: ${filesOf(setUp)[0].command}`);
  }
  const systems = plain.map((before) => ({ before, after: mended.find(({ name }) => name === before.name) }));
  if (!systems.every((pair): pair is Judged['systems'][number] => pair.after !== undefined)) {
    throw new Error(`The values that should mend ${id} rename or remove a data system. Make them a separate set-up.`);
  }
  const improves = systems.some(({ before, after }) =>
    EVENTS.some((event) => isWorseVerdict(before.events[event].verdict, after.events[event].verdict)),
  );
  if (mend !== undefined && !improves) {
    throw new Error(`The values that should mend ${id} improve no verdict. Correct or remove them.`);
  }
  return { setUp, systems };
}

/** Sets values that are written as `Kind.path=value` or `Kind/name.path=value`. */
function withValues(text: string, values: string[]): string {
  const documents = parseAllDocuments(text);
  for (const assignment of values) {
    const [object, ...path] = assignment.slice(0, assignment.indexOf('=')).split('.');
    const value: unknown = parse(assignment.slice(assignment.indexOf('=') + 1));
    const document = documents.find((one) =>
      [one.get('kind'), `${one.get('kind')}/${one.getIn(['metadata', 'name'])}`].includes(object),
    );
    if (document === undefined) throw new Error(`The example has no ${object}, so ${assignment} can't be set.`);
    document.setIn(path, value);
  }
  return documents.map((document) => JSON.stringify(document)).join('\n---\n');
}
