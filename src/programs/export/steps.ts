/**
 * What travels from a source to a target: the commands that build the data again.
 *
 * Libraries come first, then each database after its SELECT. Each key begins with DEL, so that it may be written twice,
 * and ends with PEXPIREAT if it expires, so that it cannot expire while it is half written.
 */

import { type ByteString, LetoError, printable } from '../../core/base/index.js';

export type CommandWords = readonly ByteString[];

/** Something in the source that plain commands cannot carry, or that the target cannot hold. */
export interface Omission {
  /** A plural, such as `TTLs of hash fields`. */
  readonly what: string;
  /** The key or library in which it was found. */
  readonly name: ByteString | null;
}

export type CopyStep = CommandWords | Omission;

export function isCommandStep(step: CopyStep): step is CommandWords {
  return Array.isArray(step);
}

export interface CopySource {
  /** What messages call it. It never contains a password. */
  readonly label: string;
  /** True when clients may change it while it is read, so that a key may even come twice. */
  readonly isLive: boolean;
  /** How far its clock is ahead of this machine's. Null for a file, whose dates are taken as they are. */
  readonly clockAheadMs: number | null;
  /** The number of keys, as far as it is known before they are read. */
  countKeys(): Promise<number>;
  /** Yields all data in pieces of bounded size, from the beginning at each call. */
  read(): AsyncIterable<readonly CopyStep[]>;
  /** What the user should know about the last reading. */
  readonly warnings: readonly string[];
}

export interface CopyTarget {
  readonly label: string;
  /** Null when the target takes everything. Otherwise it sees all commands before any is written, and may throw. */
  readonly rehearse: ((command: CommandWords) => void) | null;
  /** Returns the command in the form that this target takes; null when it is not needed. */
  adapt(command: CommandWords): CopyStep | null;
  begin(source: CopySource): Promise<void>;
  write(commands: readonly CommandWords[]): Promise<void>;
  /** Verifies what was written. Returns the number of keys that have expired on the way. */
  finish(): Promise<number>;
  /** Says what a transfer that ends now leaves behind. */
  describeRemains(): string;
  readonly warnings: readonly string[];
}

/** About so many bytes are asked for, put into a command, or sent in a pipeline. One element may be larger. */
export const pieceBytesMax = 1024 ** 2;
/** The elements of a collection in one request or command. */
export const pieceElementsMax = 512;

export function bytesOfWords(words: CommandWords): number {
  return words.reduce((sum, { length }) => sum + length, 0);
}

const shownNameBytesMax = 80;

export function quotedName(name: ByteString): string {
  return `"${printable(name, shownNameBytesMax)}"`;
}

export function copyError(message: string): LetoError {
  return new LetoError('LETO_TRANSFER_FAILED', message);
}
