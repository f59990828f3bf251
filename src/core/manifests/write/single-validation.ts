import { ApiObject, App, Chart, DependencyGraph } from 'cdk8s';
import { withReadCache } from './read-cache';

/*
 * Keeps the time of a synthesis proportional to the number of charts.
 *
 * `App.synth` validates the whole app and resolves its dependencies. `Chart.toJson` repeats both for each chart,
 * because it can also be called alone. With 200 charts that takes longer than all other work together. During a
 * synthesis, this module omits the repetitions after the first chart.
 */

/** The function of cdk8s that `Chart.toJson` calls. It is not part of the public API. */
interface Internals {
  _synthChart?: (chart: Chart) => unknown[];
}

/** The checks that have run in the current synthesis. It is undefined outside of one. */
let finishedChecks: Set<() => void> | undefined;

/**
 * Returns a validation that runs a slow check once in a synthesis, which validates the app twice. The check
 * must not need the objects that other validations add.
 */
export function oncePerSynthesis(check: () => void): () => void {
  return () => {
    if (!finishedChecks?.has(check)) check();
    finishedChecks?.add(check);
  };
}

/**
 * Runs the synthesis of an app. Nothing changes if the app is from another copy of cdk8s, or if that version lacks the
 * function.
 */
export function synthWithSingleValidation<T>(app: App, synthesize: () => T): T {
  const internals = App as Internals;
  const { _synthChart: originalSynthChart } = internals;
  if (originalSynthChart === undefined || !App.prototype.isPrototypeOf(app)) return synthesize();
  let validated = false;
  internals._synthChart = (chart) => {
    if (chart.node.root !== app) return originalSynthChart.call(App, chart);
    if (validated) return withReadCache(() => chartManifests(chart));
    const manifests = originalSynthChart.call(App, chart);
    validated = true;
    return manifests;
  };
  const outerChecks = finishedChecks;
  finishedChecks = new Set();
  try {
    return synthesize();
  } finally {
    finishedChecks = outerChecks;
    internals._synthChart = originalSynthChart;
  }
}

/** The objects of a chart without those of nested charts, each after its dependencies. */
function chartManifests(chart: Chart): unknown[] {
  return new DependencyGraph(chart.node)
    .topology()
    .filter(ApiObject.isApiObject)
    .filter((object) => Chart.of(object) === chart)
    .map((object) => object.toJson());
}
