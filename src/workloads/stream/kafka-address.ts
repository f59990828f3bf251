/**
 * Whether two values of `bootstrap.servers` lead to the same Kafka cluster: they share a host. Ports are ignored,
 * because a cluster has one for each kind of login.
 */
export function isSameKafkaAddress(one: string, other: string): boolean {
  const hosts = hostsOf(other);
  return hostsOf(one).some((host) => hosts.includes(host));
}

/** Returns the hosts. A Service has the same one with and without the domain of its Kubernetes cluster. */
export function hostsOf(address: string): string[] {
  return address.split(',').map((server) =>
    server
      .trim()
      .toLowerCase()
      .replace(/:\d+$/, '')
      .replace(/^([^.]+\.[^.]+\.svc)\..*$/, '$1'),
  );
}
