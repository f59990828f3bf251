/** Short runs show nothing. */
const INITIAL_DELAY_MS = 1000;
const REDRAW_INTERVAL_MS = 200;
const CLEAR_LINE = '\r\x1b[K';

/** A stream such as the standard error. */
interface Terminal {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

let display: { readonly terminal: Terminal; due: number; isDrawn: boolean } | undefined;

/** Runs a command. If the stream is a terminal, its last line shows the progress until the command ends. */
export async function withProgress<Result>(terminal: Terminal, command: () => Promise<Result>): Promise<Result> {
  display = terminal.isTTY ? { terminal, due: Date.now() + INITIAL_DELAY_MS, isDrawn: false } : undefined;
  try {
    return await command();
  } finally {
    if (display?.isDrawn) terminal.write(CLEAR_LINE);
    display = undefined;
  }
}

/** Reports the current step: `rendering 3 of 20`. `index` begins at 0. */
export function reportProgress(step: string, index: number, total: number): void {
  if (!display || Date.now() < display.due) return;
  const line = `${step} ${index + 1} of ${total}`;
  display.terminal.write(CLEAR_LINE + line.slice(0, (display.terminal.columns || 80) - 1));
  display.due = Date.now() + REDRAW_INTERVAL_MS;
  display.isDrawn = true;
}
