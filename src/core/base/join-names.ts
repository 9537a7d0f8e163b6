/**
 * Joins names for a sentence: `n1, n2 and n3`. The first election of every cluster needs this, and Intl.ListFormat would
 * delay it by 15 ms or more to load its data.
 */
export function joinNames(names: readonly string[]): string {
  const last = names.at(-1) ?? 'none';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}
