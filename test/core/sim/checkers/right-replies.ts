/**
 * Checks the reply to a read against a given state. Most replies must match exactly, but some
 * depend on the time or are random.
 */

import type { Reply } from '../../../../src/core/base/index.ts';
import { type Command, findCommand, type StateMachine } from '../../../../src/core/kv/index.ts';
import { startDateMs } from '../node-clock.ts';
import { isSameReply } from './replies.ts';

/**
 * How far the reply to EXPIRETIME or PEXPIRETIME may differ from the expected time. The tolerance is large because a
 * simulated clock jump can move a node's wall clock and its monotonic clock hours apart.
 */
const dateErrorMsMax = 365 * 24 * 60 * 60 * 1000;

/** For each command that returns a random element, the command that returns all the candidates. */
const drawnFrom: Readonly<Record<string, readonly string[]>> = {
  randomkey: ['keys', '*'],
  srandmember: ['smembers'],
  hrandfield: ['hkeys'],
  zrandmember: ['zrange', '0', '-1'],
};

/** Returns whether `reply` is a correct answer to the read on this state. */
export function isRightReply(machine: StateMachine, command: Command, reply: Reply): boolean {
  const { name } = command.spec;
  const expected = machine.read(command, machine.logTimeMs, startDateMs);
  if (drawnFrom[name] && expected.type === 'bulk') return isDrawn(machine, command, reply);
  if (expected.type !== 'integer' || reply.type !== 'integer' || expected.value < 0)
    return isSameReply(expected, reply);
  const [right, shown] = [Number(expected.value), Number(reply.value)];
  switch (name) {
    // A TTL keeps counting down after the last applied entry, so the reply may be lower than the TTL in the state
    // machine.
    case 'ttl':
    case 'pttl':
      return shown >= 0 && shown <= right;
    case 'expiretime':
      return Math.abs(shown - right) <= dateErrorMsMax / 1000;
    case 'pexpiretime':
      return Math.abs(shown - right) <= dateErrorMsMax;
    default:
      return isSameReply(expected, reply);
  }
}

function isDrawn(machine: StateMachine, { spec, args, ...where }: Command, reply: Reply): boolean {
  const [name = '', ...rest] = drawnFrom[spec.name] ?? [];
  const allSpec = findCommand(name);
  const all = allSpec && machine.read({ ...where, spec: allSpec, args: [...args, ...rest] });
  return all?.type === 'array' && all.items.some((item) => isSameReply(item, reply));
}
