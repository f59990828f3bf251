// The claims of the suites that measure performance.
import { PERFORMANCE_SUITES } from './suites';
import { Claim, claim, SERVES } from '../harness/claim';

const MEASURED = 'none';
const valkey = claim('performance-valkey'),
  operated = claim('performance-cloudnative-pg', 'PostgreSQL on CloudNativePG');

export const PERFORMANCE_CLAIMS: readonly Claim[] = [
  ...PERFORMANCE_SUITES.flatMap(({ name }) => [
    claim(name)(
      'install',
      MEASURED,
      [],
      'the system and its clients are applied at once, to nodes that have the images',
    ),
    claim(name)('idle', MEASURED, [], 'the members run without a client'),
  ]),
  operated('handover', SERVES, [], 'a standby is promoted on request', 'planned handover, without backups'),
  valkey('handover', SERVES, [], "the primary's pod is deleted"),
  valkey(
    'direct',
    MEASURED,
    [],
    'valkey-benchmark connects to the primary: 50 clients for the throughput, and one for the latency of reads',
  ),
  valkey('proxy', MEASURED, [], 'the same through the Service and the proxies'),
];
