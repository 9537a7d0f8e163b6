/** Tests that followers must catch up while no client writes, and that the report names what was not sent again. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type AppendEntriesBody, likelyCause, PaperRaft } from '../../../src/lab/harness/index.ts';
import { caught } from './counted-nodes.ts';
import { EmptyHeartbeats } from './empty-heartbeats.ts';
import { deliver, elected, electWith, runSteps, setAt, written } from './short-steps.ts';
import { SnapshotRaft } from './snapshot-raft.ts';

const idle = { type: 'calm', goal: 'leader', catchesUp: true, dropsMessages: true } as const;

class AnnouncesCommitOnce extends PaperRaft {
  #announced: Record<string, number> = {};

  override send(dest: string, body: Parameters<PaperRaft['send']>[1]): void {
    const isRepeat = body.type === 'AppendEntries' && this.#announced[dest] === this.commitIndex;
    if (body.type === 'AppendEntries') this.#announced[dest] = this.commitIndex;
    super.send(dest, isRepeat ? { ...(body as AppendEntriesBody), leaderCommit: 0 } : body);
  }
}

/** Sends each snapshot once, and again only when a client writes. */
class SendsSnapshotOnce extends SnapshotRaft {
  #sentAt: Record<string, number> = {};

  override sendSnapshot(peer: string): void {
    const { currentTerm: term, id: leaderId, lastLogIndex } = this;
    const heartbeat = { term, leaderId, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
    if (this.#sentAt[peer] !== lastLogIndex) super.sendSnapshot(peer);
    else this.send(peer, { type: 'AppendEntries', ...heartbeat, entries: [] });
    this.#sentAt[peer] = lastLogIndex;
  }
}

for (const [what, NodeClass, stage, cause] of [
  [
    'an entry',
    EmptyHeartbeats,
    'replication',
    /^n1 has an entry at index 1 that n2 lacks, but keeps sending it heartbeats without that entry\.$/,
  ],
  [
    'its commitIndex',
    AnnouncesCommitOnce,
    'replication',
    /^n\d has committed index 1, but sends n\d heartbeats with leaderCommit 0 and prevLogIndex \d\.$/,
  ],
  ['a snapshot', SendsSnapshotOnce, 'snapshots', /^n1 sends n\d no InstallSnapshot, although/],
] as const) {
  test(`a leader that does not resend ${what} fails with every seed, and is told so`, () => {
    for (const seed of [1, 2, 3]) {
      const { failure } = caught(NodeClass, stage, seed) ?? assert.fail(`seed ${seed} misses it`);
      assert.equal(failure.harm.guarantee, 'progress');
      assert.match(failure.cause?.text ?? '', cause);
    }
  });
}

test('a new write hides a lost entry that an idle period shows', () => {
  assert.deepEqual(runSteps([...written, { ...idle, goal: 'write' }], EmptyHeartbeats).harms, []);
  assert.equal(
    runSteps([...written, idle], EmptyHeartbeats).harms[0]?.text,
    'In 5 s without faults or new requests, n3 did not apply the log up to index 1.',
  );
});

test('a leader that gives up on a lost reply is told to send the entry again', () => {
  const arrivals = ['n2', 'n3'].map((id) => deliver('n1', id, 'AppendEntries'));
  const steps = [...elected, setAt('n1', '1'), ...arrivals, idle];
  const { records, harms } = runSteps(steps, EmptyHeartbeats);
  assert.equal(
    harms[0] && likelyCause(records, harms[0])?.text,
    'n1 has no confirmation of index 1 from n2, but does not send it that entry again.',
  );
});

test('an idle leader need not commit an entry of an earlier term, and no client sends anything', () => {
  const { harms, moment } = runSteps([...written, ...electWith('n2', 'n3'), idle]);
  assert.deepEqual(harms, []);
  assert.equal(moment.nodes[1]?.commitIndex, 0);
  assert.equal(moment.calls.length, 1);
});
