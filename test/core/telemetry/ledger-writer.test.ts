/** Tests what a node records in its ledger (the history of each log entry) after it handles a batch of inputs. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Ledger, type MarkKind } from '../../../src/core/control/index.ts';
import { defaultRaftOptions, type LogIndex } from '../../../src/core/raft/index.ts';
import { Replica } from '../../../src/core/replica/index.ts';
import { LedgerWriter } from '../../../src/core/telemetry/ledger-writer.ts';
import { newMachine } from '../../helpers/machines.ts';
import { request } from '../../node/runtime/requests.ts';
import { appendEntries } from '../raft/messages.ts';
import { entriesOf, type NodeSetup, n1, n2, storeOf } from '../raft/node.ts';
import { connection, replicaDefaults } from '../replica/replica-node.ts';

/** Node n1 with a ledger (the history of each log entry). A test feeds it one batch of inputs at a time. */
class Turns {
  readonly ledger = new Ledger();
  readonly replica: Replica;
  readonly #writer: LedgerWriter;
  #nowMs = 0;

  constructor(setup: NodeSetup) {
    const own = { ...replicaDefaults, id: n1, prngSeed: 1, maxMemoryBytes: 1e9 };
    const { state } = storeOf(setup);
    // These entries hold no valid commands, so turn them into no-ops.
    const entries = state.entries.map((entry) => ({ ...entry, kind: 'noop' as const }));
    this.replica = new Replica(
      { ...defaultRaftOptions, ...own },
      { ...state, entries },
      0,
      newMachine(),
    );
    this.#writer = new LedgerWriter(this.ledger, this.replica.raftState, () => this.#nowMs, String);
  }

  take(...inputs: Parameters<Replica['handle']>[0][]) {
    this.#nowMs += 1;
    for (const input of inputs) this.replica.handle(input);
    const effects = this.replica.takeEffects();
    this.#writer.turnTaken(this.replica, effects);
    return effects;
  }

  kindsOf(index: number): MarkKind[] {
    return this.ledger.read(index).marks.map(({ kind }) => kind);
  }
}

/** Returns n1 as the only voter, and so as the leader. */
function leader(): Turns {
  const turns = new Turns({ voters: [n1] });
  turns.take({ type: 'electionTimeout' });
  turns.take({ type: 'persisted' });
  turns.take({ type: 'persisted' });
  return turns;
}

test("a leader's telemetry records that a client's write was proposed, synced, committed, applied and answered", () => {
  const turns = leader();
  const client = { ...connection(), port: 50_000 };
  const last = turns.replica.raftState.log.lastIndex;
  turns.take({ type: 'request', request: request(client, 'set k v') });
  const index = (last + 1) as LogIndex;
  assert.deepEqual(turns.ledger.read(index).client, { port: 50_000, reply: null });
  turns.take({ type: 'persisted' });
  assert.deepEqual(turns.ledger.read(index).client, { port: 50_000, reply: 'simple' });
  assert.deepEqual(turns.kindsOf(index), ['began', 'proposed', 'synced', 'committed', 'applied']);
  const committed = turns.ledger.read(index).marks.find(({ kind }) => kind === 'committed');
  assert.deepEqual([committed?.nodes, committed?.term], [0b1, 1]);
});

test("a follower's telemetry records the 500 entries of one AppendEntries as a single index range", () => {
  const turns = new Turns({ log: [1], currentTerm: 2 });
  const entries = entriesOf(
    Array.from({ length: 500 }, () => 2),
    2,
  );
  turns.take({ type: 'message', message: appendEntries(n2, n1, 2, { prev: [1, 1], entries }) });
  turns.take({ type: 'persisted' });
  assert.deepEqual(turns.kindsOf(300), ['began', 'received', 'synced']);
  const [, received] = turns.ledger.read(300).marks;
  assert.deepEqual([received?.from, received?.to], [2, 501]);
});

test("a follower's telemetry records both the truncation of a conflicting log entry and the arrival of its replacement", () => {
  const turns = new Turns({ log: [1, 1, 1], currentTerm: 2 });
  const entries = entriesOf([2], 2);
  turns.take({ type: 'message', message: appendEntries(n2, n1, 2, { prev: [1, 1], entries }) });
  turns.take({ type: 'persisted' });
  assert.deepEqual(turns.kindsOf(2), ['began', 'recovered', 'dropped', 'received', 'synced']);
  assert.deepEqual(turns.kindsOf(3), ['began', 'recovered', 'dropped']);
});

test("a follower's telemetry records no log entry events for heartbeats", () => {
  const turns = new Turns({ log: [1], currentTerm: 2 });
  const heartbeat = {
    type: 'message',
    message: appendEntries(n2, n1, 2, { prev: [1, 1] }),
  } as const;
  turns.take(heartbeat);
  const before = turns.kindsOf(1);
  for (let count = 0; count < 5; count += 1) turns.take(heartbeat);
  assert.deepEqual(turns.kindsOf(1), before);
});
