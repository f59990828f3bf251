import { SystemDefinition } from '../definition';
import { quorum } from '../parts/quorum';

export const CONSUL: SystemDefinition = {
  engine: 'consul',
  title: 'Consul',
  sources: ['https://developer.hashicorp.com/consul/docs/concept'],
  images: /^consul(-enterprise)?$/,
  signs: { name: /consul/, ports: [8300], command: /\bconsul agent\b/ },
  roleOf: ({ names, settings }) => /\bservers?\b/.test(names) || settings.find(/bootstrap[-_]expect|\s-server\b/i) ? 'server' : undefined,
  design: (servers) => ({ parts: [quorum(servers)] }),
};
