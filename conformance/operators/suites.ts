// The suites of installed operators and of an operator that users write.
import { OWN_OPERATOR } from './own/example';
import { declareAllSystems, declareServers } from './prometheus/declaration';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { POSTGRES_EXPORTER, REDIS_EXPORTER } from '../images/exporters/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { PROMETHEUS_OPERATOR_IMAGES, prometheusOperatorManifests } from '../images/prometheus-operator/recipe';
import { VALKEY } from '../images/valkey/recipe';

export const OPERATOR_SUITES: readonly Suite[] = [
  {
    name: 'own-operator',
    file: 'operators/tests/own-operator.test.ts',
    about:
      'the operator of examples/own-operator applies its custom resources, also after failures and changes by others',
    worlds: [],
    example: OWN_OPERATOR,
    powerOverNodes: true, // no registry has the controller's image
    nodes: true,
    long: true, // because of its builds
  },
  {
    name: 'operators',
    file: 'operators/tests/operators.test.ts',
    about: 'a vendored release of an operator is installed, changed and removed, and its CRDs remain',
    commands: ['vendor'],
    worlds: [],
    powerOverNodes: true, // its CRDs are cluster-scoped
  },
  {
    name: 'prometheus-operator',
    file: 'operators/tests/prometheus-operator.test.ts',
    about:
      'the Prometheus operator accepts the PodMonitors and rules of all systems, and its Prometheus scrapes PostgreSQL and Valkey and fires their alerts',
    worlds: [],
    declared: () => [...declareAllSystems(), ...declareServers()],
    images: [...PROMETHEUS_OPERATOR_IMAGES, POSTGRESQL, POSTGRES_EXPORTER, VALKEY, REDIS_EXPORTER, BASH],
    downloads: [prometheusOperatorManifests],
    powerOverNodes: true, // its CRDs and webhooks are cluster-scoped
    nodes: true,
    long: true,
  },
];
