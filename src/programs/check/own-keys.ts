/** Keeps a run's keys apart from all others on a server that it did not start, and deletes them afterwards. */

import { randomBytes } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { type ByteString, LetoError, thrownMessage } from '../../core/base/index.ts';
import { type Address, isTransient } from '../../core/control/index.ts';
import { ClientConnection, itemsIn, type RespReply, stringIn } from '../../node/client/index.ts';

/** Finds the server that takes writes; it is called again after a pipeline has failed. */
export type FindServer = () => Promise<Address>;

/** Eight characters. More would change what a benchmark measures. */
const runIdBytes = 6;
const keysPerPipeline = 1000;
const replyTimeoutMs = 10_000;
/** With the pause below, enough for an election. */
const attemptsMax = 50;
const retryMs = 100;
/** The room that a benchmark needs for its keys and its clients' buffers, with a wide margin. */
const roomBytesMin = 256 * 1024 ** 2;

/** Returns a prefix that no key of a user or of another run has. It has no character that is special in a pattern. */
export function newKeyPrefix(name: string): string {
  return `${name}:${randomBytes(runIdBytes).toString('base64url')}:`;
}

/**
 * Makes sure that a benchmark can delete its keys, and that they do not displace others.
 * @throws {LetoError} LETO_NODE_STATE
 */
export async function checkHarmless(address: Address, keyPrefix: string): Promise<void> {
  const findServer = async () => address;
  await askAll(findServer, [['DEL', keyPrefix]]).catch((error) => {
    throw refusal(address, `must take writes, and DEL too: ${thrownMessage(error)}`);
  });
  const [info] = await askAll(findServer, [['INFO', 'memory']]).catch(() => []);
  const field = (name: string) => new RegExp(`^${name}:(\\S+)`, 'm').exec(stringIn(info))?.[1];
  const limitBytes = Number(field('maxmemory')) || Number.POSITIVE_INFINITY;
  const isTight = limitBytes - Number(field('used_memory')) < roomBytesMin;
  if (!isTight || field('maxmemory_policy') === 'noeviction') return;
  const room = `${roomBytesMin / 1024 ** 2} MiB`;
  throw refusal(address, `could evict its keys under the load; give it ${room} of free maxmemory`);
}

function refusal({ host, port }: Address, reason: string): LetoError {
  const message = `the server at ${host}:${port} ${reason}, or name another one with --against`;
  return new LetoError('LETO_NODE_STATE', message);
}

/** Sends one DEL for each key, because a server in cluster mode refuses keys of different slots in one command. */
export async function deleteKeys(findServer: FindServer, keys: readonly ByteString[]) {
  for (let from = 0; from < keys.length; from += keysPerPipeline) {
    const commands = keys.slice(from, from + keysPerPipeline).map((key) => ['DEL', key]);
    await askAll(findServer, commands);
  }
}

export async function deleteKeysWithPrefix(findServer: FindServer, keyPrefix: string) {
  let cursor = '0';
  do {
    const scan = ['SCAN', cursor, 'MATCH', `${keyPrefix}*`, 'COUNT', `${keysPerPipeline}`];
    const [next, keys] = itemsIn((await askAll(findServer, [scan]))[0]);
    await deleteKeys(findServer, itemsIn(keys).map(stringIn));
    cursor = stringIn(next) || '0';
  } while (cursor !== '0');
}

/** Words the failure of a deletion. It is only a warning, so that it hides neither a result nor an earlier error. */
export function leftKeysText(keyPrefix: string, error: unknown): string {
  return `can't delete the keys of this run: ${thrownMessage(error)}; delete any keys ${keyPrefix}* yourself`;
}

/** Repeats a pipeline during an election. @throws {Error} for any other error reply, or if the server is gone */
async function askAll(findServer: FindServer, commands: readonly ByteString[][]) {
  for (let attempt = 1; ; attempt += 1) {
    using connection = await ClientConnection.open(await findServer(), replyTimeoutMs);
    const replies: readonly RespReply[] = await connection.askAll(commands);
    const error = replies.find((reply) => reply.type === 'error');
    if (!error) return replies;
    if (!isTransient(error.text) || attempt === attemptsMax) throw new Error(error.text);
    await wait(retryMs);
  }
}
