/**
 * Returns the command for a script that earlier releases lack. Reverting an upgrade removes it from the mounted
 * ConfigMap of all running pods at once, before they are replaced. The command then runs `fallback`, or succeeds.
 */
export function optionalScriptCommand(path: string, fallback?: string): string[] {
  const otherwise = fallback === undefined ? '' : ` else exec bash ${fallback};`;
  return ['bash', '-c', `if [ -e ${path} ]; then exec bash ${path};${otherwise} fi`];
}
