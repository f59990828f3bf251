// Runs the commands of docs/tasks/credentials.md#replace-the-ca.
import { mkdtempSync } from 'fs';
import { dirname, join } from 'path';
import { command } from '../harness/artifacts/command';
import { LocalCluster } from '../harness/cluster/cluster';
import { documentedSteps } from '../harness/documented';

/** Three members that restart one after the other, on a busy machine. */
const STEP_SECONDS = 1200;

/** The blocks of commands, in the order of the page. */
const STEPS = [
  'definitions',
  'restart',
  'reload',
  'reconcile',
  'trustBoth',
  'issue',
  'distrust',
  'endSessions',
  'operatorCa',
  'endOperatorSessions',
] as const;

export type Step = (typeof STEPS)[number];

export function commandsOfPage(): Record<Step, string> {
  const blocks = documentedSteps('tasks/credentials.md', 'Replace the CA');
  if (blocks.length !== STEPS.length) {
    throw new Error(`the manual has ${blocks.length} blocks of commands, but STEPS has ${STEPS.length} names`);
  }
  return Object.fromEntries(STEPS.map((step, index) => [step, blocks[index]])) as Record<Step, string>;
}

/** The values that a reader of the page fills in. */
export interface RunbookValues {
  readonly namespace: string;
  readonly clusterName: string;
  /** Workloads such as `deployment/web`. */
  readonly clients: readonly string[];
  /** How the members load their files. */
  readonly load: 'restart' | 'reload' | 'reconcile';
}

export class Runbook {
  private readonly folder: string;

  public constructor(
    private readonly cluster: LocalCluster,
    private readonly values: RunbookValues,
  ) {
    this.folder = mkdtempSync(join(cluster.parts.folder, 'new-ca-'));
  }

  public async run(step: Step): Promise<void> {
    const { namespace, clusterName, clients, load } = this.values;
    const commands = commandsOfPage();
    const definitions = commands.definitions.replace(
      /namespace=.*/,
      `namespace=${namespace} cluster=${clusterName} clients='${clients.join(' ')}'`,
    );
    await command('bash', ['-e', '-c', definitions + commands[load] + commands[step]], {
      seconds: STEP_SECONDS,
      cwd: this.folder,
      env: { PATH: `${dirname(this.cluster.kubectl)}:${process.env.PATH}`, KUBECONFIG: this.cluster.admin },
    });
  }
}
