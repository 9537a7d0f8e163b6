/** Moves the cursor in a line and deletes parts of it, with the line editor of Node's own shell. */

import type { Key } from 'node:readline';
// Unlike that of `node:readline`, this interface edits whatever TERM says.
import { createInterface } from 'node:readline/promises';
import { PassThrough } from 'node:stream';
import { graphemesOf } from '../../picture/index.ts';

export interface EditedLine {
  readonly text: string;
  /** The cursor's position, as an index into `text`. */
  readonly cursor: number;
}

/** readline's name for each editing key. Its Ctrl-D would also close an empty line. */
const editingKeys: ReadonlyMap<string, Key> = new Map(
  Object.entries({
    '←': { name: 'left' },
    'Ctrl-B': { name: 'left' },
    '→': { name: 'right' },
    'Ctrl-F': { name: 'right' },
    Home: { name: 'home' },
    'Ctrl-A': { name: 'home' },
    End: { name: 'end' },
    'Ctrl-E': { name: 'end' },
    'Ctrl-←': { name: 'left', ctrl: true },
    'Alt-b': { name: 'left', ctrl: true },
    'Ctrl-→': { name: 'right', ctrl: true },
    'Alt-f': { name: 'right', ctrl: true },
    Backspace: { name: 'backspace' },
    Delete: { name: 'delete' },
    'Ctrl-D': { name: 'delete' },
    'Ctrl-W': { name: 'w', ctrl: true },
    'Alt-Backspace': { name: 'w', ctrl: true },
    'Alt-d': { name: 'd', meta: true },
    'Ctrl-U': { name: 'u', ctrl: true },
    'Ctrl-K': { name: 'k', ctrl: true },
  }),
);

/** Returns the line after a key press, or null if the key neither moves the cursor nor deletes. */
export function editLine({ text, cursor }: EditedLine, key: string): EditedLine | null {
  const editingKey = editingKeys.get(key);
  if (!editingKey) return null;
  const before = [...graphemesOf(text.slice(0, cursor))];
  const after = [...graphemesOf(text.slice(cursor))];
  const standIns = (chars: string[]) => chars.map((char) => standInFor(char, key)).join('');
  using editor = createInterface({ input: new PassThrough(), terminal: true });
  editor.write(standIns(after));
  editor.write(null, { name: 'home' });
  editor.write(standIns(before));
  editor.write(null, editingKey);
  const all = [...before, ...after];
  const kept = all.toSpliced(editor.cursor, all.length - editor.line.length);
  return { text: kept.join(''), cursor: kept.slice(0, editor.cursor).join('').length };
}

/**
 * readline would part a letter from its accent, and knows only words of ASCII letters. So it edits a line with one ASCII
 * character for each real one. As in a shell, only a space ends the word that Ctrl-W deletes.
 */
function standInFor(char: string, key: string): string {
  const wordPattern = key === 'Ctrl-W' ? /\S/ : /[\p{L}\p{N}]/u;
  return wordPattern.test(char) ? 'x' : ' ';
}

export function withInserted({ text, cursor }: EditedLine, added: string): EditedLine {
  const before = text.slice(0, cursor) + added;
  return { text: before + text.slice(cursor), cursor: before.length };
}

export function withCursorAtEnd(text: string): EditedLine {
  return { text, cursor: text.length };
}
