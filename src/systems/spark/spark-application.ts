import { batchPlan } from './batch-plan';
import { Application } from './components';
import { checkQueryNames, checkResultIsWritten } from './driver-checks';
import { OFFICIAL_IMAGES } from './official-image';
import { SparkJarOptions, SparkOptions, SparkPythonOptions } from './spark-options';
import { checkStreamProps, streamPlan } from './stream-plan';
import { FlowOptions } from '../../core/flow/flow-client';
import { refuse } from '../../core/guarantees/message';
import { WorkloadPlan } from '../../core/plan';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { checkImage, checkImageVersion, hasBuildTag } from '../../core/props/image';
import { checkProgramArguments, checkEntryClass, suggestPathInImage } from '../../core/props/program';
import { formatValue } from '../../core/props/values';
import { IBatchApplication } from '../../workloads/batch';
import { BatchRequest } from '../../workloads/batch/batch-application';
import { findScriptInFiles, withPythonProgram } from '../../workloads/files/python-program';
import { IStreamApplication, StreamProcessorProps } from '../../workloads/stream';
import { StreamRequest } from '../../workloads/stream/stream-request';

/**
 * A program on Apache Spark 3.5 or later, for a `BatchJob` or, with Structured Streaming, for a `StreamProcessor`. Each
 * program has its own driver, which creates its executors through the Kubernetes API. A driver may create and delete
 * all pods of its namespace, so give Spark a namespace of its own.
 *
 * A scheduled run reads its time from the variable `SCHEDULED_TIME`. A stream names its queries, and sets their trigger
 * from `CHECKPOINT_EVERY_SECONDS`. The settings for topics are in `/etc/kafka/<cluster>/config`;
 * docs/spark/README.md#kafka-topics shows how to pass them to Spark.
 *
 * @example
 * import { Size } from 'cdk8s';
 * import { BatchJob, SparkApplication, SparkVersion } from 'cdk8s-data';
 *
 * const application = SparkApplication.jar({
 *   version: SparkVersion.V4_3_0,
 *   image: 'registry.example.com/report:1.0',
 *   jar: 'local:///app/report.jar',
 *   entryClass: 'shop.Report',
 *   coresPerExecutor: 4,
 *   executorResources: { memory: { limit: Size.gibibytes(16) } },
 * });
 * new BatchJob(chart, 'report', { run: 'r1', application, executors: 8 });
 */
export class SparkApplication implements IBatchApplication, IStreamApplication {
  /**
   * A program in a jar, written in Scala or Java.
   * @throws if the jar is not a file in the image, such as `local:///app/sessions.jar`
   */
  public static jar(options: SparkJarOptions): SparkApplication {
    const path = 'SparkApplication.jar';
    const archive = checkProgramFile(path, 'jar', options.jar, 'jar');
    return new SparkApplication(resolveApplication(path, options, archive, checkEntryClass(path, options.entryClass)));
  }

  /**
   * A program in Python, with PySpark.
   * @throws if the file is neither in the image, such as `local:///app/report.py`, nor relative to `files`
   */
  public static python(options: SparkPythonOptions): SparkApplication {
    const path = 'SparkApplication.python';
    const { file, files, setup } = options;
    const inFiles = file.endsWith('.py') ? findScriptInFiles(file, files) : undefined;
    const archive = inFiles === undefined ? checkProgramFile(path, 'file', file, 'py') : `local://${inFiles}`;
    const python = { files, setup, script: { what: 'file', value: file } };
    return new SparkApplication({ ...resolveApplication(path, options, archive), python });
  }

  /** The system's name, `spark`. */
  public readonly system = 'spark';

  private constructor(private readonly application: Application) {}

  /** Returns the plan of a batch job. @throws if Spark does not support the declaration @internal */
  public _planBatch(request: BatchRequest): WorkloadPlan {
    const plan = this.withPython(request, batchPlan(request, this.application), request.run !== undefined);
    checkResultIsWritten(request, plan);
    return plan;
  }

  /** Returns the plan of a stream processor. @throws if Spark does not support the declaration @internal */
  public _plan(request: StreamRequest): WorkloadPlan {
    const plan = this.withPython(request, streamPlan(request, this.application), false);
    checkQueryNames(request.path, plan);
    return plan;
  }

  /** @internal */
  public _resolveFlowOptions(path: string, props: StreamProcessorProps): FlowOptions {
    checkStreamProps(path, props);
    return { supportsStores: true, listsSourceTopics: true };
  }

  private withPython(request: BatchRequest | StreamRequest, plan: WorkloadPlan, hasRuns: boolean): WorkloadPlan {
    const { python } = this.application;
    return python ? withPythonProgram(request, plan, python, hasRuns) : plan;
  }
}

function resolveApplication(path: string, options: SparkOptions, archive: string, entry?: string): Application {
  const [, taggedVersion] =
    /^(?:docker\.io\/)?(?:apache\/|library\/)?spark:(\d+\.\d+)\./.exec(checkImage(path, 'image', options.image)) ?? [];
  if (taggedVersion !== undefined && taggedVersion !== options.version.minor && !hasBuildTag(options.image)) {
    refuse({
      path,
      what: 'version',
      got: `${options.version.version} with the image ${options.image}`,
      expected: 'the version in the image',
      change: 'change one of them',
    });
  }
  for (const official of OFFICIAL_IMAGES) checkImageVersion(path, options.image, official, options.version.minor);
  const program = {
    archive,
    entry,
    arguments: checkProgramArguments(path, options.arguments ?? []),
  };
  return { options, program };
}

function checkProgramFile(path: string, what: string, file: string, extension: string): string {
  const isValid = (text: string) =>
    /^local:\/\/(\/[\w.+-]+)+$/.test(text) && text.endsWith(`.${extension}`) && !text.startsWith('local:///tmp/');
  if (isValid(file)) return file;
  const inImage = `local://${suggestPathInImage(file, '/app').replace(/^\/tmp\//, '/app/')}`;
  return refuse({
    path,
    what,
    got: formatValue(file),
    expected: `a .${extension} file in the image and outside of /tmp, as local:// and its absolute path, because a file that each start downloads can change`,
    change: `copy it into the image, and write ${what}: ${suggestValidSpelling(file, isValid, `local:///app/report.${extension}`, inImage)}${extension === 'py' ? ', or name it relative to files' : ''}`,
  });
}
