import { parse } from 'yaml';
import { ComponentPlan } from '../../../../core/plan';
import { byteQuantity } from '../../../../render/builtin/quantity';
import { TLS_PATH } from '../../identity';

/**
 * Returns the settings that k8ssandra-client merges into cassandra_latest.yaml of the image. The operators add
 * addresses, seeds, the snitch and authentication. Source: pkg/config/builder.go of
 * https://github.com/k8ssandra/k8ssandra-client/tree/v0.8.14
 */
export function cassandraYaml({ settings = {} }: ComponentPlan): object {
  const tls = () => ({
    keystore: `${TLS_PATH}/tls-combined.pem`,
    optional: false,
    ssl_context_factory: { class_name: 'org.apache.cassandra.security.PEMBasedSslContextFactory' },
    truststore: `${TLS_PATH}/ca.crt`,
  });
  return {
    // The image's file has a period, with which Cassandra does not start in the other modes of commitlog_sync.
    commitlog_sync_period: '0ms',
    ...Object.fromEntries(Object.entries(settings).map(([name, text]) => [name, parse(text)])),
    client_encryption_options: { ...tls(), enabled: true },
    server_encryption_options: { ...tls(), internode_encryption: 'all', require_client_auth: true },
    simplestrategy_enabled: false,
  };
}

/** Returns the heap and the other options of Java. These end up between double quotes in cassandra-env.sh. */
export function jvmOptions({ resources: { heapBytes }, environment = {} }: ComponentPlan): object {
  return {
    additionalOptions: environment.SERVER_OPTIONS.split(' ').map((option) => option.replace(/["$`\\]/g, '\\$&')),
    heap_initial_size: byteQuantity(heapBytes!),
    heap_max_size: byteQuantity(heapBytes!),
  };
}
