/** The interface of the value parsers that command-line flags, verbs and lessons share. */

/** Reads the value of an argument or option from one word. */
export interface ValueKind<T> {
  /** Returns null when the word is not such a value. */
  readonly read: (word: string) => T | null;
  /** Completes the sentence "It must be ...". */
  readonly mustBe: string;
  /** For a word that `read` refuses as ambiguous: returns sentences with the cause and the fix. */
  readonly explain?: (word: string) => string | null;
  /** Keywords that are accepted as the value, such as `leader` or `all`. Shown in usage text and completion. */
  readonly choices?: readonly string[];
  /** Whether the word is the name of a node, a list of names with commas, or may be a name. */
  readonly nodes?: 'one' | 'list' | 'maybe';
}

/** Returns the sentences that say why `kind` refuses a word, and what to write instead. */
export function refusalOf({ explain, mustBe }: ValueKind<unknown>, word: string): string {
  return explain?.(word) ?? `It must be ${mustBe}.`;
}
