// Measures the CPU time of PostgreSQL's setup Job and of a real server. Each user has one grant. Needs micromamba.
//   npx tsx --tsconfig bench/tsconfig.json bench/postgres-setup.ts [databases] [users]
import { readFileSync } from 'fs';
import { Chart } from 'cdk8s';
import { postgresCluster } from '../conformance/grant-histories/declaration';
import { Postgres } from '../conformance/grant-histories/postgresql';
import { Stage } from '../conformance/grant-histories/stage';
import { KubeObject } from '../conformance/harness/kubernetes/api';

const [databaseCount = 200, userCount = 300] = process.argv.slice(2).map(Number);
const TICKS_PER_SECOND = 100;

/** The CPU seconds of the children that have ended: cutime and cstime in proc_pid_stat(5). */
function childSeconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
  return (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
}

function declaration(): KubeObject[] {
  const db = postgresCluster();
  const databases = Array.from({ length: databaseCount }, (_, at) => db.addDatabase(`tenant${at}`));
  for (let at = 0; at < userCount; at++) {
    databases[at % databaseCount][at < databaseCount ? 'allowReadWrite' : 'allowRead'](db.addUser(`service${at}`));
  }
  return Chart.of(db).toJson();
}

async function measure(stage: Stage): Promise<void> {
  const server = await Postgres.start(stage);
  const objects = declaration();
  const used = () => [process.pid, server.pid].map(childSeconds);
  for (const run of ['first', 'unchanged']) {
    const before = used();
    const { code, err } = await server.setUp(objects);
    if (code !== 0) throw new Error(err);
    const [job, sessions] = used().map((seconds, at) => (seconds - before[at]).toFixed(1));
    console.log(`${databaseCount} databases, ${userCount} users, ${run} run: Job ${job}, server ${sessions} CPU s`);
  }
}

const benchStage = new Stage();
void measure(benchStage).finally(() => benchStage.close());
