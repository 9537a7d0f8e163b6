/** What a random run may do after any input to a node, in the middle of whatever scenario it plays. */

import type { Prng } from '../../../core/base/index.ts';
import type { LabTask } from '../cluster/protocol.ts';
import { bringsSnapshot, installsSnapshot, snapshotIndexOf } from '../cluster/snapshots.ts';
import type { LabTurn } from '../cluster/state.ts';
import { sharedLength } from '../judge/entries.ts';
import { hasChanged } from '../judge/safety-judge.ts';
import { readAt } from './clients.ts';
import type { Coverage } from './coverage.ts';
import type { Explorer } from './explorer.ts';
import { preferring } from './move.ts';
import { attackOnWeakSpot, restartUnsaved } from './weak-spots.ts';

type Interruption = (turn: LabTurn) => LabTask<void>;

/** The lab cannot tell whether a custom field is right, but a wrong one does most harm beside entries that will go. */
function savesBesideWrongLog({ before, after }: LabTurn, { moment }: Explorer): boolean {
  if (before.disk.custom === after.disk.custom) return false;
  return moment.nodes.some(
    ({ log, commitIndex }) =>
      sharedLength(after.log, log) < Math.min(after.log.length, commitIndex),
  );
}

/** Repeats an earlier request, mostly at a leader that has just been elected or has logged another. */
function retryInterruption(explorer: Explorer, prng: Prng): Interruption {
  const chance = prng.pick([0, 0.1, 0.3]);
  return function* (turn) {
    const { calls } = explorer.moment;
    const { id, role } = turn.after;
    if (calls.length === 0 || !hasChanged(turn)) return;
    if (!prng.chance(role === 'leader' ? chance : chance / 4)) return;
    const writes = calls.filter(({ command }) => command.op === 'set');
    const call = preferring(prng, prng.chance(0.4) ? calls.slice(-2) : writes, calls);
    yield* explorer.retry(id, call?.command);
  };
}

/** Asks a node for a snapshot when it has applied more. Then it may restart, or get a message that has become stale. */
function snapshotInterruption(explorer: Explorer, prng: Prng): Interruption {
  const leaderChances = { snapshot: prng.pick([0.3, 0.7, 1]), restart: 0 };
  const otherChances = { snapshot: prng.pick([0, 0.3, 1]), restart: prng.pick([0, 0, 0.3]) };
  const echoChance = prng.pick([0, 0.3, 0.7]);
  return function* (turn) {
    const { id, role, lastApplied } = turn.after;
    if (lastApplied <= turn.before.lastApplied || turn.input.body.type === 'Init') return;
    const chances = role === 'leader' ? leaderChances : otherChances;
    if (!installsSnapshot(turn) && prng.chance(chances.snapshot))
      yield* explorer.takeSnapshots([id]);
    const isCompacted = snapshotIndexOf(explorer.node(id)) === lastApplied;
    if (isCompacted && prng.chance(chances.restart))
      yield* explorer.take({ type: 'restart', node: id });
    if (prng.chance(echoChance)) yield* echoStale(explorer, prng, id);
  };
}

/** Delivers an old snapshot, or old entries that the node's own snapshot covers. */
function* echoStale(explorer: Explorer, prng: Prng, id: string): LabTask<void> {
  const covered = snapshotIndexOf(explorer.node(id));
  const waiting = explorer.moment.messages.filter(({ dest }) => dest === id);
  const message = preferring(
    prng,
    waiting.filter(({ body }) => bringsSnapshot(body)),
    waiting.filter(({ body }) => body.type === 'AppendEntries' && body.prevLogIndex < covered),
  );
  if (message) yield* explorer.exchange(message);
}

export function interruptionOf(explorer: Explorer, coverage: Coverage, prng: Prng): Interruption {
  const { restarts, reads } = explorer.powers;
  // Each chance is often 0, because a long scenario needs to be left alone to reach its end.
  const chances = {
    rareInput: prng.pick([0, 0, 0.1, 0.5]),
    riskyRestart: restarts ? prng.pick([0, 0.2, 1]) : 0,
    staleRead: reads ? prng.pick([0, 0.3]) : 0,
  };
  const retry = explorer.powers.retries ? retryInterruption(explorer, prng) : null;
  const compact = explorer.powers.snapshots ? snapshotInterruption(explorer, prng) : null;
  return function* (turn) {
    const { after } = turn;
    if (compact) yield* compact(turn);
    if (retry) yield* retry(turn);
    if (restarts && prng.chance(0.8) && savesBesideWrongLog(turn, explorer)) {
      yield* explorer.take({ type: 'restart', node: after.id });
      // A node reports a fresh state at Init, so what it has restored shows only at its next input.
      yield* explorer.fireTimer(after.id);
    }
    if (hasChanged(turn)) {
      if (prng.chance(chances.riskyRestart)) yield* restartUnsaved(explorer);
      yield* attackOnWeakSpot(explorer);
    }
    const isStale = explorer.moment.nodes.some(
      ({ lastApplied }) => lastApplied > after.lastApplied,
    );
    if (isStale && prng.chance(chances.staleRead)) yield* readAt(explorer, prng, after.id, 'x');
    yield* coverage.interrupt(turn, explorer, prng, chances.rareInput);
  };
}
