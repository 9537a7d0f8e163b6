/**
 * Splits text into the characters that a reader sees, and measures them in terminal columns. string-width would add
 * 35 ms to the start, and takes up to 100 times as long for the lines of the UI. Firefox 121 has no `Intl.Segmenter`.
 */

/** A flag, or a code point with what attaches to it: marks, skin tones, tags, Hangul vowels and joined emoji. */
const graphemePattern =
  /\p{RI}{2}|.(?:[\p{M}\u1160-\u11ff\u{e0020}-\u{e007f}]|\p{Emoji_Modifier}|\u200c|\u200d\p{Extended_Pictographic}?)*/gsu;

/** Matches what may not be one column wide. Latin, Greek, Cyrillic and the UI's own symbols are, and take the fast way. */
const unusualPattern =
  /[^ -\u00ac\u00ae-\u02ff\u0370-\u0482\u2010-\u2027\u2190-\u22ff\u2500-\u25fc★☆✂✓✗✚]/;

const emojiPattern =
  /^(?:\p{RI}{2}|(?!\p{RI})\p{Emoji_Presentation}|\p{Emoji}(?:\ufe0f|\u200d.|\p{Emoji_Modifier}))/u;
const invisiblePattern = /[\p{Mn}\p{Me}\p{Cf}\p{Default_Ignorable_Code_Point}\u1160-\u11ff]/u;
/** East Asian wide and fullwidth characters. */
const widePattern =
  /[\u1100-\u115f\u2329\u232a\u2630-\u2637\u268a-\u268f\u2e80-\u303e\u3041-\u3247\u3250-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe10-\ufe19\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{16fe0}-\u{1b2ff}\u{1d300}-\u{1d376}\u{1f200}-\u{1f265}\u{20000}-\u{3fffd}]/u;

/** Yields the characters of a text as a reader sees them. A text may be cut between any two of them. */
export function* graphemesOf(text: string): Generator<string, undefined> {
  for (const [grapheme] of text.matchAll(graphemePattern)) yield grapheme;
}

/** Returns a text's width in terminal columns. */
export function widthOf(text: string): number {
  return widthUpTo(text, Number.POSITIVE_INFINITY);
}

/** Measures no more than it must, because a reply may have millions of characters. */
export function fitsInto(text: string, columns: number): boolean {
  return widthUpTo(text, columns) <= columns;
}

function widthUpTo(text: string, columnsMax: number): number {
  if (!unusualPattern.test(text)) return text.length;
  let width = 0;
  for (const grapheme of graphemesOf(text)) {
    width += graphemeWidth(grapheme);
    if (width > columnsMax) break;
  }
  return width;
}

function graphemeWidth(grapheme: string): number {
  if (emojiPattern.test(grapheme)) return 2;
  const visible = [...grapheme].filter((char) => !invisiblePattern.test(char));
  return visible.length + visible.filter((char) => widePattern.test(char)).length;
}
