/** A common interface and queries for anything that answers Redis commands: a live server, or a loaded snapshot. */

import { printable } from '../../core/base/index.ts';
import type { RespReply } from '../../node/client/index.ts';
import { errorTextOf, replyNumber } from './replies.ts';
import { type CommandWords, copyError } from './steps.ts';

export interface Responder {
  readonly label: string;
  /** What the user that is logged in needs, for the error when a permission is missing. */
  readonly permissionAdvice?: string | undefined;
  /** Sends a pipeline, which may be empty. Error replies are returned, not thrown. */
  askAll(commands: readonly CommandWords[]): Promise<readonly RespReply[]>;
}

const databasesPerPipeline = 32;
const databasesMax = 2 ** 20;
/** The key that is read to find out whether a server has a command. It need not exist. */
export const probeKey = 'leto-cluster:probe';
const shownReplyBytesMax = 300;

/** Builds the error for a refused command. Strips the arguments that Redis echoes, which may be user data. */
export function refusalBy(
  { label, permissionAdvice }: Responder,
  [name]: CommandWords,
  text: string,
): Error {
  const [reason = ''] = text.split(', with args beginning');
  const advice = permissionAdvice && text.startsWith('NOPERM') ? `; ${permissionAdvice}` : '';
  return copyError(`${label} refused ${name}: ${printable(reason, shownReplyBytesMax)}${advice}`);
}

/** @throws {LetoError} LETO_TRANSFER_FAILED, also for an error reply */
export async function askOrFail(responder: Responder, command: CommandWords): Promise<RespReply> {
  const [reply] = await responder.askAll([command]);
  if (reply?.type === 'error') throw refusalBy(responder, command, reply.text);
  return reply as RespReply;
}

/** Thrown when a key changes its type, disappears or loses a consumer group while it is being read. */
export class KeyChanged extends Error {}

/** @throws {KeyChanged} or LETO_TRANSFER_FAILED for an error reply */
export function checkKeyReply(source: Responder, command: CommandWords, reply?: RespReply) {
  if (reply?.type !== 'error') return reply as RespReply;
  if (/^(WRONGTYPE|NOGROUP|ERR no such key)/.test(reply.text)) throw new KeyChanged();
  throw refusalBy(source, command, reply.text);
}

export async function askAboutKey(source: Responder, command: CommandWords): Promise<RespReply> {
  return checkKeyReply(source, command, (await source.askAll([command]))[0]);
}

/** Sends a command, and returns the text of its error, or null if it succeeds. */
export async function errorOf(responder: Responder, ...command: CommandWords) {
  return errorTextOf((await responder.askAll([command]))[0]);
}

/**
 * True if the server runs this harmless command, or only an ACL forbids it. Version numbers and the words for an
 * unknown command would not do, because they differ between products.
 */
export async function knowsCommand(responder: Responder, ...command: CommandWords) {
  return (await errorOf(responder, ...command))?.startsWith('NOPERM') ?? true;
}

/** Returns the key count of each database before the first that SELECT refuses. INFO and CONFIG are often denied. */
export async function keysByDatabase(responder: Responder): Promise<number[]> {
  if (await errorOf(responder, 'SELECT', '0'))
    return [replyNumber(await askOrFail(responder, ['DBSIZE']))];
  const counts: number[] = [];
  for (let isOver = false; !isOver && counts.length < databasesMax;) {
    const commands = Array.from({ length: databasesPerPipeline }, (_, at) => [
      ['SELECT', `${counts.length + at}`],
      ['DBSIZE'],
    ]).flat();
    const replies = await responder.askAll(commands);
    for (const [at, command] of commands.entries()) {
      const error = errorTextOf(replies[at]);
      isOver = error !== null && command[0] === 'SELECT';
      if (isOver) break;
      if (error !== null) throw refusalBy(responder, command, error);
      if (command[0] === 'DBSIZE') counts.push(replyNumber(replies[at]));
    }
  }
  await askOrFail(responder, ['SELECT', '0']);
  return counts;
}
