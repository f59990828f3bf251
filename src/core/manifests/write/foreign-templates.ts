/** Strings that contain `{{` and are templates of a program in the Kubernetes cluster, such as Prometheus. */
let templates = new Set<string>();

/**
 * Marks a string as a template of a program in the Kubernetes cluster. Its `{{` is written as `\x7b{`, which every YAML
 * parser converts back. Otherwise `helm` would evaluate it when the app is synthesized as a chart.
 */
export function markForeignTemplate(text: string): string {
  if (text.includes('{{')) templates.add(text);
  return text;
}

/** Marks all strings of a document that another project wrote, such as the descriptions in its CRDs. */
export function markAllForeignTemplates(value: unknown): void {
  if (typeof value === 'string') markForeignTemplate(value);
  else if (value !== null && typeof value === 'object') Object.values(value).forEach(markAllForeignTemplates);
}

export function isForeignTemplate(text: string): boolean {
  return templates.has(text);
}

/** Runs a function, during which no string is marked. */
export function runWithoutForeignTemplates<T>(run: () => T): T {
  const marked = templates;
  templates = new Set();
  try {
    return run();
  } finally {
    templates = marked;
  }
}
