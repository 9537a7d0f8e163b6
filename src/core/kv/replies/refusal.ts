/**
 * Errors that a command meets deep in what it calls, such as in an argument or in the type of a key. They
 * are thrown, and table.ts makes them replies. A command must not have changed anything by then.
 */

import { errorReply, type Reply } from '../../base/index.js';

/** Not an Error, since nobody reads its stack, which takes longer than most commands. */
class Refusal {
  constructor(readonly reply: Reply) {}
}

/** @param text Begins with Redis's error word, as in `ERR syntax error`. */
export function refuseCommand(text: string): never {
  throw new Refusal(errorReply(text));
}

/** The longest string that Redis stores by default. */
export const redisValueBytesMax = 512 * 1024 * 1024;

/** The errors of limits that Redis does not have. */
const limitReplies = new WeakSet<Reply>();

/** Returns the error for a command that Redis would run. It ends a script, which could not expect it. */
export function limitReply(text: string): Reply {
  const reply = errorReply(text);
  limitReplies.add(reply);
  return reply;
}

export function refuseAtLimit(text: string): never {
  throw new Refusal(limitReply(text));
}

export function isLimitReply(reply: Reply): boolean {
  return limitReplies.has(reply);
}

export function refuseSyntax(): never {
  return refuseCommand('ERR syntax error');
}

/** Returns the reply with which `run` refuses, or null when it does not. */
export function refusalIn(run: () => unknown): Reply | null {
  try {
    run();
    return null;
  } catch (error) {
    return replyOfRefusal(error);
  }
}

/** Returns the reply of a refusal that was caught, and throws any other error again. */
export function replyOfRefusal(error: unknown): Reply {
  if (error instanceof Refusal) return error.reply;
  throw error;
}
