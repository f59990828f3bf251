import { FlinkJarOptions, FlinkOptions, FlinkPythonOptions, FlinkSqlOptions } from './flink-options';
import { flinkPlan, Program } from './flink-plan';
import { FlinkVersion } from './flink-version';
import { SHADED_PACKAGE } from './kafka-connector';
import { warnOfStalledRestart } from './rpc-connections';
import { warnOfUnreadSettings } from './settings';
import { sqlProgram } from './sql/program';
import { checkedStatements } from './sql/statements';
import { FlowOptions } from '../../core/flow/flow-client';
import { refuse } from '../../core/guarantees/message';
import { FlowEnd, WorkloadPlan } from '../../core/plan';
import { checkedArguments, checkedClass, fileInImage } from '../../core/props/program';
import { respelled } from '../../core/props/typed-values';
import { required, shown } from '../../core/props/values';
import { IStreamApplication, StreamRequest } from '../../workloads/stream/stream-application';
import { StreamProcessorProps } from '../../workloads/stream/stream-processor-props';

const SCRIPT = /^(\/[\w.+-]+)+\.(py|zip)$/;

const USER_FOLDER = '/opt/flink/usrlib';
const JAR = /^local:\/\/(\/[\w.+-]+)+\.jar$/;

/** The main class for Python programs: https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/resource-providers/standalone/docker/ */
const PYTHON_DRIVER = 'org.apache.flink.client.python.PythonDriver';

/**
 * A program on Apache Flink 1.20 or later, in application mode: each program has separate JobManagers (`leader` in names) and TaskManagers (`worker`).
 */
export class FlinkApplication implements IStreamApplication {
  /**
   * A program in a jar.
   * @throws if the jar is not a file in the image, such as `local:///opt/flink/usrlib/fraud.jar`
   */
  public static jar(options: FlinkJarOptions): FlinkApplication {
    const path = 'FlinkApplication.jar';
    const { jar, entryClass, arguments: words = [] } = options;
    if (typeof jar !== 'string' || !JAR.test(jar)) {
      refuse({
        path,
        what: 'jar',
        got: shown(jar),
        expected:
          'a file in the image, as local:// and its absolute path, because a jar that each start downloads can change',
        change: `copy the jar into the image, and write jar: ${respelled(jar, JAR, `local://${USER_FOLDER}/fraud.jar`, `local://${fileInImage(jar, USER_FOLDER)}`)}`,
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
    if (typeof script !== 'string' || !SCRIPT.test(script)) {
      const expected = 'the absolute path of a .py or .zip file in the image';
      refuse({
        path,
        what: 'script',
        got: shown(script),
        expected,
        change: `write script: ${respelled(script, SCRIPT, `${USER_FOLDER}/fraud.py`, fileInImage(script, USER_FOLDER))}`,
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
    required(request.path, 'version', this.options.version, 'minor', FlinkVersion._code);
    return flinkPlan(request, this.options, this.program(request), this.python);
  }

  /** Flink's file sink commits its files with each checkpoint. @internal */
  public _accept(path: string, props: StreamProcessorProps): FlowOptions {
    if (props.operator === undefined) {
      warnOfUnreadSettings(path, this.options.config);
      warnOfStalledRestart(path, props, this.options.config);
    }
    return { stores: true, storeEnd: FlowEnd.TRANSACTIONAL, shadedPackage: SHADED_PACKAGE };
  }
}
