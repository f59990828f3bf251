import { Size } from 'cdk8s';
import { sessions } from './sessions';
import { DataStorage } from '../../../src';

/**
 * Checks the names in docs/reference/identity.md. With another value, an update would lose the volumes, the passwords
 * or the clients of a running cluster.
 */
describe('these parts of a Valkey cluster never change', () => {
  const { find, template, cache, file } = sessions({ storage: DataStorage.persistent(Size.gibibytes(4)) });

  test('the StatefulSet, its selector and its claims', () => {
    expect(find('StatefulSet', 'sessions-server')).toMatchObject({
      spec: {
        serviceName: 'sessions-server',
        selector: {
          matchLabels: {
            'app.kubernetes.io/name': 'valkey',
            'app.kubernetes.io/instance': 'sessions',
            'app.kubernetes.io/component': 'server',
          },
        },
        volumeClaimTemplates: [{ metadata: { name: 'data' } }],
      },
    });
    expect(JSON.stringify(template)).toContain('{"mountPath":"/data","name":"data"}');
  });

  test('the addresses', () => {
    expect(find('Service', 'sessions')).toMatchObject({
      spec: { ports: [{ name: 'client', port: 6379, targetPort: 'client' }] },
    });
    expect(find('Service', 'sessions-server')).toMatchObject({
      spec: { ports: [{ port: 6380 }, { port: 6379 }, { port: 26379 }] },
    });
    expect([cache.sentinels[2], cache.sentinelService]).toEqual([
      'sessions-server-2.sessions-server.shop.svc:26379',
      'primary',
    ]);
    expect(file('sentinel.sh')).toContain('monitor primary ');
  });

  test('the Secrets', () => {
    expect(JSON.stringify(template).match(/sessions-[a-z]+-(tls|password)/g)).toEqual([
      ...Array(3).fill('sessions-admin-password'),
      'sessions-server-tls',
    ]);
    expect(cache.addUser('report').secretName).toBe('sessions-report-password');
  });
});
