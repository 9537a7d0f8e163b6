/** Compares what nodes reply with what a lesson expects. */

import type { Condition } from './lesson.js';

/** Any reply but an error. */
const anySuccess = /^(?!\(error\))/;

/**
 * Returns the pattern of an expected reply, such as `10` or `not leader or UNCERTAIN`. Without one,
 * every reply but an error will do. A reply may go on after the expected words.
 */
export function expectedReply(expected: string): RegExp {
  if (expected === '') return anySuccess;
  const choices = expected.split(' or ').map((text) => text.replace(/[^\w\s]/g, '\\$&'));
  return new RegExp(`^(?:\\((?:error|integer)\\) |")?(?:${choices.join('|')})(?!\\w)`);
}

/** Holds once a node has replied so in this step. */
export function replyCondition(expected: string): Condition {
  const pattern = expectedReply(expected);
  return ({ replies }) => {
    const reply = replies.findLast((text) => pattern.test(text));
    if (reply !== undefined) return { holds: true, text: `the reply was: ${reply}` };
    const last = replies.at(-1);
    return { holds: false, text: last === undefined ? 'no reply yet' : `the reply was: ${last}` };
  };
}
