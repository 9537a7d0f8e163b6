/** Finds the lines of a lesson file that look like items, but are not written as `- key: value`. */

/** A bullet of any kind or none, a key of one or two words, and what follows it. */
const withColon = /^([-*+•–—]|\d+[.)])? *([A-Za-z]+(?: [A-Za-z]+)?) ?[:\uff1a]( *)(.*)$/s;
/** These keys seldom begin a sentence, so a bullet with one of them is suspect even without a colon. */
const withoutColon = /^[-*] +((?:then )?(?:reveal|hide|point)) \w+(?:[,:]|$| \d| of )/;

/** Returns the key of the item that a line of text resembles, or null. `keys` are those of all items. */
export function keyResembledBy(text: string, keys: readonly string[]): string | null {
  const [, bullet, words = '', gap, rest = ''] = withColon.exec(text) ?? [];
  const key = words.toLowerCase();
  // Prose begins with a capital letter, as in "Question: why?".
  if (keys.includes(key) && (bullet || key === words)) return key;
  const isGlued = bullet && gap === '' && key === words && /^[A-Za-z`]/.test(rest);
  return isGlued ? key : (withoutColon.exec(text)?.[1] ?? null);
}
