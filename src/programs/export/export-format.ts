/**
 * The format of an exported file: commands in RESP, as `redis-cli --pipe` takes them. The first and the last are an ECHO
 * of JSON, which changes nothing on a server. The first names the format, and the last has the counts and a checksum.
 */

import type { CommandWords } from './steps.js';

export const exportFormatName = 'leto-export';
export const exportFormatVersion = 1;

/** What the last command says about those before it. */
export interface ExportTotals {
  keys: number;
  bytes: number;
  /** The CRC-32C of all these bytes. */
  checksum: number;
}

export function exportHeader(writtenBy: string): CommandWords {
  const format = { format: exportFormatName, formatVersion: exportFormatVersion };
  return ['ECHO', JSON.stringify({ ...format, takenAt: new Date().toISOString(), writtenBy })];
}

export function exportTrailer({ keys, bytes, checksum }: ExportTotals): CommandWords {
  return ['ECHO', JSON.stringify({ keys, bytes, checksum })];
}

/** Returns the fields of a header. Anything else has none. */
export function headerFields([name, text = '']: CommandWords): Record<string, unknown> {
  try {
    return name === 'ECHO' ? Object(JSON.parse(text)) : {};
  } catch {
    return {};
  }
}

const dataCommands = new Set(
  'DEL SET APPEND RPUSH HMSET SADD ZADD XADD XDEL XTRIM XGROUP XSETID'.split(' '),
);

/** A file may come from anybody, so it may hold only what an export writes: no FLUSHALL, ACL or script. */
export function isExportCommand(command: CommandWords): boolean {
  const [name = '', first = '', second = ''] = command;
  if (name === 'SELECT') return /^\d{1,9}$/.test(first);
  if (name === 'PEXPIREAT') return /^\d{1,19}$/.test(second);
  if (name === 'XCLAIM') return /^-?\d{1,19}$/.test(command[claimDateAt] ?? '');
  if (name === 'FUNCTION') return first === 'LOAD';
  return dataCommands.has(name);
}

/** The place of the delivery date among the words of an XCLAIM. */
export const claimDateAt = 7;
