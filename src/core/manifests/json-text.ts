/** Enclose the digits of a number that only a bigint can hold, until the text is written. */
const [BEGIN, END] = ['\ue000', '\ue001'];
const LONG_NUMBER = new RegExp(`"${BEGIN}(-?\\d+)${END}"`, 'g');

/** Formats values that were read from manifests as JSON. JSON.stringify can't write their largest whole numbers, which are bigints. */
export function jsonText(value: unknown, indent?: number): string {
  let long = false;
  const text = JSON.stringify(
    value,
    (_, part) => {
      if (typeof part !== 'bigint') return part;
      long = true;
      return `${BEGIN}${part}${END}`;
    },
    indent,
  );
  return long ? text.replace(LONG_NUMBER, '$1') : text;
}

/** Reads JSON from a field of a manifest. Returns undefined if the field is missing or damaged. */
export function parsedJson(text: unknown): unknown {
  try {
    return JSON.parse(String(text));
  } catch {
    return undefined;
  }
}
