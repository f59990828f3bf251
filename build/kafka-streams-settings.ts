// Generates src/systems/kafka-streams/setting-names.ts from the recorded settings of released versions of Kafka
// Streams. `npm run generate -- kafka-streams-settings` records them again.
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { runWithJars } from './kafka-jars';

/** The newest version, and the last one with the settings that 4.0 removed. */
const VERSIONS = ['3.9.2', '4.3.1'];
const OWNERS = ['streams', 'consumer', 'producer', 'admin', 'topic'];
const RECORDED = join(__dirname, '../test/systems/kafka-streams/recorded');

const recording = (version: string) => join(RECORDED, `${version}-names.txt`);

export function settingNames(): string {
  const recorded = VERSIONS.flatMap((version) => readFileSync(recording(version), 'utf8').trim().split('\n')).map(
    (line) => line.split(' '),
  );
  const namesOf = (owner: string) =>
    [...new Set(recorded.filter(([of]) => of === owner).map(([, name]) => name))].sort();
  const shared = namesOf('admin').filter(
    (name) => namesOf('consumer').includes(name) && namesOf('producer').includes(name),
  );
  // A client's setting may have other bounds in another client or version, and is then not checked.
  const numeric = recorded.filter(([, , type]) => /^(SHORT|INT|LONG|DOUBLE)$/.test(type));
  const definitions = [...new Set(numeric.map(([, ...definition]) => definition.join(' ')))].sort();
  const nameOf = (definition: string) => definition.split(' ')[0];
  const unambiguous = definitions.filter(
    (one) => definitions.filter((other) => nameOf(other) === nameOf(one)).length === 1,
  );
  const list = (owner: string, names: string[]) => [`  ${owner}: [`, ...names.map((name) => `    '${name}',`), '  ],'];
  return [
    '// Made by `npm run generate`; do not edit.',
    '',
    `/** The settings of Kafka Streams ${VERSIONS.join(' and ')}, of its clients and of topics. \`clients\`: those that all three clients have. */`,
    'export const SETTING_NAMES = {',
    ...list('clients', shared),
    ...OWNERS.flatMap((owner) =>
      list(
        owner,
        namesOf(owner).filter((name) => owner === 'topic' || !shared.includes(name)),
      ),
    ),
    '};',
    '',
    '/** The numeric settings of Kafka Streams and its clients: name, type and bounds. */',
    'export const NUMERIC_SETTINGS: readonly string[] = [',
    ...unambiguous.map((definition) => `  '${definition}',`),
    '];',
    '',
  ].join('\n');
}

export function recordSettingNames(): void {
  for (const version of VERSIONS) {
    writeFileSync(recording(version), runWithJars('kafka-streams', version, [join(RECORDED, 'Names.java')])[0]);
  }
}
