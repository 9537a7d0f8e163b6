/**
 * The format of an exported file: commands in RESP, as `redis-cli --pipe` takes them. The first and the last are an ECHO
 * of JSON, which changes nothing on a server. The first names the format, and the last has the counts and a checksum.
 */

import type { CommandWords } from './steps.ts';

export const exportFormatName = 'leto-export';
export const exportFormatVersion = 1;

/** The totals in an export file's trailer, which cover all commands before it. */
export interface ExportTotals {
  keys: number;
  bytes: number;
  /** The CRC-32C of all bytes before the trailer. */
  checksum: number;
}

export function exportHeader(writtenBy: string): CommandWords {
  const format = { format: exportFormatName, formatVersion: exportFormatVersion };
  return ['ECHO', JSON.stringify({ ...format, takenAt: new Date().toISOString(), writtenBy })];
}

export function exportTrailer({ keys, bytes, checksum }: ExportTotals): CommandWords {
  return ['ECHO', JSON.stringify({ keys, bytes, checksum })];
}

const dataCommands = new Set(
  'DEL SET APPEND RPUSH HMSET SADD ZADD XADD XDEL XTRIM XGROUP XSETID'.split(' '),
);

/** True for the commands that an export writes. Files are untrusted, so FLUSHALL, ACL and EVAL are not allowed. */
export function isExportCommand(command: CommandWords): boolean {
  const [name = '', first = '', second = ''] = command;
  if (name === 'SELECT') return /^\d{1,9}$/.test(first);
  if (name === 'PEXPIREAT') return /^\d{1,19}$/.test(second);
  if (name === 'XCLAIM') return /^-?\d{1,19}$/.test(command[claimDateAt] ?? '');
  if (name === 'FUNCTION') return first === 'LOAD';
  return dataCommands.has(name);
}

/** The index of the delivery time (the value of TIME) in an exported XCLAIM command. */
export const claimDateAt = 7;
