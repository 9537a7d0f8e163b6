/** Names of the keys that a terminal sends, as core/control/keys/key-table.ts uses them. */

const namesOfControls: Readonly<Record<string, string>> = {
  '\r': 'Enter',
  '\n': 'Enter',
  '\t': 'Tab',
  '\b': 'Backspace',
  '\x7f': 'Backspace',
  '\x1b': 'Esc',
};

/** Key names by the last character of the escape sequence, as in `\x1b[A`, `\x1bOA` and `\x1b[1;5A`. */
const namesOfFinals: Readonly<Record<string, string>> = {
  A: '↑',
  B: '↓',
  C: '→',
  D: '←',
  F: 'End',
  H: 'Home',
  M: 'Enter',
  Z: 'Shift-Tab',
};

/** Maps the number in a key's escape sequence to the key's name: `\x1b[5~` is PageUp. */
const namesOfNumbers: Readonly<Record<string, string>> = {
  1: 'Home',
  3: 'Delete',
  4: 'End',
  5: 'PageUp',
  6: 'PageDown',
  7: 'Home',
  8: 'End',
};

/** Returns the key name for each character: the character itself, or a name such as `Enter` or `Ctrl-C`. */
export function keyNames(text: string): string[] {
  return [...text].map(charName);
}

/** Returns the name of the key that sends an escape sequence, or null for any other sequence. */
export function keyOfSequence(sequence: string): string | null {
  // Ignore the Linux console's function keys, such as `\x1b[[A`, which would be mistaken for arrow keys.
  if (sequence.startsWith('\x1b[[')) return null;
  const final = sequence.at(-1) ?? '';
  // Terminals differ in whether Ctrl or Alt with an arrow is the key for a word.
  if (/^.\[1;[35][CD]$/.test(sequence)) return `Ctrl-${namesOfFinals[final]}`;
  if (/^.[bdf\x7f]$/.test(sequence)) return `Alt-${charName(final)}`;
  if (final !== '~') return namesOfFinals[final] ?? null;
  const number = /^.\[(\d+)/.exec(sequence)?.[1] ?? '';
  return namesOfNumbers[number] ?? null;
}

/** True for keys that type a character into a prompt. */
export function isChar(key: string): boolean {
  return [...key].length === 1 && !'↑↓←→'.includes(key);
}

function charName(char: string): string {
  const known = namesOfControls[char];
  if (known !== undefined) return known;
  const code = char.charCodeAt(0);
  return code < 32 ? `Ctrl-${String.fromCharCode(code + 64)}` : char;
}
