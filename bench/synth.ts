/*
 * Measures the cost of synthesis: 1, 20 and 200 stacks of examples/shop against Helm (stacks.ts); 1, 100 and 1,000
 * Kafka clusters in one app, all in one chart and one chart per cluster, against plain ApiObjects with the same content
 * in the same process. README.md explains the results.
 *
 *   npm run bench                        prints the tables
 *   npm run bench -- --quick             up to 20 stacks and 100 clusters, and fewer runs
 *   npm run bench -- --stacks            only the first table
 *   npm run bench -- --charts <folder>   the baseline of a stack is `helm template` of each chart in that folder
 *   npm run bench -- --other <folder>    the first table also has this compiled checkout
 */
import { existsSync, mkdtempSync, rmSync } from 'fs';
import { createRequire } from 'module';
import { cpus, loadavg, tmpdir } from 'os';
import { join, resolve } from 'path';
import { parseArgs } from 'util';
import { ApiObject, ApiObjectProps, App, Chart, Size, Testing } from 'cdk8s';
import { median } from './median';
import { measureStacks } from './stacks';
import { markdownHeader, markdownRow } from '../src/cli/command/table';
import type * as Library from 'cdk8s-data';

const ROOT = join(__dirname, '..');
if (!existsSync(join(ROOT, 'lib', 'index.js'))) {
  throw new Error('There is no compiled package to measure. Run npm run compile.');
}
// Users run the compiled package. Unlike the sources, it also checks the names of props.
const { DataStorage, Failure, KafkaCluster, KafkaVersion, Platform }: typeof Library =
  createRequire(__filename)('../lib');
const {
  values: { quick, stacks: onlyStacks, charts, other },
} = parseArgs({
  options: {
    quick: { type: 'boolean' },
    stacks: { type: 'boolean' },
    charts: { type: 'string' },
    other: { type: 'string' },
  },
});
/**
 * The number of clusters, the number of runs with a single chart, and the number of runs with one chart per cluster.
 */
const ALL_ROUNDS: [clusters: number, oneChart: number, chartEach: number][] = [
  [1, 15, 15],
  [100, 5, 5],
  [1000, 3, 1],
];
const QUICK_ROUNDS: typeof ALL_ROUNDS = [
  [1, 7, 7],
  [100, 3, 3],
];
const rounds = quick ? QUICK_ROUNDS : ALL_ROUNDS;

// ---- the program that is measured

type Shape = 'one chart' | 'a chart each';
const SHAPES: Shape[] = ['one chart', 'a chart each'];
/** Puts one cluster into a chart. */
type Declare = (chart: Chart, id: string) => void;

const idOf = (i: number) => `events-${i}`;

function cluster(chart: Chart, id: string): void {
  const events = new KafkaCluster(chart, id, {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(100)),
    guarantees: { survives: Failure.ZONE },
  });
  events.addTopic('orders', { partitions: 12 });
}

function program(outdir: string, shape: Shape, clusters: number, declare: Declare): App {
  const app = new App({ outdir });
  Platform.aks({ region: 'eastus', zones: ['1', '2', '3'], kubernetesVersion: '1.34' }).applyTo(app);
  const shared = shape === 'one chart' ? new Chart(app, 'all', { namespace: 'orders' }) : undefined;
  for (let i = 0; i < clusters; i++) declare(shared ?? new Chart(app, `chart-${i}`, { namespace: 'orders' }), idOf(i));
  return app;
}

/** Returns the synthesized objects of each cluster as JSON. */
function contents(clusters: number): Map<string, string> {
  const texts = new Map<string, string>();
  for (let i = 0; i < clusters; i++) {
    const chart = new Chart(new App(), 'all', { namespace: 'orders' });
    Platform.aks({ region: 'eastus', zones: ['1', '2', '3'], kubernetesVersion: '1.34' }).applyTo(chart);
    cluster(chart, idOf(i));
    texts.set(idOf(i), JSON.stringify(Testing.synth(chart)));
  }
  return texts;
}

// ---- one measurement

interface Run {
  /**
   * CPU time. Unlike elapsed time it does not depend on other processes, and it includes the threads of the garbage
   * collector.
   */
  readonly ms: number;
  /** The memory that the app uses after synthesis, in MiB. */
  readonly heapMiB: number;
  readonly objects: number;
}

const collect =
  global.gc ??
  (() => {
    throw new Error('run it with node --expose-gc: npm run bench');
  });

function heap(): number {
  collect();
  collect(); // the second run frees the values of WeakMaps
  return process.memoryUsage().heapUsed;
}

function measure(outdir: string, shape: Shape, clusters: number, prepare: () => Declare): Run {
  // a small synthesis, so that caches release the data of the last run
  program(outdir, shape, 1, (chart) => new ApiObject(chart, 'small', { apiVersion: 'v1', kind: 'ConfigMap' })).synth();
  const before = heap();
  const declare = prepare();
  collect();
  const start = process.cpuUsage();
  const app = program(outdir, shape, clusters, declare);
  app.synth();
  const { user, system } = process.cpuUsage(start);
  const ms = (user + system) / 1000;
  const heapMiB = (heap() - before) / 2 ** 20;
  return { ms, heapMiB, objects: app.node.findAll().filter(ApiObject.isApiObject).length };
}

/** Prepared content, like literals in a program, so that the measurement includes neither parsing nor cloning. */
function plain(texts: Map<string, string>, clusters: number): Declare {
  const ready = new Map<string, ApiObjectProps[]>();
  for (let i = 0; i < clusters; i++) ready.set(idOf(i), JSON.parse(texts.get(idOf(i))!));
  return (chart, id) => ready.get(id)!.forEach((props, n) => new ApiObject(chart, `${id}-${n}`, props));
}

interface Result {
  readonly shape: Shape;
  readonly clusters: number;
  readonly ours: Run;
  readonly raw: Run;
  readonly ratio: number;
}

function compare(outdir: string, texts: Map<string, string>, shape: Shape, clusters: number, times: number): Result {
  const ours: Run[] = [];
  const raw: Run[] = [];
  for (let i = 0; i < times; i++) {
    const pair = [
      () => ours.push(measure(outdir, shape, clusters, () => cluster)),
      () => raw.push(measure(outdir, shape, clusters, () => plain(texts, clusters))),
    ];
    // the first one runs with a smaller heap, so the order alternates
    for (const act of i % 2 === 0 ? pair : pair.reverse()) act();
  }
  // The maximum, because the result can be too small (if memory of the last run is freed during this one), but never
  // too large.
  const middle = (runs: Run[]): Run => ({
    ms: median(runs, (r) => r.ms),
    heapMiB: Math.max(...runs.map((r) => r.heapMiB)),
    objects: runs[0].objects,
  });
  return {
    shape,
    clusters,
    ours: middle(ours),
    raw: middle(raw),
    ratio: median(
      ours.map((run, i) => run.ms / raw[i].ms),
      (r) => r,
    ),
  };
}

// ---- the report

function row(result: Result): string {
  const { shape, clusters, ours, raw, ratio } = result;
  const rate = (run: Run) => ((run.objects / run.ms) * 1000).toFixed(0);
  return markdownRow([
    clusters,
    shape,
    ours.objects,
    ours.ms.toFixed(0),
    raw.ms.toFixed(0),
    `${ratio.toFixed(2)} x`,
    (ours.ms / clusters).toFixed(2),
    rate(ours),
    rate(raw),
    ours.heapMiB.toFixed(1),
    raw.heapMiB.toFixed(1),
  ]);
}

function linearity(results: Result[], shape: Shape): string {
  const own = results.filter((r) => r.shape === shape && r.clusters >= 100);
  if (own.length < 2) return `- ${shape}: not measured (needs 100 and 1,000 clusters)`;
  const growth = (of: (r: Result) => Run) => of(own[1]).ms / own[1].clusters / (of(own[0]).ms / own[0].clusters);
  return `- ${shape}: ${growth((r) => r.ours).toFixed(2)} x the time per cluster at ${own[1].clusters} as at ${own[0].clusters} (raw ${growth((r) => r.raw).toFixed(2)} x)`;
}

function main(): void {
  const outdir = mkdtempSync(join(tmpdir(), 'bench-'));
  try {
    const say = (...lines: string[]) => process.stdout.write(`${lines.join('\n')}\n`);
    say(
      `${cpus().length} cores (${cpus()[0]?.model.trim()}), Node ${process.version}, ${process.platform} ${process.arch}, load ${loadavg()[0].toFixed(1)}`,
      '',
    );
    measureStacks(
      outdir,
      {
        rounds: quick
          ? [
              [1, 7],
              [20, 3],
            ]
          : [
              [1, 21],
              [20, 5],
              [200, 1],
            ],
        charts: charts && resolve(charts),
        other: other && resolve(other),
      },
      say,
    );
    if (onlyStacks) return;
    const texts = contents(Math.max(...rounds.map(([clusters]) => clusters)));
    for (const shape of SHAPES) compare(outdir, texts, shape, 10, 2); // warm up
    say(
      '',
      ...markdownHeader(
        [
          'clusters',
          'in',
          'objects',
          'ms',
          'raw ms',
          'ratio',
          'ms per cluster',
          'objects/s',
          'raw objects/s',
          'heap MiB',
          'raw heap MiB',
        ],
        { compact: true },
      ),
    );
    const results: Result[] = [];
    for (const [clusters, ...times] of rounds) {
      for (const [i, shape] of SHAPES.entries()) {
        const result = compare(outdir, texts, shape, clusters, times[i]);
        results.push(result);
        say(row(result));
      }
    }
    say('', 'Linear:', ...SHAPES.map((shape) => linearity(results, shape)));
  } finally {
    rmSync(outdir, { recursive: true, force: true });
  }
}

main();
