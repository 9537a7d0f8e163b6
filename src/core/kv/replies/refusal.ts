/**
 * Lets deeply nested code abort a command with an error reply, such as for a bad argument or a wrong key type. It
 * throws a Refusal, which commands/table.ts turns into the reply. The command must not have changed anything yet.
 */

import { errorReply, type Reply } from '../../base/index.ts';

/** Thrown to abort a command with an error reply. Not an Error, since a stack trace costs more than most commands. */
class Refusal {
  readonly reply: Reply;

  constructor(reply: Reply) {
    this.reply = reply;
  }
}

/** Aborts the command with an error reply. `text` starts with Redis's error code, as in `ERR syntax error`. */
export function refuseCommand(text: string): never {
  throw new Refusal(errorReply(text));
}

/** The longest string that Redis stores by default. */
export const redisValueBytesMax = 512 * 1024 * 1024;

/** Marks the error replies caused by limits that real Redis does not have. */
const limitReplies = new WeakSet<Reply>();

/**
 * Builds the error reply for exceeding a limit that real Redis does not have. A Lua script that gets this reply is
 * aborted, because scripts written for Redis are not prepared to handle it.
 */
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

/** Calls `run`. Returns the error reply if it aborts the Redis command (throws a Refusal), and otherwise null. */
export function refusalIn(run: () => unknown): Reply | null {
  try {
    run();
    return null;
  } catch (error) {
    return replyOfRefusal(error);
  }
}

/** Returns the result of `read`, or null if it aborts the Redis command. */
export function unlessRefused<Result>(read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
}

export function replyOfRefusal(error: unknown): Reply {
  if (error instanceof Refusal) return error.reply;
  throw error;
}
