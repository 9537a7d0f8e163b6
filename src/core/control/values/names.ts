/** Matches the names of nodes in any letter case, because phones and slides capitalise them. */

/**
 * Returns the one of `names` that `word` means: the same name, or else the only one that differs in
 * letter case alone. Returns `word` itself when there is none, so that the error shows what was typed.
 * @example matchName('N1', ['n1', 'n2']); // 'n1'
 */
export function matchName(word: string, names: readonly string[]): string {
  // A JavaScript caller of the library may pass anything.
  if (typeof word !== 'string' || names.includes(word)) return word;
  const lowered = word.toLowerCase();
  const [match = word, another] = names.filter((name) => name.toLowerCase() === lowered);
  return another === undefined ? match : word;
}
