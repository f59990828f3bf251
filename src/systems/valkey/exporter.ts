import { METRICS_USER, passwordSecret, SERVER, SERVER_PORT, TLS_PATH } from './identity';
import { UserRules } from './users-task';
import { Audience, ComponentPlan, PortPlan, WorkloadPlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { tlsSecretName } from '../../workloads/cluster/clients/credentials';
import { PlanRequest } from '../../workloads/cluster/engine';

/*
 * redis_exporter, which Valkey's own chart uses too: https://github.com/oliver006/redis_exporter
 */

export const METRICS_PORT: PortPlan = { name: 'metrics', containerPort: 9121, audience: Audience.MONITORING };

/**
 * The exporter's user can only run INFO. With CONFIG GET it could read the administrator's password, and with SLOWLOG
 * keys and values.
 */
export const EXPORTER_USER: UserRules = {
  userName: METRICS_USER,
  rules: ['-@all', '+info'],
  _hasPasswordSecret: false,
};

/** Options that turn all other commands off. */
const INFO_ONLY_FLAGS = [
  '--config-command=-',
  '--set-client-name=false',
  '--exclude-latency-histogram-metrics',
  '--exclude-slowlog-metrics',
  '--exclude-commandlog-metrics',
];

/**
 * Adds the exporter to each pod. It gets neither the data, nor the administrator's password, nor the key of the
 * certificate.
 */
export function withExporter(server: ComponentPlan, request: PlanRequest, image: string): ComponentPlan {
  const command = [
    '/redis_exporter',
    `--redis.addr=rediss://localhost:${SERVER_PORT}`,
    `--redis.user=${METRICS_USER}`,
    `--tls-ca-cert-file=${TLS_PATH}/ca.crt`,
    `--tls-server-name=${request.name}.${request.namespaceName}.svc`,
    // A server that hangs is reported before Prometheus gives up, after 10 s by default.
    '--connection-timeout=4s',
    // That endpoint sends the password to any address that a request names.
    '--disable-scrape-endpoint',
    ...INFO_ONLY_FLAGS,
  ];
  const isolated = {
    secretVariables: [
      { name: 'REDIS_PASSWORD', secretName: passwordSecret(request.name, METRICS_USER), key: 'password' },
    ],
    secrets: [{ name: 'metrics-authority', secretName: tlsSecretName(request, SERVER), path: TLS_PATH, key: 'ca.crt' }],
  };
  return {
    ...server,
    ports: [...server.ports, METRICS_PORT],
    sidecars: [
      ...(server.sidecars ?? []),
      { name: 'metrics', image, command, memoryBytes: 64 * MIB, cpuMillis: 20, isolated },
    ],
  };
}

/** Returns the PromQL selector for a metric of the exporters, such as `redis_up`. */
export function exporterSeries({ name, namespaceName }: WorkloadPlan, metric: string, ...matchers: string[]): string {
  return `${metric}{${[`namespace="${namespaceName}"`, `pod=~"${name}-${SERVER}-[0-9]+"`, ...matchers].join(', ')}}`;
}
