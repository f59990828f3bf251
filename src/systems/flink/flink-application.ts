import { FlinkJarOptions, FlinkOptions, FlinkPythonOptions, FlinkSqlOptions } from './flink-options';
import { flinkPlan, Program } from './flink-plan';
import { SHADED_PACKAGE } from './kafka-connector';
import { sqlProgram } from './sql/program';
import { checkedStatements } from './sql/statements';
import { FlowOptions } from '../../core/flow/flow-client';
import { refuse } from '../../core/guarantees/message';
import { FlowEnd, WorkloadPlan } from '../../core/plan';
import { checkedArguments, checkedClass } from '../../core/props/program';
import { required, shown } from '../../core/props/values';
import { IStreamApplication, StreamRequest } from '../../workloads/stream/stream-application';

/** The main class for Python programs: https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/resource-providers/standalone/docker/ */
const PYTHON_DRIVER = 'org.apache.flink.client.python.PythonDriver';

/**
 * A program on Apache Flink 1.20 or later, in application mode: each program has separate leaders (JobManagers) and workers (TaskManagers).
 */
export class FlinkApplication implements IStreamApplication {
  /**
   * A program in a jar.
   * @throws if the jar is not a file in the image, such as `local:///opt/flink/usrlib/fraud.jar`
   */
  public static jar(options: FlinkJarOptions): FlinkApplication {
    const path = 'FlinkApplication.jar';
    const { jar, entryClass, arguments: words = [] } = options;
    if (typeof jar !== 'string' || !/^local:\/\/(\/[\w.+-]+)+\.jar$/.test(jar)) {
      refuse({
        path,
        what: 'jar',
        got: shown(jar),
        expected:
          'a file in the image, as local:// and its absolute path, because a jar that each start downloads can change',
        change: "copy the jar into the image, and write jar: 'local:///opt/flink/usrlib/fraud.jar'",
      });
    }
    const entry = entryClass === undefined ? {} : { entry: checkedClass(path, entryClass) };
    const program = { archive: jar, ...entry, arguments: checkedArguments(path, words) };
    return new FlinkApplication(options, () => program);
  }

  /**
   * A program in Python, with PyFlink.
   * @throws if the path is not absolute
   */
  public static python(options: FlinkPythonOptions): FlinkApplication {
    const path = 'FlinkApplication.python';
    const { script, python = 'python3', arguments: words = [] } = options;
    if (typeof script !== 'string' || !/^(\/[\w.+-]+)+\.(py|zip)$/.test(script)) {
      const expected = 'the absolute path of a .py or .zip file in the image';
      refuse({
        path,
        what: 'script',
        got: shown(script),
        expected,
        change: "write script: '/opt/flink/usrlib/fraud.py'",
      });
    }
    if (!/^[\w./+-]+$/.test(python)) {
      refuse({
        path,
        what: 'python',
        got: shown(python),
        expected: 'the name or the path of a program',
        change: "write python: '/usr/bin/python3'",
      });
    }
    const own = ['-pyclientexec', python, '-pyexec', python, '-py', script];
    const program = { entry: PYTHON_DRIVER, arguments: [...own, ...checkedArguments(path, words)] };
    return new FlinkApplication(options, () => program, true);
  }

  /**
   * A program in Flink SQL, on Flink 2.0 or later. It needs no jar: the image only adds the connectors to the official one.
   * @throws if the statements start several jobs, or change settings that belong into `config`
   */
  public static sql(options: FlinkSqlOptions): FlinkApplication {
    const path = 'FlinkApplication.sql';
    const statements = checkedStatements(path, options.statements);
    if (options.arguments?.length) {
      refuse({
        path,
        what: 'arguments',
        problem: "SQL can't read arguments",
        change: 'write their values into statements',
      });
    }
    return new FlinkApplication(options, (request) => sqlProgram(request, options.version, statements));
  }

  /** The system's name, `flink`. */
  public readonly system = 'flink';

  private constructor(
    private readonly options: FlinkOptions,
    private readonly program: (request: StreamRequest) => Program,
    private readonly python = false,
  ) {}

  /** Returns the plan for a declaration. @throws if Flink does not support the declaration */
  public plan(request: StreamRequest): WorkloadPlan {
    required(request.path, 'version', this.options.version, 'minor', "FlinkVersion.of('2.3.0')");
    return flinkPlan(request, this.options, this.program(request), this.python);
  }

  /** Flink's file sink commits its files with each checkpoint. @internal */
  public _accept(): FlowOptions {
    return { stores: true, storeEnd: FlowEnd.TRANSACTIONAL, shadedPackage: SHADED_PACKAGE };
  }
}
