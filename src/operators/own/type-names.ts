/*
 * The names of generated types.
 */

/** Returns the name, with a number if another type already has it, and adds the result to `names`. */
export function reserveTypeName(preferred: string, names: Set<string>): string {
  let name = preferred;
  for (let count = 2; names.has(name); count++) name = `${preferred}${count}`;
  names.add(name);
  return name;
}

export function itemTypeName(name: string): string {
  return name.endsWith('s') && !name.endsWith('ss') && !name.endsWith('Status') ? name.slice(0, -1) : `${name}Item`;
}

export function toPascalCase(name: string): string {
  return (
    name
      .split(/[^A-Za-z0-9]+/)
      .filter(Boolean)
      .map((word) => `${word[0].toUpperCase()}${word.slice(1)}`)
      .join('') || 'Field'
  );
}
