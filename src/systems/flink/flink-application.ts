import { JARS_PROP } from './flink-jars';
import { FlinkJarOptions, FlinkOptions, FlinkPythonOptions, FlinkSqlOptions } from './flink-options';
import { flinkPlan } from './flink-plan';
import { ImageNeed, checkImageContents } from './image';
import { SHADED_PACKAGE } from './kafka-connector';
import { checkHasRelease } from './release';
import { ResolvedProgram } from './resolved-program';
import { checkClaimMode, checkIgnoredSettings } from './settings';
import { checkIdleTimeoutOfPython } from './sql/joins';
import { sqlProgram } from './sql/program';
import { checkStatements } from './sql/statements';
import { withJars, withLogins, withSecrets } from './start-steps';
import { checkFilesAreCommitted } from './stores';
import { FlowOptions } from '../../core/flow/flow-client';
import { refuse } from '../../core/guarantees/message';
import { FlowEnd, WorkloadPlan } from '../../core/plan';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { variableNames } from '../../core/props/pod';
import { checkProgramArguments, checkEntryClass, suggestPathInImage } from '../../core/props/program';
import { formatValue } from '../../core/props/values';
import { resolveDownloads } from '../../workloads/cluster/downloads';
import {
  findScriptInFiles,
  PythonProgram,
  readPythonSources,
  withPythonProgram,
} from '../../workloads/files/python-program';
import { StreamProcessorProps, IStreamApplication } from '../../workloads/stream/stream-processor-props';
import { StreamRequest } from '../../workloads/stream/stream-request';

const SCRIPT_PATH = /^(\/[\w.+-]+)+\.(py|zip)$/;
const PROGRAM = /^[\w./+-]+$/;

const USER_FOLDER = '/opt/flink/usrlib';
const JAR_URI = /^local:\/\/(\/[\w.+-]+)+\.jar$/;

/**
 * The main class for Python programs:
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/deployment/resource-providers/standalone/docker/
 */
const PYTHON_DRIVER = 'org.apache.flink.client.python.PythonDriver';

/**
 * A program on Apache Flink 1.20 or later, in application mode: each program has separate JobManagers (`leader` in
 * names) and TaskManagers (`worker`).
 */
export class FlinkApplication implements IStreamApplication {
  /**
   * A program in a jar.
   * @throws if the jar is not a file in the image, such as `local:///opt/flink/usrlib/fraud.jar`
   */
  public static jar(options: FlinkJarOptions): FlinkApplication {
    const path = 'FlinkApplication.jar';
    const { jar, entryClass, arguments: args = [] } = options;
    if (!JAR_URI.test(jar)) {
      refuse({
        path,
        what: 'jar',
        got: formatValue(jar),
        expected:
          'a file in the image, as local:// and its absolute path, because a jar that each start downloads can change',
        change: `copy the jar into the image, and write jar: ${suggestValidSpelling(jar, JAR_URI, `local://${USER_FOLDER}/fraud.jar`, `local://${suggestPathInImage(jar, USER_FOLDER)}`)}`,
      });
    }
    const entry = entryClass === undefined ? {} : { entry: checkEntryClass(path, entryClass) };
    const program = { archive: jar, ...entry, arguments: checkProgramArguments(path, args) };
    return new FlinkApplication(options, (request) => ({ program, needs: findNeededJar(request, jar) }));
  }

  /**
   * A program in Python, with PyFlink.
   * @throws if the path is neither absolute nor relative to `files`
   */
  public static python(options: FlinkPythonOptions): FlinkApplication {
    const path = 'FlinkApplication.python';
    const { script, files, setup, python = 'python3', arguments: args = [] } = options;
    const inFiles = findScriptInFiles(script, files);
    if (inFiles === undefined && !SCRIPT_PATH.test(script)) {
      const expected = 'the absolute path of a .py or .zip file in the image, or its path among files';
      refuse({
        path,
        what: 'script',
        got: formatValue(script),
        expected,
        change: `write script: ${suggestValidSpelling(script, SCRIPT_PATH, `${USER_FOLDER}/fraud.py`, suggestPathInImage(script, USER_FOLDER))}`,
      });
    }
    if (!PROGRAM.test(python)) {
      refuse({
        path,
        what: 'python',
        got: formatValue(python),
        expected: 'the name or the path of a program',
        change: `write python: ${suggestValidSpelling(python, PROGRAM, '/usr/bin/python3', String(python).trim().split(/\s/)[0])}`,
      });
    }
    const driverArguments = ['-pyclientexec', python, '-pyexec', python, '-py', inFiles ?? script];
    const program = { entry: PYTHON_DRIVER, arguments: [...driverArguments, ...checkProgramArguments(path, args)] };
    return new FlinkApplication(options, () => ({ program, needs: [{ name: 'Python', onlyInImage: true }] }), {
      files,
      setup,
      script: { what: 'script', value: script },
    });
  }

  /**
   * A program in Flink SQL, on Flink 2.0 or later. It runs on the official image, with its connectors in `jars`.
   * @throws if the statements start several jobs, or change settings that belong into `config`
   */
  public static sql(options: FlinkSqlOptions): FlinkApplication {
    const path = 'FlinkApplication.sql';
    const statements = checkStatements(path, options.statements);
    if (options.arguments?.length) {
      refuse({
        path,
        what: 'arguments',
        problem: "SQL can't read arguments",
        change: 'write their values into statements',
      });
    }
    return new FlinkApplication(options, (request) => sqlProgram(request, options, statements));
  }

  /** The system's name, `flink`. */
  public readonly system = 'flink';

  private constructor(
    private readonly options: FlinkOptions,
    private readonly resolveProgram: (request: StreamRequest) => ResolvedProgram,
    private readonly pythonProgram?: PythonProgram,
  ) {}

  /** Returns the plan for a declaration. @throws if Flink does not support the declaration @internal */
  public _plan(request: StreamRequest): WorkloadPlan {
    const jars = resolveDownloads(request.path, JARS_PROP, this.options.jars);
    const resolved = this.resolveProgram(request);
    const { needs, databases = [], secrets = [] } = resolved;
    const { pythonProgram } = this;
    const basePlan = flinkPlan(request, this.options, resolved, pythonProgram !== undefined);
    const plan = pythonProgram
      ? withPythonProgram(request, basePlan, pythonProgram, request.release !== undefined)
      : basePlan;
    checkIdleTimeoutOfPython(request.path, readPythonSources(plan), this.options.config);
    checkImageContents(request.path, this.options, needs);
    const components = plan.components.map((each) => withJars(withLogins(withSecrets(each, secrets), databases), jars));
    return { ...plan, components };
  }

  /**
   * Refuses props that don't work on built-in objects, and returns the options for connecting sources and sinks.
   * Stores are transactional sinks, because Flink's file sink commits its files with each checkpoint.
   * @internal
   */
  public _resolveFlowOptions(path: string, props: StreamProcessorProps): FlowOptions {
    if (props.state) checkClaimMode(path, this.options.config);
    if (props.operator === undefined) {
      checkIgnoredSettings(path, this.options.config);
      checkIgnoredVariables(path, props);
    }
    checkHasRelease(path, props);
    checkFilesAreCommitted(path, props);
    return { supportsStores: true, storeSinkCapability: FlowEnd.TRANSACTIONAL, shadedPackage: SHADED_PACKAGE };
  }
}

/** @throws for a variable that scripts/flink-member.sh overwrites */
function checkIgnoredVariables(path: string, { pods }: StreamProcessorProps): void {
  const name = variableNames(pods).find((each) => /^FLINK_(CONF|LOG|PID|PLUGINS)_DIR$/.test(each));
  if (name === undefined) return;
  refuse({ path, what: 'pods', problem: `the start script overwrites the variable ${name}`, change: 'remove it' });
}

/** The official image has no folder for the jars of users. A mounted volume may provide it. */
function findNeededJar({ pods }: StreamRequest, jar: string): ImageNeed[] {
  const hasMounts = Boolean(pods?.mounts?.length || pods?.addedVolumeMounts?.length);
  return jar.startsWith(`local://${USER_FOLDER}/`) && !hasMounts ? [{ name: `the jar ${jar}`, onlyInImage: true }] : [];
}
