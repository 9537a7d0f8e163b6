/** The first line of a library of functions, such as `#!lua name=mylib`. */

import { type ByteString, splitWords } from '../../../base/index.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import { shebangBytesMax } from './script-header.ts';

const namePattern = /^[A-Za-z0-9_]+$/;

/** Library names and function names follow the same rules, and share this error message. */
export const invalidName =
  'Library names can only contain letters, numbers, or underscores(_) and must be at least one character long';

export function isLibraryName(name: ByteString): boolean {
  return namePattern.test(name);
}

interface LibraryHeader {
  readonly name: ByteString;
  /** The code after the shebang. It keeps the shebang's newline, so that line numbers in errors are right. */
  readonly text: ByteString;
}

/** Returns the header of a library, and refuses one that is not valid. */
export function readLibraryHeader(code: ByteString): LibraryHeader {
  if (!code.startsWith('#!')) return refuseCommand('ERR Missing library metadata');
  const end = code.indexOf('\n');
  const words = end === -1 || end > shebangBytesMax ? null : splitWords(code.slice(2, end));
  if (!words) return refuseCommand('ERR Invalid library metadata');
  const hasEngine = /^\S/.test(code.slice(2, end));
  const [engine = '', ...options] = hasEngine ? words : ['', ...words];
  let name: ByteString | null = null;
  for (const option of options) {
    if (!/^name=/i.test(option))
      return refuseCommand(`ERR Invalid metadata value given: ${option}`);
    if (name !== null)
      return refuseCommand('ERR Invalid metadata value, name argument was given multiple times');
    name = option.slice('name='.length);
  }
  if (name === null) return refuseCommand('ERR Library name was not given');
  if (!isLibraryName(name)) return refuseCommand(`ERR ${invalidName}`);
  if (engine.toLowerCase() !== 'lua') return refuseCommand(`ERR Engine '${engine}' not found`);
  return { name, text: code.slice(end) };
}
