/** Finds the word that a user has probably misspelt. */

// Unlike in plain Levenshtein, swapping two neighbouring letters is one edit.
import distance from 'damerau-levenshtein';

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
    const edits = distance(typed, letters).steps;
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
  const edits = candidates.map((other) => distance(word.slice(0, comparedLettersMax), other).steps);
  return candidates[edits.indexOf(Math.min(...edits))];
}
