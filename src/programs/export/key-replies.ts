/** Classifies error replies: a key that changed while being read is retried, and any other error ends the copy. */

import type { RespReply } from '../../node/client/index.js';
import { type Responder, refusalBy } from './responder.js';
import type { CommandWords } from './steps.js';

/** Thrown when a key changes its type, disappears or loses a consumer group while it is being read. */
export class KeyChanged extends Error {}

/** @throws {KeyChanged} or LETO_TRANSFER_FAILED for an error reply */
export function checkKeyReply(
  source: Responder,
  command: CommandWords,
  reply: RespReply | undefined,
): RespReply {
  if (reply?.type !== 'error') return reply as RespReply;
  if (/^(WRONGTYPE|NOGROUP|ERR no such key)/.test(reply.text)) throw new KeyChanged();
  throw refusalBy(source, command, reply.text);
}

export async function askAboutKey(source: Responder, command: CommandWords): Promise<RespReply> {
  return checkKeyReply(source, command, (await source.askAll([command]))[0]);
}
