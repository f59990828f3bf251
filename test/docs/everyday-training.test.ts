import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Testing } from 'cdk8s';
import * as ts from 'typescript';
import * as jobs from './everyday-training';
import { structuralFindings } from '../render/builtin/structure';
import { research, templatesOf, variablesOf, warningsOf } from '../workloads/training/declare';

const MANUAL = ['training/README.md', 'training/controllers.md', 'platforms.md', 'stores.md']
  .map((page) => readFileSync(join(__dirname, '../../docs', page), 'utf8'))
  .join('\n');

/** Returns the props, methods and static members that a program uses. */
function namesIn(node: ts.Node): string[] {
  return [...ownNames(node), ...node.getChildren().flatMap(namesIn)];
}

function ownNames(node: ts.Node): string[] {
  if (ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node)) return [node.name.getText()];
  return ts.isPropertyAccessExpression(node)
    ? [/^[A-Z]\w*$/.test(node.expression.getText()) ? node.getText() : node.name.text]
    : [];
}

test('the code in the manual has each name that the ten jobs use', () => {
  const program = ts.createSourceFile(
    'jobs.ts',
    readFileSync(join(__dirname, 'everyday-training.ts'), 'utf8'),
    ts.ScriptTarget.Latest,
    true,
  );
  const code = MANUAL.match(/```[^]*?```|`[^`]+`/g)!.join('\n');
  const names = [...new Set(namesIn(program))];
  expect(Object.keys(jobs)).toHaveLength(10);
  expect(names).toEqual(expect.arrayContaining(['secretVariables', 'Accelerator.tpu', 'outputAs']));
  expect(names.filter((name) => !new RegExp(`\\b${name}\\b`).test(code))).toEqual([]);
});

test.each(Object.entries(jobs))(
  '%s gives valid objects without a warning, an accepted risk or a patch',
  (_, declare) => {
    const chart = research();
    let objects: object[] = [];
    expect(
      warningsOf(() => {
        declare(chart);
        objects = Testing.synth(chart);
      }),
    ).toBe('');
    expect(JSON.stringify(objects)).not.toContain('accepted-risks');
    expect(
      structuralFindings(objects, {
        external: ['team'],
        externalSecrets: ['hugging-face', 'wandb'],
        kubernetesMinor: 34,
      }),
    ).toEqual([]);
  },
);

describe('the pods get what their job needs:', () => {
  const templateOf = (declare: typeof jobs.huggingFace) => templatesOf(declare(research()))[0];

  test('a token, and no distributed mode', () => {
    const variables = Object.keys(variablesOf(templateOf(jobs.huggingFace)));
    expect(variables).toEqual(
      expect.arrayContaining(['HF_TOKEN', 'CHECKPOINT_DIR', 'CHECKPOINT_EVERY_SECONDS', 'OUTPUT_DIR']),
    );
    expect(variables).not.toContain('LOCAL_RANK');
  });

  test('one node pool', () => {
    expect(JSON.stringify(templateOf(jobs.jaxOnTpus).spec.affinity.podAffinity)).toContain(
      'cloud.google.com/gke-nodepool',
    );
  });

  test('the prepared data, the model and a place for scores', () => {
    expect(variablesOf(templateOf(jobs.prepareTrainEvaluate))).toMatchObject({
      DATA_TOKENS: '/data/tokens/prepare/r1',
      AFTER_CHECKPOINT_DIR: '/after/train/r1',
      OUTPUT_DIR: '/output/evaluate/r1',
    });
  });

  test('scratch space', () => {
    expect(templateOf(jobs.spotWithScratch).spec.containers[0].resources.requests['ephemeral-storage']).toBe('800Gi');
  });
});
