/** Whether the name is valid for a namespace: a DNS label (RFC 1123). */
export function isNamespaceName(name: string): boolean {
  return /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(name);
}
