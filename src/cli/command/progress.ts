/** Short runs show nothing. */
const FIRST_MILLISECONDS = 1000;
const NEXT_MILLISECONDS = 200;
const CLEAR_LINE = '\r\x1b[K';

/** A stream such as the standard error. */
interface Terminal {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

let shown: { readonly terminal: Terminal; due: number; isDrawn: boolean } | undefined;

/** Runs a command. If the stream is a terminal, its last line shows the progress until the command ends. */
export async function withProgress<Result>(terminal: Terminal, command: () => Promise<Result>): Promise<Result> {
  shown = terminal.isTTY ? { terminal, due: Date.now() + FIRST_MILLISECONDS, isDrawn: false } : undefined;
  try {
    return await command();
  } finally {
    if (shown?.isDrawn) terminal.write(CLEAR_LINE);
    shown = undefined;
  }
}

/** Reports the current step: `rendering 3 of 20`. `index` begins at 0. */
export function progress(step: string, index: number, total: number): void {
  if (!shown || Date.now() < shown.due) return;
  const line = `${step} ${index + 1} of ${total}`;
  shown.terminal.write(CLEAR_LINE + line.slice(0, (shown.terminal.columns || 80) - 1));
  shown.due = Date.now() + NEXT_MILLISECONDS;
  shown.isDrawn = true;
}
