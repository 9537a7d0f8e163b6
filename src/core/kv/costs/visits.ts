/**
 * Limits how many parts of the store a command looks at. Every node runs a write, and runs it again after a restart,
 * so none may take long: neither one that names a large key again and again, nor a long transaction. What a script may
 * do is counted finer, in scripts/command-steps.ts.
 */

import { type ByteString, errorReply, type Reply } from '../../base/index.js';
import { type Command, type CommandSpec, mayGrowMemory } from '../spec/command.js';
import { stepsPerVisit, tooManyVisits } from '../store/found-work.js';
import type { Store } from '../store/store.js';
import { foreseenVisits } from './foreseen-visits.js';
import { mayMultiply } from './growth.js';

/** What a command returns costs memory as well. */
const visitsPerItem = 4;
/** How many steps of a script take as long as a visit that does more than to read. */
export const stepsPerSlowVisit = 64;

/** Runs a command, and adds to `spentSteps` how long it takes when that is long for its arguments. */
export function runCounted(
  spec: CommandSpec,
  store: Store,
  args: readonly ByteString[],
  nowMs: number,
): Reply {
  const visits = foreseenVisits(spec, store, args);
  const { visitsMax } = store.owner.rules;
  if (visits > visitsMax) return errorReply(tooManyVisits(visitsMax));
  store.scripts.spentSteps += stepsPerSlowVisit * visits;
  return spec.run(store, args, nowMs);
}

/** Returns the number of parts of a reply. */
function itemsIn(reply: Reply): number {
  if (reply.type === 'map')
    return reply.pairs.reduce((sum, [, value]) => sum + 1 + itemsIn(value), 0);
  if (reply.type !== 'array') return 1;
  return reply.items.reduce((sum, item) => sum + itemsIn(item), 1);
}

/** A plain write that looks at no more than this still runs at the end of a transaction that was too long. */
const fewVisitsMax = 1024;

function isQuick({ kind, group }: CommandSpec, visits: number): boolean {
  return kind === 'write' && group !== 'scripting' && visits <= fewVisitsMax;
}

function tooLong(visitsMax: number): string {
  return `ERR the transaction is too long: it looks at more than ${visitsMax} elements`;
}

/** Counts what the commands of a transaction look at. */
export class TransactionVisits {
  #visits = 0;
  /** Those of the quick writes that came beyond the limit. */
  #lateVisits = 0;
  readonly #usedBytesMax: number;

  constructor({ owner: { rules, usedBytes } }: Store) {
    this.#usedBytesMax = rules.countsSizes
      ? usedBytes + rules.grownBytesMax
      : Number.POSITIVE_INFINITY;
  }

  /** Returns the error with which all of a transaction is refused, or null. */
  static refusalOf(commands: readonly Command[], store: Store): Reply | null {
    let visits = 0;
    for (const { spec, args, database = 0 } of commands)
      visits += args.length + foreseenVisits(spec, store.owner.database(database), args);
    const { visitsMax } = store.owner.rules;
    return visits > visitsMax
      ? errorReply(`${tooLong(visitsMax)}, so nothing of it has run`)
      : null;
  }

  /**
   * Runs a command of a transaction. When those before it have made or returned far more than could be foreseen, only
   * quick writes run.
   */
  run(command: Command, store: Store, run: () => Reply): Reply {
    const { spec, args } = command;
    const visits = foreseenVisits(spec, store, args);
    this.#visits += args.length + visits;
    const { visitsMax, countsSizes, grownBytesMax } = store.owner.rules;
    if (this.#visits > visitsMax) {
      // Thousands of quick writes add up too.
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
