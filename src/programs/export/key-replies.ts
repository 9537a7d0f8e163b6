/** Tells the errors that a key causes by changing while it is read from those that end a transfer. */

import type { RespReply } from '../../node/client/index.js';
import { type Responder, refusalBy } from './responder.js';
import type { CommandWords } from './steps.js';

/** The key has got another type, or has lost a stream or a group, since its reading began. */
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
