/** Reads the numbers of databases that SELECT, MOVE and their like are given. */

import type { ByteString, Reply } from '../../base/index.js';
import { refuseCommand, replyOfRefusal } from '../replies/refusal.js';
import { numberOf } from './arguments.js';

/** How many databases there are, as in Redis by default. */
export const databaseCount = 16;

const int32Max = 2 ** 31 - 1;

/** Returns the number of a database that exists. */
export function databaseOf(text: ByteString | undefined): number {
  return existing(int32Of(text));
}

/** Returns a number, which need not be that of a database. `error` replaces Redis's usual ones. */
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

/** Returns the number of a database, or the error reply when there is none of that name. */
export function findDatabase(text: ByteString): number | Reply {
  try {
    return databaseOf(text);
  } catch (error) {
    return replyOfRefusal(error);
  }
}
