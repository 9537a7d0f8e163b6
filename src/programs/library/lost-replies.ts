/** The library's side of `loseNextReply`. engines/cluster/primary/reply-loss.ts decides which reply is lost. */

import * as v from 'valibot';
import { badOption, LetoError } from '../../core/base/index.ts';
import {
  type Aim,
  type Board,
  type CallRelay,
  type ClientSettings,
  type FaultEnd,
  fetchesItems,
} from '../../engines/cluster/index.ts';
import { MissedFaults } from './missed-faults.ts';
import { awaitBeforeExit, failAtExit, keepAliveDuring } from './open-clusters.ts';
import { optionComplaint, optionsObject } from './option-checks.ts';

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
   * It is true by default for blocking commands, pops and reads of streams. It is not for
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
const schema = v.pipe(optionsObject, v.strictObject(checks));

/** @throws {LetoError} LETO_BAD_OPTION */
function toAim(options: LoseReplyOptions): Aim {
  const result = v.safeParse(schema, options);
  if (!result.success) throw badOption(optionComplaint(result.issues[0], Object.keys(checks)));
  const { command, key = null, consumer } = result.output;
  if (consumer && command === undefined)
    throw badOption("consumer needs command, as in { command: 'brpop', consumer: true }");
  const commands = command === undefined ? null : [command].flat().map((one) => one.toLowerCase());
  const isImplied = commands?.every(fetchesItems) ?? false;
  return { commands, key, consumer: consumer ?? isImplied };
}

/** Knows whether anybody waits for it, and so sees its rejection. */
class WatchedPromise<T> extends Promise<T> {
  static override readonly [Symbol.species] = Promise;
  isWatched = false;

  // biome-ignore lint/suspicious/noThenProperty: it is a promise.
  override then: Promise<T>['then'] = (...handlers) => {
    this.isWatched = true;
    return super.then(...handlers);
  };
}

interface ArmedFault {
  /** Resolves once it is known whether the fault has hit what it should. */
  readonly judged: Promise<unknown>;
  /** Returns the error for a miss that the test has not seen. */
  unseenMiss(): LetoError | null;
  forget(): void;
}

/** The faults that were armed through one cluster object. Their promises may be ignored, and a miss still fails the test. */
export class LostReplies {
  readonly #callRelay: CallRelay;
  readonly #misses: MissedFaults;
  /** The faults that have not hit yet, or have missed. */
  readonly #faults = new Set<ArmedFault>();

  constructor(board: Board, settings: ClientSettings, callRelay: CallRelay) {
    this.#callRelay = callRelay;
    this.#misses = new MissedFaults(board, settings);
  }

  /** `place` is where the user's code has called, because a miss may show only in a later hook. */
  arm(options: LoseReplyOptions, place: string, port?: number): Promise<string[]> {
    const aim = { ...toAim(options), ...(port && { port }) };
    const toError = (problem: string) =>
      new LetoError('LETO_FAULT_MISSED', `loseNextReply() at ${place} ${problem}`);
    const armed = this.#callRelay('loseReply', aim).catch((): FaultEnd => ({ hit: 'closed' }));
    const ended = awaitBeforeExit(armed, hitMsMax);
    const lost = WatchedPromise.withResolvers<string[]>();
    const promise = lost.promise as WatchedPromise<string[]>;
    Promise.prototype.then.call(promise, null, () => {});
    let miss = toError('lost no reply before the process ended');
    let isSeen = () => false;
    const judge = async () => {
      const wrongName = await this.#misses.checkNames(aim);
      const end = wrongName === null ? await ended : null;
      const problem = end ? await this.#misses.checkEnd(aim, end) : wrongName;
      if (problem === null) {
        fault.forget();
        return lost.resolve(end?.hit as string[]);
      }
      miss = toError(problem);
      // Whoever still waits for a fault at a reset has been given up by the test runner, which would not show this error.
      if (typeof end?.hit !== 'string') isSeen = () => promise.isWatched;
      lost.reject(miss);
    };
    const unseenMiss = () => (isSeen() ? null : miss);
    const stopWatchingExit = failAtExit(unseenMiss);
    const forget = () => {
      this.#faults.delete(fault);
      stopWatchingExit();
    };
    const fault: ArmedFault = { judged: judge(), unseenMiss, forget };
    this.#faults.add(fault);
    return promise;
  }

  /**
   * Disarms the faults, and then does `work`.
   * @throws {LetoError} LETO_FAULT_MISSED, after `work`, if a fault has missed and the test has not seen that
   */
  async endBefore(why: 'reset' | 'closed', work: () => Promise<void>): Promise<void> {
    const faults = [...this.#faults];
    if (faults.length === 0) return work();
    // A cluster that is gone has no faults.
    const disarmed = this.#callRelay('disarm', why).catch(() => {});
    await keepAliveDuring(() => Promise.all([disarmed, ...faults.map(({ judged }) => judged)]));
    const [miss] = faults.flatMap((fault) => (this.#faults.has(fault) && fault.unseenMiss()) || []);
    for (const fault of faults) fault.forget();
    await work();
    if (miss) throw miss;
  }
}
