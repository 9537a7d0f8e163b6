/** Judges the replies of reads by a state. Most must be the same; some depend on the time, the date or chance. */

import type { Reply } from '../../../../src/core/base/index.js';
import { type Command, findCommand, type StateMachine } from '../../../../src/core/kv/index.js';
import { startDateMs } from '../node-clock.js';
import { isSameReply } from './replies.js';

/**
 * By how much a date may differ from the log time since the start. Clocks that jump by hours move both, and
 * not alike.
 */
const dateErrorMsMax = 365 * 24 * 60 * 60 * 1000;

/** The commands that reply with all of which another draws one. */
const drawnFrom: Readonly<Record<string, readonly string[]>> = {
  randomkey: ['keys', '*'],
  srandmember: ['smembers'],
  hrandfield: ['hkeys'],
  zrandmember: ['zrange', '0', '-1'],
};

/** Returns whether a read may reply so on this state. */
export function isRightReply(machine: StateMachine, command: Command, reply: Reply): boolean {
  const { name } = command.spec;
  const expected = machine.read(command, machine.logTimeMs, startDateMs);
  if (drawnFrom[name] && expected.type === 'bulk') return isDrawn(machine, command, reply);
  if (expected.type !== 'integer' || reply.type !== 'integer' || expected.value < 0)
    return isSameReply(expected, reply);
  const [right, shown] = [Number(expected.value), Number(reply.value)];
  switch (name) {
    // They count down between the entries, so that they may say less than the state alone tells.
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
