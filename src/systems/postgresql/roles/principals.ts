import { DeclaredUser, RoleSources } from './declared-roles';
import { Credentials, PrincipalPlan } from '../../../core/plan';
import { CREATORS, DECLARED_USERS, grantsRole, SETUP_ROLE, TRIGGER_ROLE } from '../identity';

/* The declared roles as principals of the plan, from which the renderer writes the operator's managed roles. */

export function groupPrincipal(name: string, memberOf?: string[]): PrincipalPlan {
  return { name, credentials: Credentials.NONE, rights: [], ...(memberOf && { memberOf }) };
}

/** Returns the groups from which a user has its access. */
export function accessGroups({ groups, memberOf }: DeclaredUser): string[] {
  return [...groups, ...memberOf];
}

/** Returns the direct groups of a user. With `hasGrantsRole`, a separate group stands for those of its access. */
export function userMemberships(user: DeclaredUser, hasGrantsRole: boolean): string[] {
  const granted = hasGrantsRole ? [grantsRole(user.role)] : accessGroups(user);
  return [DECLARED_USERS, ...(user.createsDatabases ? [CREATORS] : []), ...granted, ...(user.heir ? [user.heir] : [])];
}

/**
 * Returns the role of the setup Job. Only a member of a role may set the privileges for the objects of that role. The
 * Job also ends the sessions of removed users, of which it is no member.
 */
export function setupPrincipal({ databases, users, captures }: RoleSources): PrincipalPlan {
  return {
    name: SETUP_ROLE,
    credentials: Credentials.PASSWORD,
    rights: [],
    memberOf: [
      ...databases.flatMap((database) => [database, ...database._schemas].map(({ ownerRole }) => ownerRole)),
      ...users.map(({ roleName }) => roleName),
      'pg_signal_backend',
    ],
    ...(captures && { replicates: true }),
  };
}

/** The superuser that installs the event trigger of captures. */
export const TRIGGER_PRINCIPAL: PrincipalPlan = {
  name: TRIGGER_ROLE,
  credentials: Credentials.CERTIFICATE,
  rights: [],
};
