/** Finds the word that a user has probably misspelt. */

import { distance } from 'fastest-levenshtein';

const editsMax = 3;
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

/** Returns the edit distance. One swap of neighbouring letters, a common typo, counts as a single edit. */
function editsBetween(typed: string, candidate: string): number {
  const swapped = [...typed.slice(1)].map(
    (letter, at) => typed.slice(0, at) + letter + typed[at] + typed.slice(at + 2),
  );
  return Math.min(
    distance(typed, candidate),
    ...swapped.map((word) => 1 + distance(word, candidate)),
  );
}
