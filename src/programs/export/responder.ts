/** The questions that are put both to a server and to a cluster's snapshot, which answers like one. */

import { printable } from '../../core/base/index.js';
import type { RespReply } from '../../node/client/index.js';
import { errorTextOf, replyNumber } from './replies.js';
import { type CommandWords, copyError } from './steps.js';

export interface Responder {
  readonly label: string;
  /** Sends a pipeline, which may be empty. An error reply is a reply. */
  askAll(commands: readonly CommandWords[]): Promise<readonly RespReply[]>;
}

const databasesPerPipeline = 32;
const databasesMax = 2 ** 20;
const shownReplyBytesMax = 300;

/** Redis repeats the arguments of a command that it does not know, and those may be a user's values. */
export function refusalBy({ label }: Responder, [name]: CommandWords, text: string): Error {
  const [reason = ''] = text.split(', with args beginning');
  return copyError(`${label} refused ${name}: ${printable(reason, shownReplyBytesMax)}`);
}

/** @throws {LetoError} LETO_TRANSFER_FAILED, also for an error reply */
export async function askOrFail(responder: Responder, command: CommandWords): Promise<RespReply> {
  const [reply] = await responder.askAll([command]);
  if (reply?.type === 'error') throw refusalBy(responder, command, reply.text);
  return reply as RespReply;
}

/** Asks for a command that needs arguments without any. Version numbers differ between products, and need INFO. */
export async function knowsCommand(responder: Responder, name: string): Promise<boolean> {
  const [reply] = await responder.askAll([[name]]);
  return !/unknown command/i.test(errorTextOf(reply) ?? '');
}

/** Returns the number of keys in each database that exists. It asks each, because INFO and CONFIG are often denied. */
export async function keysByDatabase(responder: Responder): Promise<number[]> {
  const counts: number[] = [];
  for (let isOver = false; !isOver && counts.length < databasesMax; ) {
    const commands = Array.from({ length: databasesPerPipeline }, (_, at) => [
      ['SELECT', `${counts.length + at}`],
      ['DBSIZE'],
    ]).flat();
    const replies = await responder.askAll(commands);
    for (const [at, command] of commands.entries()) {
      const error = errorTextOf(replies[at]);
      isOver = /DB index|not allowed in cluster mode/i.test(error ?? '');
      if (isOver) break;
      if (error !== null) throw refusalBy(responder, command, error);
      if (command[0] === 'DBSIZE') counts.push(replyNumber(replies[at]));
    }
  }
  await askOrFail(responder, ['SELECT', '0']);
  return counts;
}
