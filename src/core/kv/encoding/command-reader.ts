/** The interface through which codec.ts reads an encoded command, whether it is in one string or several. */

import type { ByteString } from '../../base/index.js';

/**
 * Reads the fields of an encoded command in order.
 * @throws {LetoError} LETO_ASSERTION from any call, when the command is malformed
 */
export interface CommandReader {
  /** Reads a number in LEB128. */
  takeNumber(): number;
  /** Reads a length and then that many bytes. */
  takeBytes(): ByteString;
  /** Asserts that no bytes remain. Must be called after the last field is read. */
  checkEnd(): void;
}
