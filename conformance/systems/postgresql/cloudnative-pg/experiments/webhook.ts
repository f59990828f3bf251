// Compares synthesis with the operator's webhook, by dry runs.
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { Figures } from '../../../../harness/record';
import { declare, Declaration } from '../declaration';
import { CloudNativePgWorld } from '../world';

type Settings = Pick<Declaration, 'config' | 'poolerConfig'>;

/** The webhook refuses each of these as it is written here. Synthesis refuses it too, or writes another form. */
const REFUSED_AS_WRITTEN: Settings[] = [
  ...[
    ['shared_buffers', '16384'],
    ['max_wal_size', '300.5'],
    ['max_wal_size', '64MB'],
    ['min_wal_size', '512MB'],
    ['min_wal_size', '2GB'],
    ['wal_level', 'LOGICAL'],
    ['wal_level', 'hot_standby'],
    ['wal_level', 'minimal'],
    ['wal_log_hints', 'off'],
    ['app.tenant.id', '1'],
    ['app.2fa', 'on'],
    ['ssl_prefer_server_ciphers', 'off'],
    ['temp_tablespaces', 'fast'],
    ['pg_failover_slots.primary_dsn', 'host=other'],
    ['pg_failover_slots.drop_extra_slots', 'on'],
  ].map(([name, value]) => ({ config: { [name]: value } })),
  ...['stats_users', 'transaction_timeout', 'max_user_client_connections', 'query_wait_timout'].map((name) => ({
    poolerConfig: { [name]: '1' },
  })),
];

const ACCEPTED: Settings = {
  config: { 'min_wal_size': '128MB', 'wal_log_hints': 'on', 'app.tenant_id': '1' },
  poolerConfig: { query_wait_timeout: '30', max_prepared_statements: '200', server_tls_sslmode: 'verify-full' },
};

export async function webhookAgrees({ api, declaration }: CloudNativePgWorld): Promise<Figures> {
  const resources = (settings: Settings) =>
    declare({ ...declaration, pooled: true, ...settings }).filter(({ kind }) => /^(Cluster|Pooler)$/.test(kind));
  const refusals = async (objects: KubeObject[]) => {
    const answers = await Promise.all(objects.map((object) => api.tryApply(object)));
    return answers.filter(({ status }) => status >= 300).map(({ body }) => body.message);
  };
  const expectAccepted = async (objects: KubeObject[]) => {
    const messages = await refusals(objects);
    expected(messages.length === 0, `the webhook refuses what synthesis has written: ${messages}`);
  };
  await expectAccepted(resources(ACCEPTED));

  let rejected = 0;
  for (const settings of REFUSED_AS_WRITTEN) {
    const unchecked = resources({});
    for (const { kind, spec } of unchecked) {
      if (kind === 'Cluster') Object.assign(spec.postgresql.parameters, settings.config);
      else Object.assign(spec.pgbouncer.parameters, settings.poolerConfig);
    }
    expected((await refusals(unchecked)).length === 1, `the webhook accepts ${JSON.stringify(settings)}`);
    let written: KubeObject[];
    try {
      written = resources(settings);
    } catch (error) {
      expect(String(error)).toMatch(/config\['/);
      rejected++;
      continue;
    }
    await expectAccepted(written);
  }
  return { passes: REFUSED_AS_WRITTEN.length, rejected };
}
