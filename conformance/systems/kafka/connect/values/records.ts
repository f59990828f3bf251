// Reads the records of a capture's topic.
import { EVENTS, READER } from '../declaration';
import { ConnectWorld } from '../world';

export interface CapturedRecord {
  readonly op: string;
  readonly id: number;
  /** The other columns of the new row. */
  readonly values: Record<string, unknown>;
}

/** Parses Debezium's envelope. Integers of 16 digits or more become bigints, because a number would round them. */
export function parseRecord(line: string): CapturedRecord {
  const marked = line.replace(/(?<=\w":)-?\d{16,}(?=[,}])/g, '{"digits":"$&"}');
  const { op, before, after } = JSON.parse(marked, (_, value) => (value?.digits ? BigInt(value.digits) : value));
  const { id, ...values } = after ?? { id: before.id };
  return { op, id, values };
}

/** Returns the records of a table from the beginning, without tombstones. The group has the name of the capture. */
export async function readRecords(world: ConnectWorld, capture: string, table: string): Promise<CapturedRecord[]> {
  const [reader] = await world.pods(READER);
  const options = ['--timeout-ms', '10000', '--command-property', 'enable.auto.commit=false'];
  const consumer = world.consumer(EVENTS, `${capture}.public.${table}`, capture, ...options);
  const lines: string[] = [];
  const errors = await world.api.execLines(world.namespace, reader.metadata.name, READER, consumer, (line) => {
    lines.push(line);
    return false;
  });
  const records = lines.filter((line) => line.startsWith('{')).map(parseRecord);
  if (records.length === 0) {
    throw new Error(`${capture} has no record of ${table}: ${errors}`);
  }
  return records;
}
