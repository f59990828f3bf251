import { ApiObject, Chart } from 'cdk8s';

/** Returns the objects of a chart. */
export function chartApiObjects(chart: Chart): ApiObject[] {
  return chart.node.findAll().filter((node): node is ApiObject => ApiObject.isApiObject(node) && node.chart === chart);
}
