import { readFileSync } from 'fs';
import { join } from 'path';
import { Size } from 'cdk8s';
import { Cpu, Deployment } from 'cdk8s-plus-27';
import { declare, NO_GUARANTEES, STORE, ZONES } from './declare';
import { CassandraClusterProps, DataStorage, Metrics } from '../../../../src';

const ZONE = 'topology.kubernetes.io/zone';

describe('racks', () => {
  test('are the zones in a fixed order, each with the node selector', () => {
    const { cassandra } = declare({ pods: { nodeSelector: { pool: 'data' } } }, [...ZONES].reverse()).spec();
    expect(cassandra.racks).toEqual(
      ZONES.map((zone) => ({ name: zone, nodeAffinityLabels: { pool: 'data', [ZONE]: zone } })),
    );
    expect(cassandra.datacenters).toEqual([{ datacenterName: 'dc1', metadata: { name: 'users' }, size: 6 }]);
  });

  test('are one without zones', () => {
    expect(declare({ guarantees: {} }, []).spec().cassandra.racks).toEqual([{ name: 'rack1' }]);
  });

  test('share nodes only without a guarantee and with a limit on CPU, which the operator requires', () => {
    const resources = { cpu: { limit: Cpu.units(2) } };
    const shares = (props: Partial<CassandraClusterProps>) => declare(props).spec().cassandra.softPodAntiAffinity;
    expect(
      [{ resources }, { guarantees: NO_GUARANTEES }, { resources, guarantees: NO_GUARANTEES }].map(shares),
    ).toEqual([undefined, undefined, true]);
  });
});

test('settings keep their types, and the guarantees set the same ones as on built-in objects', () => {
  const { cassandraYaml } = declare({
    config: { concurrent_reads: 64, compaction_throughput: '128MiB/s', auto_snapshot: false },
  }).spec().cassandra.config;
  expect(cassandraYaml).toMatchObject({
    concurrent_reads: 64,
    compaction_throughput: '128MiB/s',
    auto_snapshot: false,
    commitlog_sync: 'batch',
    commitlog_sync_period: '0ms',
    write_consistency_levels_disallowed: ['ANY', 'ONE', 'LOCAL_ONE'],
    client_encryption_options: { enabled: true, optional: false },
    server_encryption_options: { internode_encryption: 'all', require_client_auth: true },
  });
});

test('Java gets the heap and the options, but not the scheduler of repairs that Reaper replaces', () => {
  const { jvmOptions } = declare({ heap: Size.gibibytes(3), jvmOptions: ['-Dname=$HOME'] }).spec().cassandra.config;
  expect(jvmOptions).toMatchObject({ heap_initial_size: '3Gi', heap_max_size: '3Gi' });
  expect(jvmOptions.additionalOptions).toEqual(
    expect.arrayContaining(['-XX:MaxDirectMemorySize=1536M', '-Dname=\\$HOME']),
  );
  expect(jvmOptions.additionalOptions.join()).not.toContain('autorepair');
});

test('claims stay and GitOps tools keep the cluster, unless the storage is not retained', () => {
  const marks = (retain: boolean) => {
    const storage = DataStorage.persistent(Size.gibibytes(10), { retain });
    const { metadata, spec } = declare({ storage, guarantees: { keepsAcknowledgedWrites: retain } }).find(
      'K8ssandraCluster',
    );
    return [
      spec.cassandra.metadata.annotations['cassandra.datastax.com/delete-pvc'],
      metadata.annotations?.['kustomize.toolkit.fluxcd.io/prune'],
    ];
  };
  expect([true, false].map(marks)).toEqual([
    ['false', 'disabled'],
    ['true', undefined],
  ]);
});

test('GitOps tools keep what the pods of a retained cluster need', () => {
  const kept = declare()
    .objects()
    .filter(({ metadata }) => metadata.annotations?.['kustomize.toolkit.fluxcd.io/prune'] === 'disabled');
  expect(kept.map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toEqual([
    'NetworkPolicy users',
    'NetworkPolicy users-reaper',
    'ServiceAccount users-node',
    'ServiceAccount users-reaper',
    'Service users',
    'K8ssandraCluster users',
  ]);
});

test('the certificates have the files that Cassandra and Reaper read', () => {
  const { find, spec } = declare();
  expect(find('Certificate', 'users-node').spec).toMatchObject({
    additionalOutputFormats: [{ type: 'CombinedPEM' }],
    dnsNames: expect.arrayContaining(['users.shop.svc', '*.users-users-all-pods-service.shop.svc.cluster.local']),
  });
  const { keystores, secretName } = find('Certificate', 'users-management').spec;
  expect(keystores).toEqual({ jks: { create: true, password: 'changeit' } });
  expect([
    spec().reaper.httpManagement.keystores.name,
    spec().cassandra.managementApiAuth.manual.serverSecretName,
  ]).toEqual([secretName, secretName]);
});

test('a single member has no Reaper', () => {
  const { spec, objects } = declare({ replicas: 1, guarantees: NO_GUARANTEES, metrics: Metrics.ofSystem() });
  expect(spec().reaper).toBeUndefined();
  expect(JSON.stringify(objects())).not.toMatch(/reaper/i);
});

test('the additions to pods reach the members and Reaper', () => {
  const pods = {
    labels: { team: 'data' },
    imagePullSecrets: ['mirror'],
    tolerations: [{ key: 'data' }],
    environment: { TZ: 'UTC' },
    sidecars: [{ name: 'agent', image: 'agent:1' }],
  };
  const { spec, find } = declare({ pods });
  const { cassandra, reaper } = spec();
  expect(cassandra.containers.map(({ name }: { name: string }) => name)).toEqual([
    'cassandra',
    'server-system-logger',
    'agent',
  ]);
  expect(cassandra.containers[0].env).toEqual([{ name: 'TZ', value: 'UTC' }]);
  for (const [each, account] of [
    [cassandra, cassandra.serviceAccount],
    [reaper, reaper.ServiceAccountName],
  ]) {
    expect(each).toMatchObject({
      metadata: { pods: { labels: { team: 'data' } } },
      tolerations: [{ key: 'data', operator: 'Exists' }],
    });
    expect(find('ServiceAccount', account)).toMatchObject({
      automountServiceAccountToken: false,
      imagePullSecrets: [{ name: 'mirror' }],
    });
  }
});

describe('a grant', () => {
  const granted = (props: Partial<CassandraClusterProps>) => {
    const { chart, users, objects, find } = declare(props);
    users
      .addKeyspace('profiles')
      .grantReadWrite(new Deployment(chart, 'shop', { metadata: { name: 'shop' }, containers: [{ image: 'shop' }] }));
    const { CASSANDRA_CONTACT_POINTS: contacts, ...variables } = Object.fromEntries(
      find('Deployment').spec.template.spec.containers[0].env.map(
        ({ name, value, valueFrom }: Record<string, unknown>) => [name, value ?? valueFrom],
      ),
    );
    return {
      find,
      objects,
      contacts,
      variables,
      contents: objects()
        .map(({ data }) => data?.['contents.json'])
        .find(Boolean),
    };
  };

  test('gives the same roles and variables as on built-in objects, with the Service as contact point', () => {
    const [operated, builtin] = [granted({}), granted({ operator: undefined })];
    expect(operated.contents).toContain('"shop": ["profiles_writer"]');
    expect([operated.contents, operated.variables]).toEqual([builtin.contents, builtin.variables]);
    expect(operated.contacts).toBe('users.shop.svc');
  });

  test("opens the operator's pods, which the Service selects", () => {
    const { find, objects } = granted({});
    const members = { 'cassandra.datastax.com/cluster': 'users' };
    expect(find('Service', 'users').spec).toMatchObject({
      selector: members,
      ports: [{ port: 9042, targetPort: 'native' }],
    });
    const policies = objects().filter(
      ({ kind, spec }) =>
        kind === 'NetworkPolicy' && JSON.stringify(spec.ingress ?? '').includes('cdk8s.io/metadata.addr'),
    );
    expect(policies.map(({ spec }) => spec.podSelector.matchLabels)).toEqual([members]);
  });

  test("is applied by a Job that logs in as the operator's superuser", () => {
    const {
      containers: [{ image, env }],
      volumes,
    } = granted({}).find('Job', 'users-setup').spec.template.spec;
    expect(image).toBe('docker.io/library/cassandra:5.0.9');
    expect(env).toContainEqual({ name: 'ADMIN', value: 'users-superuser' });
    expect(JSON.stringify(volumes)).toMatch(/^(?!.*users-admin).*"users-superuser"/);
  });
});

describe('with metrics', () => {
  test('members and Reaper are scraped', () => {
    const monitors = declare({ metrics: Metrics.ofSystem() })
      .objects()
      .filter(({ kind }) => kind === 'PodMonitor');
    expect(monitors.map(({ spec }) => spec.podMetricsEndpoints)).toEqual([
      [{ port: 'metrics' }],
      [{ port: 'admin', path: '/prometheusMetrics' }],
    ]);
  });

  test('the age of the backups is checked although a pod hangs on a lost node', () => {
    expect(
      declare({ metrics: Metrics.ofSystem(), backup: { store: STORE } }).find('CronJob').spec.concurrencyPolicy,
    ).toBe('Allow');
  });

  test('no alert reads the metrics of the JMX exporter, and each has a section in the documentation', () => {
    const { find } = declare({ metrics: Metrics.ofSystem(), backup: { store: STORE } });
    const { rules } = find('PrometheusRule').spec.groups[0];
    expect(rules).toHaveLength(8);
    expect(JSON.stringify(rules)).toMatch(
      new RegExp(`users-\\(ca\\|node\\|management\\|public\\).*cronjob=..${find('CronJob').metadata.name}`),
    );
    for (const { alert, expr, annotations } of rules) {
      expect(expr).not.toMatch(/\bcassandra_\w+\{/);
      const page = readFileSync(
        join(__dirname, '../../../../docs', /\/docs\/(.+\.md)#/.exec(annotations.runbook_url)![1]),
        'utf8',
      );
      expect(page).toContain(`## ${alert}\n`);
    }
  });
});

test.each([true, false])('the setup Job records data only if the storage is retained (%s)', (retain) => {
  const { users, find } = declare({
    storage: DataStorage.persistent(Size.gibibytes(10), { retain }),
    guarantees: { keepsAcknowledgedWrites: false },
  });
  users.addKeyspace('profiles');
  const [{ command, env }] = find('Job', 'users-setup').spec.template.spec.containers;
  const includesRecord = (value: unknown) => JSON.stringify(value).includes('"users-initialized"');
  expect([
    /refuse-empty\.py.*record-data\.py/.test(command.join(' ')),
    includesRecord(env),
    includesRecord(find('Role', 'users-setup').rules),
  ]).toEqual([retain, retain, retain]);
});

test('the Secret of the management API wakes cass-operator if it is issued after the datacenter was created', () => {
  const { find, spec } = declare();
  expect(find('Certificate', 'users-management').spec.secretTemplate).toEqual({
    annotations: { 'cassandra.datastax.com/datacenter': spec().cassandra.datacenters[0].metadata.name },
  });
});
