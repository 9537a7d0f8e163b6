/**
 * The "comeback" scenario: a leader with uncommitted entries is partitioned, replaced and re-elected, as in Figures 7
 * and 8 of the paper. It needs three elections in the right order, which random moves rarely produce.
 */

import type { Prng } from '../../../core/base/index.ts';
import type { LabTask } from '../cluster/protocol.ts';
import { labLeaderOf } from '../judge/calm-goal.ts';
import { mayVoteFor, sharedLength } from '../judge/entries.ts';
import { commitAmong, readAt } from './clients.ts';
import { changeLeader, usurp } from './election-moves.ts';
import type { Explorer } from './explorer.ts';
import { preferring } from './move.ts';
import { echoTo, spread } from './moves.ts';
import { replicateWithOverlap } from './probes.ts';
import { attackOnWeakSpot, canWin, votersFor } from './weak-spots.ts';

function* writeSome(explorer: Explorer, id: string, count: number): LabTask<void> {
  for (let left = count; left > 0; left -= 1) {
    if (explorer.node(id).role === 'leader') yield* explorer.write(id, 'x');
  }
}

/** Makes the leader append entries that reach only a minority. */
function* leadInVain(explorer: Explorer, prng: Prng, id: string): LabTask<void> {
  if (prng.chance(0.35)) {
    const { lastSent } = explorer;
    yield* writeSome(explorer, id, 1);
    // Without the replies, the leader does not know how much of its log will survive.
    if (prng.chance(0.5)) yield* explorer.deliverSince(lastSent);
    else yield* spread(explorer, prng, id, explorer.majority);
  }
  yield* writeSome(explorer, id, prng.pick([1, 2, 3, 3, 4]));
  const minority = prng.shuffle(explorer.peersOf(id)).slice(0, explorer.majority - 2);
  for (const peer of minority) if (prng.chance(0.8)) yield* explorer.replicate(id, peer);
}

/** Elects a new leader that lacks the old leader's last entries, and returns its id. */
function* replace(explorer: Explorer, prng: Prng, old: string): LabTask<string | null> {
  const { currentTerm } = explorer.node(old);
  const able = explorer.running.filter(
    (node) => !mayVoteFor(explorer.node(old), node) && canWin(explorer, node),
  );
  const inSameTerm = able.filter((other) => other.currentTerm === currentTerm);
  const node = preferring(prng, inSameTerm, able);
  if (!node) return null;
  const voters = votersFor(explorer, node);
  yield* explorer.elect(node.id, prng.shuffle(voters));
  const heartbeat = prng.chance(0.2) && explorer.newest(node.id, old, 'AppendEntries');
  if (heartbeat) yield* explorer.exchange(heartbeat);
  yield* writeSome(explorer, node.id, prng.pick([0, 1, 1, 1, 1, 2]));
  if (prng.chance(0.5)) return node.id;
  for (const voter of voters.slice(0, explorer.majority - 1))
    yield* explorer.replicate(node.id, voter);
  if (explorer.powers.reads) yield* readAt(explorer, prng, old, 'x');
  return node.id;
}

/** Elects the successor again, so that it has to search for the point at which the old leader's log forks. */
function* repairInLaterTerm(
  explorer: Explorer,
  prng: Prng,
  old: string,
  successor: string,
): LabTask<void> {
  const voters = explorer.peersOf(successor, old);
  for (const node of explorer.powers.restarts ? [old, successor] : [])
    yield* explorer.take({ type: 'restart', node });
  if (voters[0] && !explorer.powers.restarts) yield* explorer.campaign(voters[0]);
  yield* explorer.elect(successor, voters);
  if (prng.chance(0.6)) yield* commitAmong(explorer, prng, successor, voters);
  yield* replicateWithOverlap(explorer, successor, old, 1);
}

/** Usually replaces the old leader's uncommitted entries. If they stay, its return plays Figure 8. */
function* repairOrNot(
  explorer: Explorer,
  prng: Prng,
  old: string,
  successor: string,
): LabTask<void> {
  const forksLate = sharedLength(explorer.node(old).log, explorer.node(successor).log) > 0;
  if (forksLate && prng.chance(0.6)) {
    yield* repairInLaterTerm(explorer, prng, old, successor);
  } else if (prng.chance(0.6)) {
    const hasNews = explorer.node(successor).commitIndex > explorer.node(old).commitIndex;
    if (hasNews) yield* explorer.take({ type: 'heartbeat', node: successor });
    yield* explorer.replicate(successor, old);
    if (hasNews || prng.chance(0.5)) return;
    // Make the repaired log part of a bare majority, so that a committed entry depends on it.
    const isVoter = (id: string) => explorer.node(id).votedFor === successor;
    for (const voter of explorer.peersOf(successor, old).filter(isVoter).slice(1))
      yield* explorer.replicate(successor, voter);
    yield* usurp(explorer, prng);
  }
}

export function* comeback(explorer: Explorer, prng: Prng): LabTask<void> {
  explorer.keepsCopies = true;
  if (!labLeaderOf(explorer.moment)) yield* changeLeader(explorer, prng);
  const old = labLeaderOf(explorer.moment)?.id;
  if (old === undefined) return;
  yield* leadInVain(explorer, prng, old);
  const { log } = explorer.node(old);
  const successor = yield* replace(explorer, prng, old);
  if (successor === null) return;
  yield* repairOrNot(explorer, prng, old, successor);
  const others = prng.shuffle(explorer.peersOf(old, successor));
  yield* explorer.elect(old, [successor, ...others]);
  if (explorer.node(old).role !== 'leader') return;
  // A leader whose log was cut may still count what was confirmed for the entries that it lost.
  const wasCut = sharedLength(log, explorer.node(old).log) < log.length;
  yield* writeSome(explorer, old, wasCut ? 1 : prng.below(2));
  if (prng.chance(0.8)) yield* echoTo(explorer, prng, old);
  if (prng.chance(wasCut ? 0.9 : 0.2)) yield* explorer.replicate(old, successor);
  yield* attackOnWeakSpot(explorer);
  yield* spread(explorer, prng, old, explorer.majority - 1);
  yield* attackOnWeakSpot(explorer);
}
