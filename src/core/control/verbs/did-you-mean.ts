/** Finds the word that a user has probably misspelt. */

const editsMax = 3;
const comparedLettersMax = 100;
/** A correction is suggested only if at most this fraction of the word's letters is wrong. */
const wrongShareMax = 0.5;

/** Returns ` (Did you mean kill?)` for `kil`, or an empty string when no candidate is near. */
export function didYouMean(word: string, candidates: readonly string[]): string {
  const typed = word.replace(/^-+/, '').toLowerCase();
  const near = candidates.flatMap((candidate) => {
    const letters = candidate.replace(/^-+/, '');
    if (Math.abs(letters.length - typed.length) > editsMax) return [];
    const edits = editsBetween(typed, letters);
    const limit = Math.min(editsMax, wrongShareMax * Math.max(typed.length, letters.length));
    return edits <= limit ? [{ candidate, edits }] : [];
  });
  const fewest = Math.min(...near.map(({ edits }) => edits));
  const best = near.filter(({ edits }) => edits === fewest).map(({ candidate }) => candidate);
  if (best.length === 0) return '';
  return ` (Did you mean ${best.length > 1 ? 'one of ' : ''}${best.sort().join(', ')}?)`;
}

/** Returns the candidate with the smallest edit distance from a word, however large that distance is. */
export function nearestWord(word: string, candidates: readonly string[]): string | undefined {
  const edits = candidates.map((other) => editsBetween(word.slice(0, comparedLettersMax), other));
  return candidates[edits.indexOf(Math.min(...edits))];
}

/** Returns the edit distance. Unlike in plain Levenshtein, swapping two neighbouring letters is one edit. */
function editsBetween(one: string, other: string): number {
  const rows: number[][] = [];
  const at = (i: number, j: number) => (i === 0 || j === 0 ? i + j : (rows[i - 1]?.[j - 1] ?? 0));
  for (let i = 1; i <= one.length; i += 1) {
    const row: number[] = [];
    rows.push(row);
    for (let j = 1; j <= other.length; j += 1) {
      const replaced = at(i - 1, j - 1) + (one[i - 1] === other[j - 1] ? 0 : 1);
      const isSwap = i > 1 && j > 1 && one[i - 1] === other[j - 2] && one[i - 2] === other[j - 1];
      const swapped = isSwap ? at(i - 2, j - 2) + 1 : replaced;
      row.push(Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, replaced, swapped));
    }
  }
  return at(one.length, other.length);
}
