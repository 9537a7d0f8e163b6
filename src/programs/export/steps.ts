/**
 * The source and target of an export or import, and the stream between them: commands that recreate the data.
 *
 * Function libraries come first, then each database after its SELECT. Each key begins with DEL, so that it may be
 * written twice, and ends with PEXPIREAT if it expires, so that it cannot expire while it is half written.
 */

import { type ByteString, LetoError, printable } from '../../core/base/index.ts';

export type CommandWords = readonly ByteString[];

/** Data that an export or import must leave out, because no command recreates it or the target cannot hold it. */
export interface Omission {
  /** The kind of data that is left out, as a plural for messages, such as `TTLs of hash fields`. */
  readonly what: string;
  /** The name of the affected key, database or function library. */
  readonly name?: ByteString | undefined;
}

export type CopyStep = CommandWords | Omission;
export type Steps<Result = void> = AsyncGenerator<readonly CopyStep[], Result>;

export function isCommandStep(step: CopyStep): step is CommandWords {
  return Array.isArray(step);
}

export interface CopySource {
  /** The source's name in messages. It never contains a password. */
  readonly label: string;
  /** True if clients may write to the server while its data is being copied. SCAN may then return a key twice. */
  readonly isLive: boolean;
  /** How far the source's clock is ahead of this machine's. Null for a file, whose times are used unchanged. */
  readonly clockAheadMs: number | null;
  /** Returns the expected number of keys, before they are read. */
  countKeys(): Promise<number>;
  /** Yields all data in pieces of bounded size, from the beginning at each call. */
  read(): AsyncIterable<readonly CopyStep[]>;
  /** Throws unless the data is still what the latest `read` yielded. Called before and after the target is written. */
  confirm?(): Promise<void>;
  /** Warnings for the user from the latest `read`. */
  readonly warnings: readonly string[];
}

export interface CopyTarget {
  /** An optional check that is run on every command before anything is written. It throws to cancel the copy. */
  dryRun?(commands: readonly CommandWords[]): Promise<void>;
  /** Rewrites a command for this target. Returns an `Omission` if it is unsupported, or null to skip it. */
  adapt(command: CommandWords): CopyStep | null;
  begin(source: CopySource): Promise<void>;
  write(commands: readonly CommandWords[]): Promise<void>;
  /** Verifies what was written. Returns the number of keys that have expired by the end of the copy. */
  finish(): Promise<number>;
  /** Describes the state that the target is left in if the copy stops now, for error messages. */
  describeRemains(): string;
  readonly warnings: readonly string[];
}

/** A PEXPIREAT time in the past, used to delete a key from the target if it vanished while being read. */
export const longAgo = '1';

/** The approximate size limit of one read, one command or one pipeline. A single element may be larger. */
export const pieceBytesMax = 1024 ** 2;
/** The maximum number of a collection's elements in one request or command. */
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
