/** Reports a leader's commits and the nodes that store them: every commit at low rates, and a sample under load. */

import type { NodeEvent } from '../control/index.ts';
import type { RaftState } from '../raft/index.ts';
import { holdersOf } from './holders.ts';

/** Commit events are rate-limited, but this many commits in quick succession are all reported. */
const burstMax = 5;
/** Under sustained load, one commit event is emitted per this much real time. */
const intervalMs = 1000;

export class CommitSampler {
  #commitIndex = 0;
  /** Rate limiter state: the real time from which `burstMax` commit events in a row may be emitted again. */
  #settledAtMs = 0;

  /** Returns an event for a leader's new commit, unless rate-limited. Call it after each batch of Raft inputs. */
  take(raft: Readonly<RaftState>, nowMs: () => number): readonly NodeEvent[] {
    if (raft.commitIndex === this.#commitIndex) return [];
    this.#commitIndex = raft.commitIndex;
    if (!raft.leadership || !this.#maySpend(nowMs())) return [];
    return [committedEvent(raft)];
  }

  #maySpend(nowMs: number): boolean {
    const settledAtMs = Math.max(nowMs, this.#settledAtMs) + intervalMs;
    if (settledAtMs > nowMs + burstMax * intervalMs) return false;
    this.#settledAtMs = settledAtMs;
    return true;
  }
}

function committedEvent(raft: Readonly<RaftState>): NodeEvent {
  const { commitIndex: index, configuration, currentTerm: term } = raft;
  const voters = configuration.voters.length;
  const reason = { type: 'stored', storedBy: holdersOf(raft), voters } as const;
  return { type: 'entryCommitted', index, term, reason };
}
