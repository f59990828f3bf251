import { EXAMPLE_PROGRAMS, ExampleEdit, listEdits } from './example-edits';
import { Program, synthesize } from '../../../released/programs';
import { fc } from '../../../seeded';
import { Folders } from '../folders';

/** Each constructor and method is edited in up to this many examples, which use different backends. */
const EXAMPLES_FOR_CALLEE = 2;

const editsByCallee = new Map<string, { program: Program; edits: ExampleEdit[] }[]>();
for (const program of EXAMPLE_PROGRAMS) {
  const all = listEdits(program);
  for (const callee of new Set(all.map((edit) => edit.callee))) {
    const edits = all.filter((edit) => edit.callee === callee);
    editsByCallee.set(callee, [...(editsByCallee.get(callee) ?? []), { program, edits }]);
  }
}

async function shuffle<T>(items: T[]): Promise<T[]> {
  const [shuffled] = await fc.sample(fc.shuffledSubarray(items, { minLength: items.length }), { numRuns: 1 });
  return shuffled;
}

function writeManifests(folders: Folders, side: string, program: Program): void {
  for (const { name, text } of synthesize(program)) folders.write(`${side}/${name}`, text);
}

/** Returns the reports for an edit, unless synthesis refuses it, or it changes no object. */
function checkEdit(program: Program, { edited, prop }: ExampleEdit) {
  const folders = new Folders();
  try {
    try {
      writeManifests(folders, 'new', edited);
    } catch {
      return undefined;
    }
    writeManifests(folders, 'old', program);
    const report = folders.check();
    return report.out === 'nothing changes\n' ? undefined : { prop, report, all: folders.check('--all') };
  } finally {
    folders.remove();
  }
}

async function* checkedEdits(callee: string) {
  for (const { program, edits } of await shuffle(editsByCallee.get(callee)!)) {
    for (const edit of await shuffle(edits)) {
      const checked = checkEdit(program, edit);
      if (checked === undefined) continue;
      yield checked;
      break;
    }
  }
}

const CONSTRUCTS = `applyTo KafkaCluster PostgresCluster CassandraCluster ValkeyCluster DataCluster KafkaConnect
  StreamProcessor BatchJob TrainingJob Operator GitOpsLayout KafkaCluster.existing PostgresCluster.existing
  ValkeyCluster.existing addTopic addCapture addMirror grantConsume grantReadWrite`.split(/\s+/);

test.each(CONSTRUCTS)(
  'an edited prop of %s is named in at most eight lines, with the exit code of --all',
  async (callee) => {
    let count = 0;
    for await (const { prop, report, all } of checkedEdits(callee)) {
      const named = report.out.match(new RegExp(`^  (ok|review|STOP) .*\\b${prop}\\b.*(->|with)`, 'gm')) ?? [];
      expect(named).not.toEqual([]);
      // further findings that fail or are not judged have a line each, and a value may be passed to several constructs
      const lines = report.out.trimEnd().split('\n');
      expect(lines.filter((line) => !/^ +also /.test(line)).slice(8 + 3 * (named.length - 1))).toEqual([]);
      expect([report.exitCode, report.err]).toEqual([all.exitCode, '']);
      if (++count === EXAMPLES_FOR_CALLEE) break;
    }
    expect(count).toBeGreaterThan(0);
  },
);
