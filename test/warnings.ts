/** Returns the warnings that a function prints, without their prefix. */
export function warningsOf(run: () => unknown): string[] {
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  try {
    run();
    return write.mock.calls.map(([line]) =>
      String(line)
        .replace(/^warning: /, '')
        .trimEnd(),
    );
  } finally {
    write.mockRestore();
  }
}
