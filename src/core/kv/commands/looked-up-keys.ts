/** Says for which of a command's keys Redis sends the event `keymiss` if they are missing. */

import type { ByteString } from '../../base/index.ts';
import type { Args } from '../arguments/arguments.ts';
import type { CommandSpec } from '../command-spec/command.ts';
import { keysOf } from './users/key-access.ts';

/** Reads that only inspect a key. */
const silentNames: ReadonlySet<string> = new Set(['object', 'memory_usage', 'fingerprint']);

/** Writes that look up even the key that they change as a read does. */
const readingNames: ReadonlySet<string> = new Set(
  'set getset getdel getex pfmerge xack xclaim xautoclaim xreadgroup'.split(' '),
);

/** Returns the keys in order, each as often as Redis looks it up. */
export function lookedUpKeys(spec: CommandSpec, args: Args): ByteString[] {
  const { name, kind } = spec;
  if (silentNames.has(name)) return [];
  const keys = keysOf(spec, args)
    .filter(({ isRead, isWritten }) => {
      if (kind === 'read' || !isWritten) return true;
      return readingNames.has(name) && (name !== 'set' || isRead);
    })
    .map(({ key }) => key);
  return name === 'xread' ? [...keys, ...keys] : keys;
}
