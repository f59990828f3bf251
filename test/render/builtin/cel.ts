/**
 * Evaluates the CEL expressions of this library's policies as the API server does. It supports only the parts of the
 * language that they use. The evaluator of the API server gave the same results for the cases in these tests. As there,
 * an absent key is an error, unless `has` checks for it.
 */
export function evaluate(expression: string, names: Record<string, unknown>): any {
  const script = expression.replace(
    /'(?:[^'\\]|\\.)*'|has\(([\w.]+)\.(\w+)\)|([\w.]+|'[^']*'|\([^()]*\)) in ([\w.]+)|\.(all|exists)\((\w), |\.(filter|map)\((\w), |\.matches\('([^']*)'\)|\bsize\(/g,
    (text, object, key, item, list, quantifier, any, each, one, pattern) => {
      if (key) return `contains(${object}, '${key}')`;
      if (list) return `contains(${list}, ${item})`;
      if (quantifier) return `.${quantifier === 'all' ? 'every' : 'some'}((${any}) => `;
      if (each) return `.${each}((${one}) => `;
      if (pattern) return `.search(/${pattern}/) >= 0`;
      return text === 'size(' ? 'count(' : text;
    },
  );
  const tools: Record<string, unknown> = {
    contains: (among: any, item: any) => (Array.isArray(among) ? among.includes(item) : Object.hasOwn(among, item)),
    count: (list: unknown[]) => list.length,
    int: (text: string) => parseInt(text, 10),
    string: String,
  };
  const known = {
    ...tools,
    ...Object.fromEntries(Object.entries(names).map(([name, value]) => [name, strict(value)])),
  };

  return new Function(...Object.keys(known), `return ${script};`)(...Object.values(known));
}

function strict(value: any): any {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return new Proxy(value, {
    get: (map, key) => {
      if (!Object.hasOwn(map, key)) throw new Error(`no such key: ${String(key)}`);
      return strict(map[key]);
    },
  });
}
