/**
 * Escapes a text that Kubernetes would change. In `env`, `command` and the commands of probes, Kubernetes replaces
 * `$(NAME)` by a variable and `$$` by a single dollar sign, so `bash -c 'echo $$'` would print a dollar sign. Commands
 * of lifecycle hooks are not expanded.
 * Source: Kubernetes, third_party/forked/golang/expansion/expand.go; pkg/kubelet/prober/prober.go.
 */
export function escapeDollars(text: string): string {
  return text.replace(/\$(?=[$(])/g, '$$$$');
}

/** Returns the text after Kubernetes has expanded it, without replacing references. */
export function unescapeDollars(text: string): string {
  return text.replace(/\$\$/g, '$$');
}
