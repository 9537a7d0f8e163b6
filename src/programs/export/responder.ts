/** A common interface and queries for anything that answers Redis commands: a live server, or a loaded snapshot. */

import { printable } from '../../core/base/index.js';
import type { RespReply } from '../../node/client/index.js';
import { errorTextOf, replyNumber } from './replies.js';
import { type CommandWords, copyError } from './steps.js';

export interface Responder {
  readonly label: string;
  /** Sends a pipeline, which may be empty. Error replies are returned, not thrown. */
  askAll(commands: readonly CommandWords[]): Promise<readonly RespReply[]>;
}

const databasesPerPipeline = 32;
const databasesMax = 2 ** 20;
const shownReplyBytesMax = 300;

/** Builds the error for a refused command. Strips the arguments that Redis echoes, which may be user data. */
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

/**
 * True if the server has the command. Sends it without its required arguments instead of checking the server's version,
 * because version numbers differ between products and INFO may be denied.
 */
export async function knowsCommand(responder: Responder, name: string): Promise<boolean> {
  const [reply] = await responder.askAll([[name]]);
  return !/unknown command/i.test(errorTextOf(reply) ?? '');
}

/** Returns the key count of each database. Uses SELECT and DBSIZE, because INFO and CONFIG are often denied. */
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
