/**
 * The state machine's side of snapshots (dissertation chapter 5): serializes the state a chunk at a time, and restores
 * it from received chunks. Storing and sending the chunks is in src/core/raft/snapshots.
 */

import { assertPresent } from '../base/index.ts';
import { type StateMachine, StateMachineRestorer, type StateMachineSnapshot } from '../kv/index.ts';
import type { Raft, RaftState, SnapshotChunk } from '../raft/index.ts';
import { LongTurns } from './long-turns.ts';
import type { ReplicaOptions } from './replica-options.ts';

/**
 * Takes the node's own snapshot slice by slice while writes continue, and restores a snapshot that
 * a leader sends into a second state machine, which replaces the first one when it is complete.
 */
export class Snapshots {
  readonly #raft: Raft;
  readonly #chunkBytesMax: number;
  readonly #longTurns: LongTurns;
  readonly #newRestorer: () => StateMachineRestorer;
  #own: { readonly slices: StateMachineSnapshot; readonly staging: RaftState['staging'] } | null =
    null;
  #restorer: StateMachineRestorer | null = null;

  /** State machines restored from snapshots copy their settings, such as the session limit, from `machine`. */
  constructor(raft: Raft, options: ReplicaOptions, machine: StateMachine) {
    this.#raft = raft;
    this.#chunkBytesMax = options.snapshotChunkBytesMax;
    this.#longTurns = new LongTurns(options, raft);
    const {
      sessions: { countMax },
      keyspace: { keysInOneMapMax },
      ruleSets,
    } = machine;
    this.#newRestorer = () => new StateMachineRestorer(countMax, ruleSets, keysInOneMapMax);
  }

  begin(machine: StateMachine): void {
    this.#raft.beginSnapshot();
    this.#own = { slices: machine.beginSnapshot(), staging: this.#raft.state.staging };
  }

  /** True while `proceed` must be called in every turn. */
  get isTaking(): boolean {
    return this.#own !== null || this.#longTurns.isAnnouncing;
  }

  /** True when this node is taking a snapshot and Raft is ready for its next chunk. */
  get hasMore(): boolean {
    return this.#own !== null && this.#raft.wantsChunk;
  }

  /** Serializes the next snapshot chunk if Raft has room for it. One per call keeps the event loop responsive. */
  proceed(): void {
    this.#longTurns.beginTurn();
    if (!this.#own) return;
    if (this.#own.staging !== this.#raft.state.staging) {
      // A snapshot from the leader has superseded the local one.
      this.#own.slices.cancel();
      this.#own = null;
    } else if (this.#raft.wantsChunk && this.#longTurns.mayRun(this.#own.slices.estimatedUs)) {
      const { data, isLast } = this.#own.slices.take(this.#chunkBytesMax);
      this.#raft.stageChunk(data, isLast);
      if (isLast) this.#own = null;
    }
  }

  /** Loads chunks of the leader's snapshot into a new state machine. Loading starts over at each chunk 0. */
  receive(chunks: readonly SnapshotChunk[]): void {
    for (const { number, data } of chunks) {
      if (number === 0) this.#restorer = this.#newRestorer();
      this.#restorer?.take(data);
    }
  }

  /** Returns the state machine restored from the leader's snapshot, and cancels any unfinished local snapshot. */
  takeRestored(): StateMachine {
    const restorer = assertPresent(this.#restorer, 'no snapshot was received');
    this.#restorer = null;
    if (this.#own) this.#own.slices.cancel();
    this.#own = null;
    return restorer.finish();
  }
}
