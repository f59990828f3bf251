import { hostName, PRIMARY, SETUP_ROLE } from './identity';
import { Certificates } from '../../core/certificates/certificates';
import { warn } from '../../core/guarantees/message';
import { TaskPlan, WorkloadPlan } from '../../core/plan';

/** How a Job logs in. */
export type Login = Required<Pick<TaskPlan, 'environment' | 'secrets' | 'secretVariables'>>;

/** The scripts read the certificate there. */
const TLS = '/etc/postgresql/tls';

/** Without an operator, Jobs log in as the superuser with the server's certificate. A separate one would protect nothing, because a superuser can read the server's key. */
export function adminLogin(plan: WorkloadPlan): Login {
  return {
    environment: { PGHOST: hostName(plan, PRIMARY), PGUSER: 'postgres' },
    secrets: [{ name: 'tls', secretName: plan.certificates[0].secretName, path: TLS }],
    secretVariables: [],
  };
}

/** Warns if other namespaces can get a certificate with which the server accepts a superuser. */
export function warnOfSharedIssuer(path: string, certificates?: Certificates): void {
  if (certificates?._issuer?.kind !== 'ClusterIssuer') return;
  warn({
    path,
    what: 'certificates',
    problem: `a client that gets a certificate with the server's subject from the ClusterIssuer ${certificates._issuer.name} can log in as the superuser`,
    change: 'remove certificates to get a separate authority, or let an approval policy of cert-manager limit the subjects',
  });
}

/** CloudNativePG creates one role with a database of the same name, and keeps its password in the Secret `<cluster>-app`. The setup Job uses that role. */
export function setupLogin(plan: WorkloadPlan): Login {
  return {
    environment: { PGHOST: hostName(plan, PRIMARY), PGUSER: SETUP_ROLE },
    secrets: [{ name: 'tls', secretName: plan.certificates[0].secretName, path: TLS, key: 'ca.crt' }],
    secretVariables: [{ name: 'PGPASSWORD', secretName: `${plan.name}-app`, key: 'password' }],
  };
}
