// The step of `npm run generate` that runs the generators of this folder. It needs the compiled library.
//   npm run generate                       runs all generators that need only the checkout
//   npm run generate -- <name> [<folder>]  first runs one that needs other programs or downloads
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'fs';
import { dirname, join, relative, resolve } from 'path';
import { alertsMarkdown } from './alerts-md';
import { changesMarkdown } from './changes-md';
import { SET_UPS } from './charts/set-ups';
import { chartsMarkdown, commands } from './charts-md';
import { commandsMarkdown } from './commands-md';
import { decidingPages } from './deciding-md';
import { pagesWithExamples } from './examples-md';
import { identityMarkdown } from './identity-md';
import { imagesMarkdown } from './images-md';
import { recordSettings, settingDefinitions } from './kafka-settings';
import { recordSettingNames, settingNames } from './kafka-streams-settings';
import { kubernetesFieldsJson } from './kubernetes-fields';
import { operatorFieldsMarkdown } from './operator-fields-md';
import { operatorsMarkdown } from './operators-md';
import { FOLDER as REFERENCE_FOLDER, referencePages } from './reference-md';
import { rulesMarkdown } from './rules-md';
import { runExamples, securityMarkdown } from './security-md';
import { survivesPng } from './survives-png';
import { trainingControllersMarkdown } from './training-controllers-md';
import { versionsMarkdown } from './versions-md';
import { warningsMarkdown } from './warnings-md';

const ROOT = join(__dirname, '..');

/** The generators that need only the checkout. For each, a test compares the committed files with its output. */
const GENERATORS: readonly (() => void)[] = [
  () => write('src/systems/kafka/settings/setting-definitions.ts', settingDefinitions()),
  () => write('src/systems/kafka-streams/setting-names.ts', settingNames()),
  () => write('docs/reference/changes.md', changesMarkdown()),
  () => write('docs/reference/commands.md', commandsMarkdown()),
  () => write('docs/reference/kafka-alerts.md', alertsMarkdown()),
  () => write('docs/reference/rules.md', rulesMarkdown()),
  () => write('docs/reference/warnings.md', warningsMarkdown()),
  () => update('docs/gitops.md', operatorsMarkdown),
  () => write('docs/reference/images.md', imagesMarkdown()),
  () => write('docs/reference/operator-fields.md', operatorFieldsMarkdown()),
  () => write('docs/reference/versions.md', versionsMarkdown()),
  () => update('docs/training/controllers.md', trainingControllersMarkdown),
  () => {
    const examples = runExamples();
    const identity = identityMarkdown((name) => examples.get(name)!);
    write('docs/reference/identity.md', identity);
    update('SECURITY.md', (page) => securityMarkdown(page, [...examples.values()].flat()));
  },
  () => writeAll(decidingPages()),
  () => writeAll(pagesWithExamples()),
  () => writeAll(referencePages(), REFERENCE_FOLDER),
];

interface NamedGenerator {
  readonly description: string;
  readonly takesFolder?: boolean;
  readonly run: (folder: string) => void | Promise<void>;
}

/** The generators that run only on request, because they need other programs or downloads. */
const NAMED_GENERATORS: Readonly<Record<string, NamedGenerator>> = {
  'kafka-settings': {
    description: "records Kafka's settings; needs a JDK and Maven",
    run: recordSettings,
  },
  'kafka-streams-settings': {
    description: 'records the settings of Kafka Streams; needs a JDK and Maven',
    run: recordSettingNames,
  },
  'kubernetes-fields': {
    description: "writes the types of Kubernetes' fields; needs Go",
    run: () => write('src/cli/check/schema/kubernetes-fields.json', kubernetesFieldsJson()),
  },
  'survives-png': {
    description: 'draws survives.png; needs Chromium and the output of `npx cdk8s synth`',
    run: async () => write('docs/commands/survives.png', await survivesPng()),
  },
  'charts-script': {
    description: 'writes render.sh, which fills the folder with manifests and needs helm and curl',
    takesFolder: true,
    run: (folder) => write(resolve(folder, 'render.sh'), commands(SET_UPS)),
  },
  'charts': {
    description: 'writes what-charts-survive.md from the manifests in the folder',
    takesFolder: true,
    run: (folder) => write('docs/reference/what-charts-survive.md', chartsMarkdown(SET_UPS, folder)),
  },
};

/** Writes a file unless it already has this content. A relative path starts at the root of the checkout. */
function write(path: string, content: string | Buffer): void {
  const file = resolve(ROOT, path);
  if (existsSync(file) && readFileSync(file).equals(Buffer.from(content))) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  console.log(`wrote ${relative(ROOT, file)}`);
}

function writeAll(pages: Record<string, string>, folder: string = ROOT): void {
  for (const [path, text] of Object.entries(pages)) write(resolve(folder, path), text);
}

/** Updates a page of which only some parts are generated. */
function update(path: string, replaceParts: (page: string) => string): void {
  write(path, replaceParts(readFileSync(join(ROOT, path), 'utf8')));
}

function usage(): string {
  const lines = Object.entries(NAMED_GENERATORS).map(([name, { description, takesFolder }]) => {
    const call = takesFolder ? `${name} <folder>` : name;
    return `  ${call.padEnd(24)}${description}`;
  });
  return ['Usage: npm run generate [-- <name>]', '', 'These generators run only by name:', ...lines].join('\n');
}

async function main([name, ...folders]: string[]): Promise<void> {
  if (name !== undefined) {
    const generator = NAMED_GENERATORS[name];
    if (generator === undefined || folders.length !== (generator.takesFolder ? 1 : 0)) {
      console.error(usage());
      process.exitCode = 2;
      return;
    }
    await generator.run(folders[0]);
  }
  for (const generate of GENERATORS) generate();
}

void main(process.argv.slice(2));
