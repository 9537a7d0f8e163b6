/** Joins names for a sentence: `n1, n2 and n3`. */
export function joinNames(names: readonly string[]): string {
  const last = names.at(-1) ?? 'none';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}
