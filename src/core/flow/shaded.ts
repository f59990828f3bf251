/** Returns the settings of a Java client for a connector that has the client's classes below another package. */
export function withShadedClassNames(settings: Record<string, string>, shadedPackage: string): Record<string, string> {
  const namesClass = (key: string) =>
    /\.(class|jaas\.config)$/.test(key) && settings[key].startsWith('org.apache.kafka.');
  return Object.fromEntries(
    Object.entries(settings).map(([key, value]) => [key, namesClass(key) ? `${shadedPackage}.${value}` : value]),
  );
}
