// The claims of the experiments with certificates.
import { Claim, claim } from '../harness/claim';
import { Rule } from 'cdk8s-data';

const LOCKED_OUT = 'a new CA locks out the old keys';
const RULES = [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED];

const REPLACEMENTS = {
  'kafka': "Kafka's CA is replaced; the old key of its Job can't list the ACLs",
  'postgresql': "PostgreSQL's CA is replaced; the old key of its superuser can't log in, and its open session ends",
  'cloudnative-pg': "the CA of CloudNativePG's server certificate is replaced; psql rejects a server with the old key",
  'valkey': "Valkey's CA is replaced; valkey-cli rejects a server with the old key",
  'cassandra': "Cassandra's CA is replaced; no member accepts the old key at the port between members",
};

export const CERTIFICATE_CLAIMS: readonly Claim[] = [
  ...Object.entries(REPLACEMENTS).map(([name, done]) => claim(`new-ca-${name}`)(name, LOCKED_OUT, RULES, done)),
  claim('new-ca-cloudnative-pg')(
    'cloudnative-pg-operator',
    LOCKED_OUT,
    RULES,
    "the operator's CA is replaced; the old key of the standbys can't log in, and its session ends",
  ),
  claim('certificate-alerts')(
    'moments',
    'alerts fire when they should',
    [Rule.SECURITY_ENCRYPTED],
    'the alert is evaluated for each certificate of four clusters, with simulated series of cert-manager',
  ),
];
