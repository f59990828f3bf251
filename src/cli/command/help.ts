/** Whether an argument asks for help. */
export function isHelp(arg: string | undefined): boolean {
  return arg === '--help' || arg === '-h';
}
