import { bitnami, official } from '../data-definition';
import { SystemDefinition } from '../definition';
import { quorum } from '../parts/quorum';

export const CONSUL: SystemDefinition = {
  engine: 'consul',
  title: 'Consul',
  sources: ['https://developer.hashicorp.com/consul/docs/concept'],
  images: /^consul(-enterprise)?$/,
  signs: { name: /consul/, ports: [8300], command: /\bconsul agent\b/ },
  data: {
    folders: [{ variables: ['CONSUL_DATA_DIR'], written: /\bdata[-_]dir"? ?[=: ] ?"?([^\s"',]+)/ }],
    families: [
      official(['hashicorp/consul', 'hashicorp/consul-enterprise', 'library/consul'], '/consul/data'),
      bitnami(['consul'], '/bitnami/consul'),
    ],
  },
  roleOf: ({ names, settings }) =>
    /\bservers?\b/.test(names) || settings.find(/bootstrap[-_]expect|\s-server\b/i) ? 'server' : undefined,
  design: (servers) => ({ parts: [quorum(servers)] }),
};
