import { chmodSync, mkdirSync } from 'node:fs';
import { Sandbox } from '../../../render/builtin/scripts/sandbox';

/**
 * The pod of a leader or a worker, with mocks of Flink's programs. The file `started` contains the arguments that they
 * got.
 */
export class FlinkPod extends Sandbox {
  public constructor(more: Record<string, string> = {}) {
    super({ HOSTNAME: 'fraud-worker-0', CHECK_PORT: '6122', HIGHLY_AVAILABLE: 'true', ...more });
    Object.assign(this.environment, {
      FLINK_HOME: this.path('flink'),
      WORK_DIR: this.path('work'),
      SAVEPOINT_FILE: this.path('savepoint/path'),
      IMAGE: 'fraud:1',
      IMAGE_FILE: this.path('leaders/image'),
      ...more,
    });
    for (const program of ['standalone-job.sh', 'taskmanager.sh']) {
      const told = ['FLINK_CONF_DIR', 'FLINK_PLUGINS_DIR', 'FLINK_PID_DIR', 'JVM_ARGS']
        .map((name) => `echo "${name}=$${name}"`)
        .join('; ');
      this.command(`flink/bin/${program}`, {
        run: `printf '<%s>\\n' "$@" >'${this.path('started')}'; { ${told}; } >'${this.path('environment')}'`,
      });
    }
    this.command('bin/hostname', { when: '-i', out: '10.1.2.3 fd00::3\n' });
    this.write(
      'flink/conf/config.yaml',
      'env:\n  java:\n    opts:\n      all: --add-exports=java.rmi/sun.rmi.registry=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED\n',
    );
    this.write('flink/plugins/metrics-prometheus/reporter.jar', '');
    this.write('flink/opt/flink-s3-fs-hadoop-2.3.0.jar', 'the jar');
    this.write('leaders/image', 'fraud:1\n');
    this.process(100);
    this.connected(6122);
    this.listen();
  }

  /** Returns the arguments with which Flink's program was started. */
  public started(): string[] {
    return this.read('started')
      .trim()
      .split('\n')
      .map((line) => line.slice(1, -1));
  }

  public folder(name: string, mode = 0o755): void {
    mkdirSync(this.path(name), { recursive: true });
    chmodSync(this.path(name), mode);
  }

  public script(name: string, args: readonly string[] = [], more: Record<string, string> = {}) {
    return this.run(`systems/flink/scripts/${name}.sh`, more, args);
  }
}
