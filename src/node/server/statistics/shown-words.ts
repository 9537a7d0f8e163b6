/** Redacts and truncates commands for SLOWLOG and MONITOR. Passwords are always hidden, and values optionally. */

import type { ByteString } from '../../../core/base/index.ts';
import { publicWordCount } from '../../../core/control/index.ts';
import { findCommand, firstKeyOf } from '../../../core/kv/index.ts';

/** What stands for the hidden arguments, as in Redis. */
const redacted = '(redacted)';

/** How many words of a command are kept, and how many bytes of each, as in Redis. */
const wordsMax = 32;
const wordBytesMax = 128;

/** Redacts and truncates a command. With `hidesValues`, only its name and first key remain. */
export function shownWords(
  words: readonly ByteString[],
  hidesValues: boolean,
): readonly ByteString[] {
  return shortened(withoutSecrets(words, hidesValues));
}

function withoutSecrets(words: readonly ByteString[], hidesValues: boolean): readonly ByteString[] {
  const count = publicWordCount(words);
  if (!hidesValues) return count < words.length ? [...words.slice(0, count), redacted] : words;
  const [name = '', ...args] = words;
  if (args.length === 0) return words;
  const key = count < words.length ? null : firstKeyOf(findCommand(name.toLowerCase()), args);
  return key === null ? [name, redacted] : [name, key, redacted];
}

function shortened(words: readonly ByteString[]): ByteString[] {
  const kept = words.length > wordsMax ? words.slice(0, wordsMax - 1) : words;
  const shown = kept.map((word) => {
    const moreBytes = word.length - wordBytesMax;
    if (moreBytes <= 0) return word;
    // `join` copies. A slice alone would keep all of a large value in memory.
    return [word.slice(0, wordBytesMax), `... (${moreBytes} more bytes)`].join('');
  });
  const hidden = words.length - kept.length;
  return hidden > 0 ? [...shown, `... (${hidden} more arguments)`] : shown;
}
