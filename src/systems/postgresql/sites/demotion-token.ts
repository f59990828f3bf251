/** The fields that CloudNativePG requires: PgControldataTokenContent in pkg/utils/parser.go. */
const FIELDS = [
  'latestCheckpointTimelineID',
  'redoWalFile',
  'databaseSystemIdentifier',
  'latestCheckpointREDOLocation',
  'timeOfLatestCheckpoint',
  'operatorVersion',
] as const;

type DemotionToken = Record<(typeof FIELDS)[number], string>;

/** Returns the content of a `status.demotionToken`, or undefined if the value is no such token. */
export function parseDemotionToken(token: unknown): DemotionToken | undefined {
  if (typeof token !== 'string') return undefined;
  const bytes = Buffer.from(token, 'base64');
  // Node.js skips the characters that the operator refuses.
  if (bytes.toString('base64') !== token) return undefined;
  try {
    const content = JSON.parse(bytes.toString());
    return FIELDS.every((field) => typeof content[field] === 'string' && content[field] !== '') ? content : undefined;
  } catch {
    return undefined;
  }
}
