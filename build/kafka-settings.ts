// Generates src/systems/kafka/settings/setting-definitions.ts from the recorded definitions of released Kafka versions.
// To support another version, add it to VERSIONS, and record it with `npm run generate -- kafka-settings`.
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { runWithJars } from './kafka-jars';
import { minorOf } from '../src/core/props/version';
import { isReservedSetting } from '../src/systems/kafka/settings/settings';

/** Oldest first. If two versions differ, the newer one counts. */
const VERSIONS = ['4.2.0', '4.3.1', '4.4.0'];
const RECORDED = join(__dirname, '../test/systems/kafka/scripts/recorded');
const PROGRAMS = {
  'settings': 'Settings.java',
  'topic-settings': 'TopicSettings.java',
  'worker-settings': 'WorkerSettings.java',
};

function record(version: string): void {
  const outputs = runWithJars(
    'kafka',
    version,
    Object.values(PROGRAMS).map((program) => join(RECORDED, program)),
  );
  Object.keys(PROGRAMS).forEach((name, at) => writeFileSync(join(RECORDED, `${version}-${name}.txt`), outputs[at]));
}

function recorded(version: string, what: keyof typeof PROGRAMS): string[] {
  return readFileSync(join(RECORDED, `${version}-${what}.txt`), 'utf8')
    .trim()
    .split('\n');
}

/** Returns the settings of all versions as lines: `name TYPE [bounds]`. */
function known(what: keyof typeof PROGRAMS): string[] {
  const lines = VERSIONS.flatMap((version) => recorded(version, what));
  return [...new Map(lines.map((line) => [line.split(' ')[0], line])).values()].sort();
}

/** Returns the settings that the oldest version lacks, as lines: `name minor`. */
function added(what: keyof typeof PROGRAMS): string[] {
  const first = new Map<string, string>();
  for (const version of VERSIONS) {
    for (const [name] of recorded(version, what).map((line) => line.split(' '))) {
      if (!first.has(name)) first.set(name, version);
    }
  }
  return [...first]
    .filter(([, version]) => version !== VERSIONS[0])
    .map(([name, version]) => `${name} ${minorOf(version)}`);
}

function constant(name: string, description: string, lines: string[]): string {
  return [
    `/** ${description} */`,
    `export const ${name}: readonly string[] = [`,
    ...lines.map((line) => `  '${line}',`),
    '];',
    '',
  ].join('\n');
}

export function settingDefinitions(): string {
  return [
    '// Made by `npm run generate`; do not edit.',
    '',
    constant(
      'BROKER_SETTINGS',
      `Settings of brokers and controllers in Kafka ${VERSIONS.join(', ')}, without those that the library owns: name, type, bounds or words.`,
      known('settings').filter((line) => !isReservedSetting(line.split(' ')[0])),
    ),
    constant('TOPIC_SETTINGS', 'Settings of topics.', known('topic-settings')),
    constant('WORKER_SETTINGS', "Numeric settings of Kafka Connect's workers.", known('worker-settings')),
    constant(
      'ADDED_SETTINGS',
      'Settings of both kinds that the oldest version lacks, with the first version that has them.',
      [...new Set([...added('settings'), ...added('topic-settings')])].sort(),
    ),
  ].join('\n');
}

export function recordSettings(): void {
  VERSIONS.forEach(record);
}
