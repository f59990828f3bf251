/** Prefixes of settings that carry addresses, identity or security. */
const OWNED = [
  'node.id', 'broker.id', 'process.roles', 'controller.quorum.', 'controller.listener.', 'listeners', 'advertised.', 'listener.', 'inter.broker.',
  'early.start.', 'log.dir', 'metadata.log.dir', 'ssl.', 'sasl.', 'security.', 'authorizer.', 'super.users', 'allow.everyone', 'principal.', 'broker.rack',
  'zookeeper.', 'config.providers',
];

/** Returns the prefix by which a setting is reserved for the library, if there is one. */
export function ownerOf(setting: string): string | undefined {
  return OWNED.find((prefix) => setting.startsWith(prefix));
}

export function isOwned(setting: string): boolean {
  return ownerOf(setting) !== undefined;
}
