/** Parses the database number in commands such as SELECT and MOVE. */

import type { ByteString, Reply } from '../../base/index.ts';
import { refuseCommand, replyOfRefusal } from '../replies/refusal.ts';
import { numberOf } from './arguments.ts';

export const databaseCount = 16;

const int32Max = 2 ** 31 - 1;

/** Parses a database number, and refuses the command if it is out of range. */
export function databaseOf(text: ByteString | undefined): number {
  return existing(int32Of(text));
}

/** Parses a signed 32-bit integer. `error` overrides Redis's default error messages. */
export function int32Of(text: ByteString | undefined, error?: string): number {
  const number = numberOf(text, error);
  if (Math.abs(number) <= int32Max + (number < 0 ? 1 : 0)) return number;
  return refuseCommand(
    error ?? `ERR value is out of range, value must between ${-int32Max - 1} and ${int32Max}`,
  );
}

export function existing(database: number): number {
  const exists = database >= 0 && database < databaseCount;
  return exists ? database : refuseCommand('ERR DB index is out of range');
}

/** Parses a database number. Returns an error reply, instead of throwing, if it is invalid. */
export function findDatabase(text: ByteString): number | Reply {
  try {
    return databaseOf(text);
  } catch (error) {
    return replyOfRefusal(error);
  }
}
