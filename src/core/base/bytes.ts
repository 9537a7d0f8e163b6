/**
 * Defines ByteString, the program's representation of binary data, and a safe way to print it.
 *
 * Node's `Buffer` does not exist in browsers, and would need a wrapper object and a copy for each stored key.
 */

/**
 * Bytes as a string in which each character is one byte (latin1). Keys, values and commands have this
 * form everywhere between the sockets and the disk: V8 stores it in one byte per character, it is
 * immutable, can be a Map key, and converts to and from a buffer at memcpy speed.
 */
export type ByteString = string;

const unprintable = /[^ -~]/;
const allUnprintable = /[^ -~]/g;

/**
 * Returns bytes as text that is safe in an error message: every byte outside printable ASCII
 * becomes a dot, and text beyond `lengthMax` chars is replaced by "...".
 */
export function printable(bytes: ByteString, lengthMax: number): string {
  // `join` copies. A slice alone would keep all of a large value in memory.
  const shown = bytes.length > lengthMax ? [bytes.slice(0, lengthMax), '...'].join('') : bytes;
  // Test before replacing: the test is cheap, and most strings are fully printable.
  return unprintable.test(shown) ? shown.replace(allUnprintable, '.') : shown;
}

/** Escapes a byte for a double-quoted Redis word: `\"`, `\\`, `\n`, `\r`, `\t`, or else `\xHH`. */
export function escapeByte(byte: string): string {
  if (/["\\\n\r\t]/.test(byte)) return JSON.stringify(byte).slice(1, -1);
  return `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`;
}
