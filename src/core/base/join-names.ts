/** Created on first use, because Intl takes about 10 ms to load its data. British English has no comma before "and". */
let lists: Intl.ListFormat | undefined;

/** Joins names for a sentence: `n1, n2 and n3`. */
export function joinNames(names: readonly string[]): string {
  lists ??= new Intl.ListFormat('en-GB');
  return lists.format(names) || 'none';
}
