/** The interface of the parsers for values, such as durations or node names, in command lines and lessons. */

/** A parser for one kind of command-line value, such as a duration or a node name. */
export interface ValueKind<T> {
  /** Parses one command-line word. Returns null if it is invalid. */
  readonly read: (word: string) => T | null;
  /** Describes the valid values in an error message, by completing the sentence "It must be ...". */
  readonly mustBe: string;
  /** Returns a specific error message, with cause and fix, for a word that `read` rejects as ambiguous. */
  readonly explain?: (word: string) => string | null;
  /** Keywords that are accepted as the value, such as `leader` or `all`. Shown in usage text and completion. */
  readonly choices?: readonly string[];
  /** Whether the value is one node name or a comma-separated list. With `maybe`, it need not be a node name. */
  readonly nodes?: 'one' | 'list' | 'maybe';
}

export function refusalOf({ explain, mustBe }: ValueKind<unknown>, word: string): string {
  return explain?.(word) ?? `It must be ${mustBe}.`;
}
