// An existing server, and the Jobs of a program that meet obstacles there.
import { chmodSync, existsSync, readFileSync, rmSync } from 'fs';
import { join } from 'path';
import { Outcome, Stage } from '../../../grant-histories/stage';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { poll } from '../../../harness/poll';
import { declareManaging, ManagingProgram } from '../processes/declaration';
import { installPostgres, Provider } from '../processes/provider';

export const SHOP: ManagingProgram = {
  options: { initSql: ['CREATE TABLE notes (note text)'] },
  grants: { web: 'allowReadWrite', report: 'allowRead' },
};

/** A pod that runs for longer does not end by itself. */
const POD_SECONDS = '120';
const EXIT_TIMED_OUT = 124;

export interface PodOutcome extends Outcome {
  /** The number of times that it has started psql. */
  readonly sessions: number;
  /** Whether Kubernetes would start no further pod. */
  readonly failsJob: boolean;
  /** The Secrets with passwords that it has kept out of the connection Secrets. */
  readonly skipped: string;
}

interface PodOptions {
  readonly task?: 'setup' | 'captures';
  /** The `port` of the program. */
  readonly port?: number;
  readonly variables?: Record<string, string>;
}

export class Site {
  public static async start(stage: Stage, version: string): Promise<Site> {
    const bin = await installPostgres(version);
    const counting = stage.write('counting', { psql: `#!/bin/sh\necho >> "$0.calls"\nexec ${bin}/psql "$@"\n` });
    chmodSync(join(counting, 'psql'), 0o755);
    return new Site(await Provider.start(stage, version), counting, bin);
  }

  private constructor(
    public readonly server: Provider,
    private readonly programs: string,
    private readonly bin: string,
  ) {}

  public get path(): string {
    return `${this.programs}:${this.bin}:${process.env.PATH}`;
  }

  /** Runs one pod, with one try. `out` has its whole log, as Kubernetes stores it. @throws if it does not end */
  public async runPod(program: ManagingProgram, options: PodOptions = {}): Promise<PodOutcome> {
    const { task = 'setup', port = this.server.port, variables } = options;
    const objects = declareManaging(port, program);
    const { spec } = objects.find(({ kind, metadata }) => /Job$/.test(kind) && metadata.name.startsWith(`db-${task}`))!;
    const job: KubeObject['spec'] = spec.jobTemplate?.spec ?? spec;
    job.template.spec.containers[0].command.unshift('timeout', POD_SECONDS, 'sh', '-c', 'exec "$@" 2>&1', 'sh');
    const [calls, skipped] = ['psql.calls', 'skipped'].map((name) => join(this.programs, name));
    for (const file of [calls, skipped]) rmSync(file, { force: true });
    const outcome = await this.server.stage.runJob(objects, task, () => ({
      PATH: this.path,
      PGGSSENCMODE: 'disable',
      TRIES: '0',
      PAUSE_SECONDS: '0',
      SKIPPED_PASSWORDS: skipped,
      ...variables,
    }));
    expected(outcome.code !== EXIT_TIMED_OUT, `the pod does not end: ${outcome.out}`);
    const rules: KubeObject['spec'][] = job.podFailurePolicy.rules;
    const read = (file: string) => (existsSync(file) ? readFileSync(file, 'utf8') : '');
    return {
      ...outcome,
      sessions: read(calls).length,
      failsJob: rules.some(
        ({ action, onExitCodes }) => action === 'FailJob' && onExitCodes.values.includes(outcome.code),
      ),
      skipped: read(skipped),
    };
  }

  public asSuperuser(...statements: string[]): Promise<string> {
    return this.server.query('postgres', 'template1', ...statements);
  }

  /** Starts a session that runs statements and then sleeps. Returns its pid. */
  public async hold(user: string, database: string, ...statements: string[]): Promise<string> {
    void this.server.attempt(user, database, "SET application_name = 'holder'", ...statements, 'SELECT pg_sleep(600)');
    const find = "SELECT pid FROM pg_stat_activity WHERE application_name = 'holder' AND wait_event = 'PgSleep'";
    return poll('the session sleeps', async () => (await this.asSuperuser(find)) || false, {
      seconds: 60,
      pauseMs: 100,
    });
  }
}
