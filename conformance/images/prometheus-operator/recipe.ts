// The images of the Prometheus operator, of its config reloader, and of the Prometheus server that it starts by
// default.
import { join } from 'path';
import { moduleDefinitions } from '../../api/definitions/go-module';
import { pinned } from '../../harness/artifacts/go';
import { goProgramImage } from '../go-program';
import { SuiteImage } from '../suite-image';

const OPERATOR = 'github.com/prometheus-operator/prometheus-operator';
const PROMETHEUS = 'github.com/prometheus/prometheus';
const PROGRAMS = join(__dirname, 'programs');
const COMMON = { folder: 'images/prometheus-operator/programs', user: '65534' };

export const PROMETHEUS_OPERATOR_VERSION = pinned(PROGRAMS, OPERATOR);
/** The module of Prometheus 3.13.1 has the version 0.313.1. */
const PROMETHEUS_VERSION = pinned(PROGRAMS, PROMETHEUS).replace(/^0\.(\d)0?/, '$1.');

export const PROMETHEUS_OPERATOR_IMAGES: readonly SuiteImage[] = [
  goProgramImage({
    ...COMMON,
    name: 'prometheus-operator',
    module: OPERATOR,
    main: '/cmd/operator',
    repository: 'quay.io/prometheus-operator/prometheus-operator',
    path: '/bin/operator',
  }),
  goProgramImage({
    ...COMMON,
    name: 'prometheus-config-reloader',
    module: OPERATOR,
    main: '/cmd/prometheus-config-reloader',
    repository: 'quay.io/prometheus-operator/prometheus-config-reloader',
    path: '/bin/prometheus-config-reloader',
  }),
  goProgramImage({
    ...COMMON,
    name: 'prometheus-server',
    module: PROMETHEUS,
    main: '/cmd/prometheus',
    // The clients for the service discovery of clouds take minutes to build.
    tags: 'remove_all_sd,enable_kubernetes_sd',
    repository: 'quay.io/prometheus/prometheus',
    version: PROMETHEUS_VERSION,
    path: '/bin/prometheus',
  }),
];

/**
 * Returns the folder with `bundle.yaml`, which installs the operator, and with the permissions of a Prometheus server.
 */
export function prometheusOperatorManifests(): Promise<string> {
  return moduleDefinitions({
    name: 'prometheus-operator-manifests',
    title: "the Prometheus operator's manifests",
    module: OPERATOR,
    version: `v${PROMETHEUS_OPERATOR_VERSION}`,
    files: ['bundle.yaml', 'example/rbac/prometheus/prometheus-cluster-role.yaml'],
  });
}
