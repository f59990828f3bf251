import { posix } from 'path';
import { CHECKPOINT_LOCATION } from './identity';
import { CHECKPOINT_LISTING, WATCHED_FILES } from './start';
import { acceptsRisk, refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { sortedKeys } from '../../core/manifests/value';
import { FlowDirection, WorkloadPlan } from '../../core/plan';
import { BatchRequest } from '../../workloads/batch/batch-application';
import { PythonProgram, PythonSource, readPythonSources } from '../../workloads/files/python-program';
import { WORKING_DIRECTORY } from '../../workloads/files/working-files';

/*
 * The checks against losses that Spark doesn't report: the checkpoint of a query without a name, which is a new
 * random folder at each start (ResolveWriteToStream), and output in the pods' own disks or logs.
 */

/** The names of the risks, which the scripts also print. */
const UNNAMED_QUERY = 'unnamed query';
const LOCAL_FILES = 'local files';
const HADOOP_PREFIX = 'spark.hadoop.';

/** A call in a chain, with arguments that can have calls themselves. */
const CALL = String.raw`[\s\\]*\.\s*\w+\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)`;
const QUERY = new RegExp(String.raw`\.\s*writeStream\b(?:${CALL})*`, 'g');
const STARTS_QUERY = /\.\s*(start|toTable)\(/;
const NAMES_QUERY = /\b(queryName|checkpointLocation)\b/;
const PRINTS = /\bprint\(|\.show\(/;
const MAY_WRITE =
  /write|save|foreach|insert|create (or replace )?table|merge|\.to_|upload|\.(put|post|send|publish|execute)/i;

/** The exit code of check-files.sh. Another attempt would end in the same way. */
export const EXIT_FILES_LOST = 126;

/** Returns the variables with which the driver of a stream refuses the checkpoints of unnamed queries. */
export function queryCheckVariables(path: string, settings: Record<string, string>): Record<string, string> {
  if (acceptsRisk(Rule.DATA_INTEGRITY, path, UNNAMED_QUERY)) return {};
  const options = sortedKeys(settings)
    .filter((key) => key.startsWith(HADOOP_PREFIX) && !settings[key].includes('\n'))
    .map((key) => `-D${key.slice(HADOOP_PREFIX.length)}=${settings[key]}`);
  return { [CHECKPOINT_LISTING]: [...options, '-ls', '-C', settings[CHECKPOINT_LOCATION]].join('\n') };
}

/**
 * Returns the variables with which the driver of a batch job fails if it leaves output in its pod. Without `files`, its
 * working directory also has Spark's temporary files, so only the marker of Spark's output counts.
 */
export function fileCheckVariables(path: string, python?: PythonProgram): Record<string, string> {
  if (acceptsRisk(Rule.DATA_INTEGRITY, path, LOCAL_FILES)) return {};
  return { [WATCHED_FILES]: python?.files?.length ? `${WORKING_DIRECTORY}/*` : '*/_SUCCESS' };
}

/** @throws if the code in `files` starts a query, and gives it no lasting checkpoint */
export function checkQueryNames(path: string, plan: WorkloadPlan): void {
  const { sources, script } = findPythonSources(plan);
  // The other files can be further programs, so they only count if the script leaves its queries to them.
  const relevant = script?.code.match(QUERY) ? [script] : sources;
  const hasNames = relevant.some(({ code }) => NAMES_QUERY.test(code));
  for (const { name, code } of relevant) {
    // A query may get its name elsewhere if it has unpacked options, or isn't started in one chain of calls.
    const isUnnamed = (query: string) =>
      !hasNames || (STARTS_QUERY.test(query) && !NAMES_QUERY.test(query) && !query.includes('**'));
    const unnamed = [...code.matchAll(QUERY)].find(([query]) => isUnnamed(query));
    if (!unnamed) continue;
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, UNNAMED_QUERY, {
      path,
      what: 'files',
      problem: `line ${code.slice(0, unnamed.index).split('\n').length} of ${name} starts a query without a name, so each restart would get a new checkpoint, reset the state and skip records`,
      change: `write .writeStream.queryName("main") there, with another name for each query`,
    });
  }
}

/** @throws if a batch job has no sink, and its code in `files` only prints */
export function checkResultIsWritten({ path, flows, stores = [] }: BatchRequest, plan: WorkloadPlan): void {
  const { sources, script } = findPythonSources(plan);
  const hasSink =
    stores.some(({ written }) => written) || flows.some(({ direction }) => direction === FlowDirection.OUT);
  if (hasSink || !script || !PRINTS.test(script.code) || sources.some(({ code }) => MAY_WRITE.test(code))) return;
  refuseUnlessAccepted(Rule.DATA_INTEGRITY, 'printed result', {
    path,
    what: 'writes',
    problem: `${script.name} only prints its result, and the driver's log is lost with its pod or its node`,
    change:
      'declare a store in writes, and save the result there with .write.parquet(<path>), or .saveAsTextFile(<path>) for an RDD',
  });
}

function findPythonSources(plan: WorkloadPlan): { sources: PythonSource[]; script?: PythonSource } {
  const sources = readPythonSources(plan);
  const { archive } = plan.components.find((component) => component.program)!.program!;
  return { sources, script: sources.find(({ name }) => archive === `local://${posix.join(WORKING_DIRECTORY, name)}`) };
}
