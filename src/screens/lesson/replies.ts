/** Compares what nodes reply with what a lesson expects. */

import type { Condition } from './lesson.ts';

/** Stands for the reply to a command whose node has died before it could send one. */
export const noReply = '(error) no reply: the connection was lost';

/** Matches any reply except an error. */
const anySuccess = /^(?!\(error\))/;

/**
 * Compiles an expected reply, such as `10` or `not leader or UNCERTAIN`, to a pattern that matches the start of a
 * reply. An empty string matches every reply except an error. A missing reply leaves the client as unsure as
 * UNCERTAIN does, and clients report it as an error, so `UNCERTAIN` and `ERR` match it too.
 */
export function expectedReply(expected: string): RegExp {
  if (expected === '') return anySuccess;
  const choices = expected.split(' or ').map((text) => text.replace(/[^\w\s]/g, '\\$&'));
  if (choices.includes('UNCERTAIN') || choices.includes('ERR')) choices.push('no reply');
  return new RegExp(`^(?:\\((?:error|integer)\\) |")?(?:${choices.join('|')})(?!\\w)`);
}

/** Returns a condition that holds once any reply in the current step matches `expected`. */
export function replyCondition(expected: string): Condition {
  const pattern = expectedReply(expected);
  return ({ replies }) => {
    const reply = replies.findLast((text) => pattern.test(text));
    if (reply !== undefined) return { holds: true, text: replyText(reply) };
    const last = replies.at(-1);
    return { holds: false, text: last === undefined ? 'no reply yet' : replyText(last) };
  };
}

export function replyText(reply: string): string {
  return reply === noReply ? 'the connection was lost, with no reply' : `the reply was: ${reply}`;
}
