/** The replies to words that are no command. */

import { type ByteString, errorReply, type Reply } from '../../base/index.js';

const printedCharsMax = 128;

export function wrongArity(name: string): Reply {
  return errorReply(`ERR wrong number of arguments for '${name}' command`);
}

/** Returns Redis's own text, since clients look for it. */
export function unknownCommand(name: ByteString, args: readonly ByteString[]): Reply {
  let shown = '';
  for (const arg of args) {
    if (shown.length >= printedCharsMax) break;
    shown += `'${beginning(arg, printedCharsMax - shown.length)}' `;
  }
  const printedName = beginning(name, printedCharsMax);
  return errorReply(`ERR unknown command '${printedName}', with args beginning with: ${shown}`);
}

/** Returns what Redis prints of a word, which ends at a zero byte as texts in C do. */
function beginning(word: ByteString, charsMax: number): ByteString {
  const [text = ''] = word.slice(0, charsMax).split('\0', 1);
  return text;
}
