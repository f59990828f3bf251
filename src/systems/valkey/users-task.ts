import { script } from './files';
import { ADMIN, passwordSecret, USERS_FILE, VALKEY_USER } from './identity';
import { Duty, TaskPlan, TaskWhen } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { Owner } from '../../workloads/cluster/clients/credentials';

/** A user with its ACL rules. */
export interface UserRules {
  readonly userName: string;
  readonly rules: string[];
}

/**
 * The task that creates the Secrets with the passwords. Its files are in the ConfigMap that the servers mount, but not in the hash that restarts
 * them. So the servers read changed users while they run.
 */
export function usersTask({ name, namespaceName }: Owner, image: string, users: UserRules[]): TaskPlan {
  const sorted = [...users].sort((a, b) => a.userName < b.userName ? -1 : 1);
  return {
    name: 'users',
    when: TaskWhen.ONCE,
    duty: Duty.PASSWORDS,
    image,
    command: ['bash', '/etc/task/files/passwords.sh'],
    user: VALKEY_USER,
    memoryBytes: 64 * MIB,
    cpuMillis: 50,
    temporaryBytes: 16 * MIB,
    environment: { CLUSTER: name, NAMESPACE: namespaceName, USERS: sorted.map(({ userName }) => userName).join(' ') },
    files: [
      script('passwords.sh'),
      { name: USERS_FILE, content: sorted.map(({ userName, rules }) => `${[userName, ...rules].join(' ')}\n`).join('') },
    ],
    permissions: [
      { apiGroup: '', resource: 'secrets', verbs: ['create'] },
      { apiGroup: '', resource: 'secrets', verbs: ['get'], resourceNames: [passwordSecret(name, ADMIN)] },
    ],
    closed: true,
  };
}
