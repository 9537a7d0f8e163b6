/** The library's side of `loseNextReply`. engines/cluster/primary/reply-loss.ts decides which reply is lost. */

import * as v from 'valibot';
import { badOption, LetoError } from '../../core/base/index.ts';
import {
  type Aim,
  type Board,
  type FaultEnd,
  fetchesItems,
  type ReplyFaults,
} from '../../engines/cluster/index.ts';
import type { ArmedFault, FaultWarnings } from './fault-warnings.ts';
import { awaitBeforeExit } from './open-clusters.ts';
import { optionComplaint } from './option-checks.ts';

/** Which command loses its reply. It must fit all the options that you give. */
export interface LoseReplyOptions {
  /**
   * The command's name in any letter case, or a list of names such as `['eval', 'evalsha']`.
   *
   * If you omit `command`, any command matches, except those that only set up a connection or a transaction, such as
   * HELLO, PING, SELECT and WATCH. A read matches too, so a GET that comes before the write uses up the fault.
   */
  readonly command?: string | readonly string[];
  /** One of the command's keys, in full: with the client's `keyPrefix`, if it has one. */
  readonly key?: string;
  /**
   * Loses the next item that `command` fetches: a blocking command such as BRPOP is hit even if it is already waiting,
   * and a reply that is null, an empty list or a stream without entries passes. It needs `command`.
   *
   * With the preset `managed-redis`, it is true by default for blocking commands, pops and reads of streams. It is not for
   * scripts, because a script that writes may well return null.
   */
  readonly consumer?: boolean;
}

/** How long news of a hit may be on its way, as after `spawnSync`. An ignored fault delays the exit by this much. */
const hitMsMax = 1000;

const nameMessage = "a command's name, such as 'incr', or a list of names";
const commandName = v.pipe(v.string(nameMessage), v.regex(/^\S+$/, nameMessage));
const checks = {
  command: v.optional(
    v.union([commandName, v.pipe(v.array(commandName), v.nonEmpty(nameMessage))], nameMessage),
  ),
  key: v.optional(v.string('a string')),
  consumer: v.optional(v.boolean('true or false')),
};
const schema = v.strictObject(checks, 'an object');

/** With `assumesConsumer`, a command such as BRPOP implies `consumer`. @throws {LetoError} LETO_BAD_OPTION */
export function toAim(options: LoseReplyOptions, assumesConsumer = false): Aim {
  const result = v.safeParse(schema, options);
  if (!result.success) throw badOption(optionComplaint(result.issues[0], Object.keys(checks)));
  const { command, key = null, consumer } = result.output;
  if (consumer && command === undefined)
    throw badOption("consumer needs command, as in { command: 'brpop', consumer: true }");
  const commands = command === undefined ? null : [command].flat().map((one) => one.toLowerCase());
  const isImplied = assumesConsumer && (commands?.every(fetchesItems) ?? false);
  return { commands, key, consumer: consumer ?? isImplied };
}

/** Arms a fault. The promise may be ignored, even if it rejects. */
export function loseReply(
  faults: ReplyFaults,
  board: Board,
  fault: ArmedFault,
  warnings: FaultWarnings,
): Promise<string[]> {
  const { aim } = fault;
  const armed = board.isClosing ? Promise.resolve({ hit: 'closed' } as const) : faults.arm(aim);
  const lost = awaitBeforeExit<FaultEnd>(armed, hitMsMax).then((end) => {
    const { hit } = end;
    void warnings.checkEnd(fault, end);
    if (Array.isArray(hit)) return hit;
    const name = aim.commands?.join(' or ') ?? 'command';
    const key = aim.key === null ? '' : ` on the key ${JSON.stringify(aim.key)}`;
    const message = `no reply was lost: no ${name}${key} took effect before the cluster was ${hit}`;
    throw new LetoError(hit === 'reset' ? 'LETO_NODE_STATE' : 'LETO_CLUSTER_GONE', message);
  });
  lost.catch(() => {});
  void warnings.checkNames(fault);
  return lost;
}
