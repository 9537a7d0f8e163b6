/**
 * The random search for bugs in a student's Raft is made of moves: short scenarios, such as electing a new leader. A
 * move does nothing when the cluster's state does not allow it.
 *
 * The search for bugs tries to reach a state, and does not expect particular messages. For example, to make a node the
 * leader, the search delivers whatever messages that node sends. A scenario that waited for RequestVote would test
 * nothing on a node that sends PreVote first.
 */

import type { Prng } from '../../../core/base/index.ts';
import type { LabTask } from '../cluster/protocol.ts';
import type { WaitingMessage } from '../cluster/state.ts';
import type { Explorer } from './explorer.ts';

export type Move = (explorer: Explorer, prng: Prng) => LabTask<void>;

/** The maximum number of delayed messages that one move delivers. */
export const echoesMax = 3;

/** Picks a random item, usually from the first non-empty list and occasionally from a later one. */
export function preferring<Item>(prng: Prng, ...lists: (readonly Item[])[]): Item | undefined {
  const filled = lists.filter((list) => list.length > 0);
  const list = filled.find(() => prng.chance(0.8)) ?? filled.at(-1);
  return list && prng.pick(list);
}

export function deliverable(explorer: Explorer): WaitingMessage[] {
  return explorer.moment.messages.filter(({ dest }) => explorer.node(dest).isRunning);
}
