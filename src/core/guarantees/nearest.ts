/** Returns the known word with the smallest edit distance, for suggestions in error messages. */
export function nearestWord(word: string, known: readonly string[]): { word: string; distance: number } {
  return known
    .map((candidate) => ({ word: candidate, distance: editDistance(word, candidate) }))
    .reduce((best, each) => (each.distance < best.distance ? each : best));
}

/** The edit distance between two words: the number of letters to add, remove, change, or swap with the next one. */
function editDistance(a: string, b: string): number {
  let before: number[] = [];
  let row = [...Array(b.length + 1).keys()];
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      next[j] = Math.min(row[j] + 1, next[j - 1] + 1, row[j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1));
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) {
        next[j] = Math.min(next[j], before[j - 2] + 1);
      }
    }
    [before, row] = [row, next];
  }
  return row[b.length];
}
