/** Lists the keys in database 0 of a real Redis server, for the UIs and for lessons. */

import { LetoError, shownBytes, toUtf8 } from '../../core/base/index.ts';
import { foundCharsMax, type KeysAnswer } from '../../core/control/index.ts';
import { itemsIn, stringIn } from '../../node/client/index.ts';
import type { RedisHost } from './redis-host.ts';

const keysPerScan = '1000';
/** The limit on SCAN calls per search. Keys beyond it are not found. */
const scansMax = 1000;

/** @throws {LetoError} LETO_NODE_STATE */
export async function scanKeys(host: RedisHost, prefix: string, max: number): Promise<KeysAnswer> {
  const ask = async (commands: string[][]) => {
    const replies = host.state === 'running' ? await host.ask('server', commands) : null;
    if (replies && replies[0]?.type !== 'error') return replies;
    const why = host.state === 'running' ? 'busy; try again' : host.state;
    throw new LetoError('LETO_NODE_STATE', `${host.id} is ${why}`);
  };
  const pattern = `${toUtf8(prefix).replace(/[\\*?[\]]/g, '\\$&')}*`;
  const found = new Set<string>();
  let cursor = '0';
  for (let scan = 0; scan < scansMax && (scan === 0 || cursor !== '0'); scan += 1) {
    const [reply] = await ask([['SCAN', cursor, 'MATCH', pattern, 'COUNT', keysPerScan]]);
    const [next, keys] = itemsIn(reply);
    cursor = stringIn(next);
    for (const key of itemsIn(keys)) found.add(stringIn(key));
  }
  const first = [...found].sort().slice(0, max);
  const reads = first.flatMap((key) => [
    ['TYPE', key],
    ['GETRANGE', key, '0', String(foundCharsMax.value)],
  ]);
  const replies = reads.length === 0 ? [] : await ask(reads);
  const pairs = first.flatMap((key, at) => {
    const [type, start] = [stringIn(replies[2 * at]), stringIn(replies[2 * at + 1])];
    const value = type === 'string' ? shownBytes(start, foundCharsMax.value) : `(${type})`;
    return type === 'none' ? [] : [{ key: shownBytes(key, foundCharsMax.key), value }];
  });
  return { pairs, count: found.size };
}
