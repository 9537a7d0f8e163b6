/**
 * The "comeback" scenario: a leader with uncommitted entries is partitioned, replaced and re-elected, as in Figures 7
 * and 8 of the paper. It needs three elections in the right order, which random moves rarely produce.
 */

import type { Prng } from '../../../core/base/index.js';
import type { LabTask } from '../cluster/protocol.js';
import { labLeaderOf } from '../judge/calm-goal.js';
import type { Explorer } from './explorer.js';
import { callsMax, changeLeader, echoTo, preferring, spread } from './moves.js';
import { attackOnWeakSpot, canWin, mayVoteFor, votersFor } from './weak-spots.js';

function* writeSome(explorer: Explorer, id: string, count: number): LabTask<void> {
  for (let left = count; left > 0 && explorer.moment.calls.length < callsMax; left -= 1) {
    if (explorer.node(id).role === 'leader') yield* explorer.write(id, 'x');
  }
}

/** Makes the leader append entries that reach only a minority. */
function* leadInVain(explorer: Explorer, prng: Prng, id: string): LabTask<void> {
  if (prng.chance(0.25)) {
    yield* writeSome(explorer, id, 1);
    yield* spread(explorer, prng, id, explorer.majority);
  }
  yield* writeSome(explorer, id, prng.pick([1, 2, 2, 3]));
  const minority = prng.shuffle(explorer.peersOf(id)).slice(0, explorer.majority - 2);
  for (const peer of minority) if (prng.chance(0.7)) yield* explorer.replicate(id, peer);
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
  yield* writeSome(explorer, node.id, prng.pick([0, 1, 1, 1, 1, 2]));
  if (prng.chance(0.5)) return node.id;
  for (const voter of voters.slice(0, explorer.majority - 1))
    yield* explorer.replicate(node.id, voter);
  if (explorer.powers.reads) yield* explorer.take({ type: 'get', node: old, key: 'x' });
  return node.id;
}

export function* comeback(explorer: Explorer, prng: Prng): LabTask<void> {
  explorer.keepsCopies = true;
  if (!labLeaderOf(explorer.moment)) yield* changeLeader(explorer, prng);
  const old = labLeaderOf(explorer.moment)?.id;
  if (old === undefined) return;
  yield* leadInVain(explorer, prng, old);
  const successor = yield* replace(explorer, prng, old);
  if (successor === null) return;
  if (prng.chance(0.6)) {
    const hasNews = explorer.node(successor).commitIndex > explorer.node(old).commitIndex;
    if (hasNews) yield* explorer.take({ type: 'heartbeat', node: successor });
    yield* explorer.replicate(successor, old);
  }
  const others = prng.shuffle(explorer.peersOf(old, successor));
  yield* explorer.elect(old, [successor, ...others]);
  if (explorer.node(old).role !== 'leader') return;
  yield* writeSome(explorer, old, prng.pick([0, 1, 1]));
  if (prng.chance(0.7)) yield* echoTo(explorer, prng, old);
  if (prng.chance(0.3)) yield* explorer.replicate(old, successor);
  yield* attackOnWeakSpot(explorer);
  yield* spread(explorer, prng, old, explorer.majority - 1);
  yield* attackOnWeakSpot(explorer);
}
