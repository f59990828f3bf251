import { deletedRecordsGuard } from './deleted-records';
import { FlinkLogLevel, FlinkOptions } from './flink-options';
import { strippedScript } from './scripts';
import { ComponentPlan, FilePlan } from '../../core/plan';
import { StreamRequest } from '../../workloads/stream/stream-request';

const LOG_FILE = 'log4j-console.properties';

/** Returns Log4j's configuration. */
export function log4jConfigFile(request: StreamRequest, options: FlinkOptions): FilePlan {
  const { logLevel = FlinkLogLevel.INFO } = options;
  const common = strippedScript(LOG_FILE).content.replace('rootLogger.level = INFO', `rootLogger.level = ${logLevel}`);
  const guard = deletedRecordsGuard(request, options).map((line) => `${line}\n`);
  return { name: LOG_FILE, content: [common, ...guard].join('') };
}

/** Returns `logConfiguration` of a FlinkDeployment. A job that needs no other has that of the operator. */
export function logConfiguration({ files = [] }: ComponentPlan): Record<string, string> | undefined {
  const file = files.find(({ name }) => name === LOG_FILE);
  return file && file.content !== strippedScript(LOG_FILE).content ? { [LOG_FILE]: file.content } : undefined;
}
