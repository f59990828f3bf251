/** Whether an argument asks for help. */
export function isHelp(word: string | undefined): boolean {
  return word === '--help' || word === '-h';
}
