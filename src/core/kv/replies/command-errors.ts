/** The error replies for an unknown command and for a wrong number of arguments. */

import { type ByteString, errorReply, type Reply } from '../../base/index.ts';

const printedCharsMax = 128;

export function wrongArity(name: string): Reply {
  return errorReply(`ERR wrong number of arguments for '${name}' command`);
}

/** Builds the `unknown command` error in Redis's exact wording, because clients match on it. */
export function unknownCommand(name: ByteString, args: readonly ByteString[]): Reply {
  let shown = '';
  for (const arg of args) {
    if (shown.length >= printedCharsMax) break;
    shown += `'${beginning(arg, printedCharsMax - shown.length)}' `;
  }
  const printedName = beginning(name, printedCharsMax);
  return errorReply(`ERR unknown command '${printedName}', with args beginning with: ${shown}`);
}

/** Truncates an argument as Redis's C formatting does: at `charsMax` characters, or at the first NUL byte. */
function beginning(word: ByteString, charsMax: number): ByteString {
  const [text = ''] = word.slice(0, charsMax).split('\0', 1);
  return text;
}
