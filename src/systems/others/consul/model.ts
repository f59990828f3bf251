import { quorumCondition } from '../../../support/model/conditions/quorum';
import { bitnamiFamily, officialFamily } from '../../../support/model/data-definition';
import { SystemDefinition } from '../../../support/model/definition';

export const CONSUL: SystemDefinition = {
  engine: 'consul',
  title: 'Consul',
  sources: ['https://developer.hashicorp.com/consul/docs/concept'],
  images: /^consul(-enterprise)?$/,
  signs: { name: /consul/, ports: [8300], command: /\bconsul agent\b/ },
  data: {
    folders: [{ variables: ['CONSUL_DATA_DIR'], pattern: /\bdata[-_]dir"? ?[=: ] ?"?([^\s"',]+)/ }],
    families: [
      officialFamily(['hashicorp/consul', 'hashicorp/consul-enterprise', 'library/consul'], '/consul/data'),
      bitnamiFamily(['consul'], '/bitnami/consul'),
    ],
  },
  roleOf: ({ names, settings }) =>
    /\bservers?\b/.test(names) || settings.findMatch(/bootstrap[-_]expect|\s-server\b/i) ? 'server' : undefined,
  design: (servers) => ({ conditions: [quorumCondition(servers)] }),
};
