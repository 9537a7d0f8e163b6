/** The first line of a script, such as `#!lua flags=no-writes`, which says what the script may do. */

import { type ByteString, errorReply, type Reply, splitWords } from '../../../base/index.js';

/** What a script or a function may say of itself. */
export const scriptFlags = [
  'no-writes',
  'allow-oom',
  'allow-stale',
  'no-cluster',
  'allow-cross-slot-keys',
];

/** The longest first line of a script or library. Splitting it takes 32 times as much memory. */
export const shebangBytesMax = 4 * 1024 * 1024;

interface ScriptHeader {
  /** What follows the first line, or everything when there is no such line. */
  readonly text: ByteString;
  readonly isReadOnly: boolean;
}

/** Returns the header of a script, or the error reply when it is not valid. */
export function readHeader(body: ByteString): ScriptHeader | Reply {
  if (!body.startsWith('#!')) return { text: body, isReadOnly: false };
  const end = body.indexOf('\n');
  if (end === -1 || end > shebangBytesMax) return errorReply('ERR Invalid script shebang');
  const [engine, ...options] = splitWords(body.slice(0, end)) ?? [];
  if (engine === undefined) return errorReply('ERR Invalid engine in script shebang');
  if (engine !== '#!lua') {
    return errorReply(`ERR Unexpected engine in script shebang: ${engine}`);
  }
  let isReadOnly = false;
  for (const option of options) {
    if (!option.startsWith('flags=')) {
      return errorReply(`ERR Unknown lua shebang option: ${option}`);
    }
    // There may be more flags than a function can have arguments.
    const flags = option.slice('flags='.length).split(',');
    const unknown = flags.find((flag) => !scriptFlags.includes(flag));
    if (unknown !== undefined)
      return errorReply(`ERR Unexpected flag in script shebang: ${unknown}`);
    isReadOnly ||= flags.includes('no-writes');
  }
  // The line end stays, so that messages count lines as the user does.
  return { text: body.slice(end), isReadOnly };
}
