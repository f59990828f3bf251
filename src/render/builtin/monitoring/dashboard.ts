import type * as k8s from '../../../core/manifests/k8s';
import { markForeignTemplate } from '../../../core/manifests/write/foreign-templates';
import { DashboardPlan, PanelKind, PanelPlan, WorkloadPlan } from '../../../core/plan';
import { contentHash } from '../content-hash';
import { objectMetadata } from '../manifest';
import { partName } from '../names';

/*
 * A dashboard in Grafana's classic JSON model, which Grafana 13 still supports.
 * Source: Grafana, Dashboard JSON model,
 * https://grafana.com/docs/grafana/latest/visualizations/dashboards/build-dashboards/view-dashboard-json-model/
 */

const SCHEMA_VERSION = 39;
/** The width of a dashboard in grid units of Grafana. */
const WIDTH = 24;
/** Panels with a single value are small; graphs need more space. */
const SIZES: Record<PanelKind, { w: number; h: number }> = {
  [PanelKind.STAT]: { w: 4, h: 4 },
  [PanelKind.TIME_SERIES]: { w: 12, h: 8 },
};
const DATA_SOURCE = { type: 'prometheus', uid: '${datasource}' };

type GridPosition = Record<'h' | 'w' | 'x' | 'y', number>;

/**
 * Places the panels side by side, in display order. A panel starts a new row if it does not fit or has another height.
 */
function layOutPanels(panels: PanelPlan[]): GridPosition[] {
  let x = 0;
  let y = 0;
  let height = 0;
  return panels.map((panel) => {
    const { w, h } = SIZES[panel.kind];
    if (x + w > WIDTH || (x > 0 && h !== height)) {
      y += height;
      x = 0;
    }
    height = h;
    const position = { h, w, x, y };
    x += w;
    return position;
  });
}

function thresholds({ goodFrom, badFrom }: PanelPlan): object {
  return {
    mode: 'absolute',
    steps: [
      { color: goodFrom === undefined ? 'green' : 'red', value: null },
      ...(goodFrom === undefined ? [] : [{ color: 'green', value: goodFrom }]),
      ...(badFrom === undefined ? [] : [{ color: 'red', value: badFrom }]),
    ],
  };
}

function panelModel(panel: PanelPlan, gridPos: GridPosition, id: number): object {
  const isStat = panel.kind === PanelKind.STAT;
  const thresholdsMode = hasThresholds(panel) ? 'line' : 'off';
  return {
    id,
    type: isStat ? 'stat' : 'timeseries',
    title: panel.title,
    description: panel.description,
    datasource: DATA_SOURCE,
    gridPos,
    fieldConfig: {
      defaults: {
        unit: panel.unit,
        thresholds: thresholds(panel),
        ...(isStat
          ? { color: { mode: 'thresholds' } }
          : {
              color: { mode: 'palette-classic' },
              custom: { thresholdsStyle: { mode: thresholdsMode } },
            }),
      },
      overrides: [],
    },
    options: isStat
      ? {
          colorMode: 'background',
          graphMode: 'none',
          reduceOptions: { calcs: ['lastNotNull'], fields: '', values: false },
        }
      : {
          legend: { displayMode: 'list', placement: 'bottom', showLegend: true },
          tooltip: { mode: 'multi', sort: 'desc' },
        },
    targets: panel.queries.map(({ expression, legend }, i) => ({
      refId: String.fromCharCode('A'.charCodeAt(0) + i),
      datasource: DATA_SOURCE,
      expr: expression,
      legendFormat: legend ?? '__auto',
    })),
  };
}

function hasThresholds({ goodFrom, badFrom }: PanelPlan): boolean {
  return goodFrom !== undefined || badFrom !== undefined;
}

/** The JSON model for Grafana. */
function dashboardModel(plan: WorkloadPlan, dashboard: DashboardPlan): object {
  const positions = layOutPanels(dashboard.panels);
  return {
    // identifies the dashboard after changes of its panels or title
    uid: contentHash([plan.system, plan.namespaceName, plan.name], 20),
    title: dashboard.title,
    tags: [plan.system],
    schemaVersion: SCHEMA_VERSION,
    editable: false,
    refresh: '1m',
    time: { from: 'now-6h', to: 'now' },
    templating: { list: [{ name: 'datasource', type: 'datasource', query: 'prometheus', label: 'Data source' }] },
    panels: dashboard.panels.map((panel, i) => panelModel(panel, positions[i], i + 1)),
  };
}

/** Renders a ConfigMap, which the sidecar of Grafana's Helm chart finds by its label. */
export function dashboardConfigMap(plan: WorkloadPlan, dashboard: DashboardPlan): k8s.ConfigMap {
  const baseMetadata = objectMetadata(plan, partName(plan, 'dashboard'));
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { ...baseMetadata, labels: { ...baseMetadata.labels, grafana_dashboard: '1' } },
    data: {
      [`${plan.namespaceName}-${plan.name}.json`]: markForeignTemplate(
        `${JSON.stringify(dashboardModel(plan, dashboard), undefined, 1)}\n`,
      ),
    },
  };
}
