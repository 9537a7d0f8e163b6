/**
 * Limits the work of a command or transaction, measured in visits: one element touched, about a microsecond. Every node
 * runs each write, and replays it after a restart, so no write may take long, even if it names a large key many times
 * or is a long transaction. Scripts are metered more finely, in commands/scripts/command-steps.ts.
 */

import { errorReply, type Reply } from '../../base/index.ts';
import type { Args } from '../arguments/arguments.ts';
import { type Command, type CommandSpec, mayGrowMemory } from '../command-spec/command.ts';
import type { Store } from '../store/store.ts';
import { stepsPerVisit, tooManyVisits } from '../store/work-meter.ts';
import { estimatedVisits } from './estimated-visits.ts';
import { mayMultiply } from './growth.ts';

/** Replies take memory, so each reply item adds this much to a transaction's count of elements touched. */
const visitsPerItem = 4;
/** The cost, in Lua interpreter steps, of processing one element of a collection rather than just reading it. */
export const stepsPerSlowVisit = 64;

/** Runs a command and adds its estimated work to `store.scripts.spentSteps`. Refuses it if it would take too long. */
export function runCounted(spec: CommandSpec, store: Store, args: Args, nowMs: number): Reply {
  const visits = estimatedVisits(spec, store, args);
  const { visitsMax } = store.owner.rules;
  if (visits > visitsMax) return errorReply(tooManyVisits(visitsMax));
  store.scripts.spentSteps += stepsPerSlowVisit * visits;
  return spec.run(store, args, nowMs);
}

/** Counts the items in a reply, including nested ones. */
function itemsIn(reply: Reply): number {
  if (reply.type === 'map')
    return reply.pairs.reduce((sum, [, value]) => sum + 1 + itemsIn(value), 0);
  if (reply.type !== 'array') return 1;
  return reply.items.reduce((sum, item) => sum + itemsIn(item), 1);
}

/** Writes other than scripts that touch at most this many elements may run past a transaction's work limit. */
const fewVisitsMax = 1024;

function isQuick({ kind, group }: CommandSpec, visits: number): boolean {
  return kind === 'write' && group !== 'scripting' && visits <= fewVisitsMax;
}

function tooLong(visitsMax: number): string {
  return `ERR the transaction is too long: it looks at more than ${visitsMax} elements`;
}

/** Tracks the cumulative cost of a transaction's commands, and enforces the limit on it. */
export class TransactionVisits {
  #visits = 0;
  /** The elements touched by small writes, which may still run after the transaction has exceeded its work limit. */
  #lateVisits = 0;
  readonly #usedBytesMax: number;

  constructor({ owner: { rules, usedBytes } }: Store) {
    this.#usedBytesMax = rules.countsSizes
      ? usedBytes + rules.grownBytesMax
      : Number.POSITIVE_INFINITY;
  }

  /** Returns an error if the estimated cost of the whole transaction exceeds the limit, and null otherwise. */
  static refusalOf(commands: readonly Command[], store: Store): Reply | null {
    let visits = 0;
    for (const { spec, args, database = 0 } of commands)
      visits += args.length + estimatedVisits(spec, store.owner.database(database), args);
    const { visitsMax } = store.owner.rules;
    return visits > visitsMax
      ? errorReply(`${tooLong(visitsMax)}, so nothing of it has run`)
      : null;
  }

  /**
   * Runs one command of a transaction. If earlier commands did far more work than estimated and exceeded the
   * transaction's work limit, only small writes still run, and other commands get an error reply.
   */
  run(command: Command, store: Store, run: () => Reply): Reply {
    const { spec, args } = command;
    const visits = estimatedVisits(spec, store, args);
    this.#visits += args.length + visits;
    const { visitsMax, countsSizes, grownBytesMax } = store.owner.rules;
    if (this.#visits > visitsMax) {
      // Small writes still run after the transaction has exceeded its work limit. Thousands of them could take long
      // too, so their total has a separate limit.
      this.#lateVisits += isQuick(spec, visits) ? visits : 0;
      const isLate = countsSizes && visits > 0 && this.#lateVisits > visitsMax;
      if (isLate || !isQuick(spec, visits)) return errorReply(tooLong(visitsMax));
    }
    const isFull = store.owner.usedBytes > this.#usedBytesMax;
    if (isFull && mayMultiply(spec) && mayGrowMemory(command))
      return errorReply(
        `ERR the transaction has stored more than ${grownBytesMax} bytes; split it`,
      );
    const { scripts } = store;
    const spentBefore = scripts.spentSteps;
    const reply = run();
    this.#visits += visitsPerItem * itemsIn(reply);
    this.#visits += (scripts.spentSteps - spentBefore) / stepsPerVisit;
    scripts.spentSteps += stepsPerSlowVisit * visits;
    return reply;
  }
}
