/**
 * Private-use characters that mark the digits of a bigint in a string, so that its quotes can be removed from the JSON.
 */
const [BEGIN, END] = ['\ue000', '\ue001'];
const MARKED_BIGINT = new RegExp(`"${BEGIN}(-?\\d+)${END}"`, 'g');

/**
 * Formats values that were read from manifests as JSON. JSON.stringify can't write their largest whole numbers, which
 * are bigints.
 */
export function stringifyJson(value: unknown, indent?: number): string {
  let hasBigint = false;
  const text = JSON.stringify(
    value,
    (_, part) => {
      if (typeof part !== 'bigint') return part;
      hasBigint = true;
      return `${BEGIN}${part}${END}`;
    },
    indent,
  );
  return hasBigint ? text.replace(MARKED_BIGINT, '$1') : text;
}

/** Reads JSON from a field of a manifest. Returns undefined if the field is missing or damaged. */
export function tryParseJson(text: unknown): unknown {
  try {
    return JSON.parse(String(text));
  } catch {
    return undefined;
  }
}
