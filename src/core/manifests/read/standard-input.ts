import { readSync } from 'fs';

const CHUNK_BYTES = 65_536;
const PAUSE_MILLISECONDS = 10;

/** Returns all bytes of standard input, or undefined if there are more than `maxBytes`. */
export function readStandardInput(maxBytes: number): Buffer | undefined {
  const chunks: Buffer[] = [];
  for (let size = 0; size <= maxBytes;) {
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    const read = readChunk(chunk);
    if (read === 0) return Buffer.concat(chunks);
    chunks.push(chunk.subarray(0, read));
    size += read;
  }
  return undefined;
}

/**
 * Reads standard input into a buffer, and returns the number of bytes, or 0 at the end. It repeats the read if the
 * parent process, such as npx, made the pipe non-blocking. Windows reports the end as an error.
 */
function readChunk(chunk: Buffer): number {
  for (;;) {
    try {
      return readSync(0, chunk);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MILLISECONDS);
    }
  }
}
