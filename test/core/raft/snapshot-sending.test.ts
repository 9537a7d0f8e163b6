/** Tests how a leader sends its snapshot to a peer that needs compacted entries (Figure 5.3). */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Cluster, clusterOf, clusterWith, emptyNode } from './cluster.ts';
import {
  appendEntriesReply,
  installSnapshotReply,
  ofType,
  readIndex,
  readIndexReply,
  theOnly,
} from './messages.ts';
import { makeLeader, Node, n1, n2, n3, n4 } from './node.ts';
import { answerHeartbeats, data, leader, numbersOf, progressOf } from './snapshot-leader.ts';

test('a leader sends its snapshot to a peer whose next entry has been compacted (Figure 5.3)', () => {
  const node = leader();
  const message = theOnly(node.run(), 'InstallSnapshot');
  assert.equal(message.to, n2);
  assert.equal(message.term, 2);
  assert.deepEqual(message.snapshot, node.store.state.snapshot);
  assert.deepEqual(message.chunk, node.store.chunks[0]);
  assert.equal(progressOf(node).mode, 'snapshot');
});

test('a leader requests a snapshot chunk from its disk once, and sends it when the read completes', () => {
  const node = leader();
  assert.deepEqual(ofType(node.take(), 'InstallSnapshot'), []);
  assert.deepEqual(node.chunkRequests, [{ peer: n2, snapshotIndex: 9, number: 0 }]);
  assert.deepEqual(ofType(node.take(), 'InstallSnapshot'), []);
  assert.equal(node.chunkRequests.length, 1, 'it is asked once');
  node.readChunks();
  assert.deepEqual(numbersOf(node.take()), [0]);
});

test('once a peer has installed the snapshot, the leader sends the entries that follow it (5.1)', () => {
  const node = leader();
  node.run();
  node.raft.propose('x');
  assert.ok(ofType(node.run(), 'AppendEntries').every(({ to }) => to === n3));
  node.step(appendEntriesReply(n2, n1, 2, { match: 9 }));
  const [message] = ofType(node.run(), 'AppendEntries').filter(({ to }) => to === n2);
  assert.equal(message?.prevLogIndex, 9);
  assert.equal(message?.prevLogTerm, 1);
  assert.deepEqual(
    message?.entries.map(({ index }) => index),
    [10, 11, 12],
  );
  const { mode, matchIndex, sending } = progressOf(node);
  assert.deepEqual(
    { mode, matchIndex, sending },
    { mode: 'replicate', matchIndex: 9, sending: null },
  );
});

test('a lost snapshot chunk is resent after an election timeout, and then with exponential backoff (chapter 5)', () => {
  const node = leader();
  node.run();
  for (const waitMs of [350, 350, 350, 650, 650, 650, 1250, 1250, 1250, 1250]) {
    assert.deepEqual(numbersOf(answerHeartbeats(node, waitMs - 50)), []);
    assert.deepEqual(numbersOf(answerHeartbeats(node, 50)), [0]);
  }
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  assert.deepEqual(numbersOf(node.run()), [1, 2]);
  assert.deepEqual(numbersOf(answerHeartbeats(node, 350)), [1], 'progress ends the backoff');
});

test('a leader does not resend an unacknowledged snapshot chunk to a peer that answers no heartbeats (chapter 5)', () => {
  const node = leader({ options: { checkQuorum: false } });
  node.run();
  for (let beat = 0; beat < 100; beat += 1) {
    node.wait(50);
    assert.deepEqual(numbersOf(node.run()), []);
  }
  assert.deepEqual(numbersOf(answerHeartbeats(node, 300)), [], 'the peer needs time to write it');
});

test('a leader ignores an InstallSnapshotReply from another term or for another snapshot (chapter 5)', () => {
  const node = leader();
  node.run();
  node.step(installSnapshotReply(n2, n1, 1, 9, 1), installSnapshotReply(n2, n1, 2, 7, 1));
  assert.deepEqual(numbersOf(node.run()), []);
  assert.equal(progressOf(node).sending?.ackedChunks, 0);
});

test('a leader restarts a snapshot transfer from the first chunk if the peer has lost the chunks received so far (chapter 5)', () => {
  const node = leader();
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  node.run();
  node.step(installSnapshotReply(n2, n1, 2, 9, 0));
  assert.deepEqual(numbersOf(node.run()), [0]);
});

test('a leader resends a snapshot chunk that was already acknowledged if the peer asks for it again, as after a crash (chapter 5)', () => {
  const chunks = Array.from({ length: 6 }, (_, number) => `chunk ${number}`);
  const node = leader({ chunks });
  node.run();
  for (const nextChunk of [0, 1, 2, 4]) node.step(installSnapshotReply(n2, n1, 2, 9, nextChunk));
  node.run();
  assert.equal(progressOf(node).sending?.ackedChunks, 4);
  node.step(installSnapshotReply(n2, n1, 2, 9, 2));
  assert.deepEqual(numbersOf(node.run()), [], 'the reply may be late itself');
  assert.deepEqual(numbersOf(answerHeartbeats(node, 350)), [2]);
});

test('during a snapshot transfer, the peer still receives heartbeats, with prevLogIndex 0 and no entries (3.4)', () => {
  const node = leader();
  node.run();
  for (let beat = 0; beat < 5; beat += 1) {
    node.wait(50);
    const [heartbeat] = ofType(node.run(), 'AppendEntries').filter(({ to }) => to === n2);
    assert.equal(heartbeat?.prevLogIndex, 0);
    assert.equal(heartbeat?.prevLogTerm, 0);
    assert.deepEqual(heartbeat?.entries, []);
  }
});

test('a peer that answers heartbeats counts toward the CheckQuorum majority, even while it is receiving a snapshot (6.2)', () => {
  const node = leader();
  node.run();
  for (let beat = 0; beat < 40; beat += 1) {
    node.wait(50);
    const round = node.state.leadership?.rounds.latest ?? 0;
    node.step(appendEntriesReply(n2, n1, 2, { round }));
    node.run();
  }
  assert.equal(node.state.role, 'leader');
  assert.equal(progressOf(node).mode, 'snapshot', 'they say nothing of its log');
});

test('a peer counts toward the majority that confirms a read, even while it is receiving a snapshot (6.4)', () => {
  const node = leader();
  node.run();
  node.step(readIndex(n3, n1, 2, 70));
  const { round } = ofType(node.run(), 'AppendEntries')[0] ?? { round: 0 };
  node.step(appendEntriesReply(n2, n1, 2, { round }));
  assert.deepEqual(node.run(), [readIndexReply(n1, n3, 2, 70, 11)]);
});

/**
 * A leader normally keeps its snapshot while it is sending it to a peer, but replaces it if its log has reached half of
 * `logBytesMax`. These options force that case.
 */
const replacing = { trailingBytesMax: 0, logBytesMax: 1 };

test('if the leader replaces its snapshot during a transfer, it sends the new one from the first chunk (chapter 5)', () => {
  const node = leader({ options: replacing });
  node.run();
  node.snapshot('new,', 'and shorter');
  assert.equal(node.state.snapshot.index, 11);
  node.step(installSnapshotReply(n2, n1, 2, 9, 1));
  const message = theOnly(node.run(), 'InstallSnapshot');
  assert.equal(message.snapshot.index, 11);
  assert.equal(message.chunk.number, 0);
  assert.equal(message.chunk.data, 'new,');
});

test('if a peer has acknowledged no part of a snapshot, the leader switches to sending a newer one (chapter 5)', () => {
  const node = leader({ options: replacing });
  node.run();
  node.snapshot('new,', 'and shorter');
  assert.equal(theOnly(answerHeartbeats(node, 350), 'InstallSnapshot').snapshot.index, 11);
});

test('a leader does not send a chunk of its old snapshot if it took a new snapshot while reading the chunk (chapter 5)', () => {
  const node = leader({ options: replacing });
  node.take();
  const [request] = node.chunkRequests;
  const chunk = node.store.chunks[0];
  assert.ok(request && chunk);
  node.chunkRequests.length = 0;
  node.snapshot('new');
  node.raft.sendChunk(request, chunk);
  const message = theOnly(node.run(), 'InstallSnapshot');
  assert.equal(message.snapshot.index, 11);
});

test('a deposed leader does not send a snapshot chunk whose disk read completes late', () => {
  const node = leader();
  node.take();
  const [request] = node.chunkRequests;
  const chunk = node.store.chunks[0];
  assert.ok(request && chunk);
  node.step(appendEntriesReply(n3, n1, 3, { round: 0 }));
  node.raft.sendChunk(request, chunk);
  assert.deepEqual(ofType(node.take(), 'InstallSnapshot'), []);
});

test('a leader starts a snapshot transfer when it compacts entries that it has not yet sent to a slow peer (chapter 5)', () => {
  const node = new Node({ options: { trailingBytesMax: 0, inflightMessagesMax: 1 } });
  makeLeader(node);
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 1 }));
  node.run();
  for (let write = 0; write < 5; write += 1) {
    node.raft.propose('x');
    node.run();
  }
  node.step(appendEntriesReply(n3, n1, 1, { match: 6 }));
  node.run();
  assert.equal(progressOf(node).mode, 'replicate');
  node.snapshot('all');
  assert.deepEqual(numbersOf(node.run()), []);
  assert.equal(progressOf(node).mode, 'snapshot');
});

test('compacting entries that are already in flight to a peer does not trigger a snapshot transfer', () => {
  const node = new Node({ options: { trailingBytesMax: 0 } });
  makeLeader(node);
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 1 }));
  node.run();
  node.raft.propose('x');
  node.run();
  node.step(appendEntriesReply(n3, n1, 1, { match: 2 }));
  node.run();
  node.snapshot('all');
  node.wait(50);
  node.run();
  assert.equal(progressOf(node).mode, 'replicate');
  node.step(appendEntriesReply(n2, n1, 1, { match: 2, round: 2 }));
  node.run();
  assert.equal(progressOf(node).matchIndex, 2);
});

test('a slightly lagging peer catches up without a snapshot, from the entries kept after compaction', () => {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  cluster.isolate(n3);
  for (let write = 0; write < 10; write += 1) cluster.leader.raft.propose('x');
  cluster.settle();
  cluster.leader.snapshot('all');
  cluster.heal();
  cluster.advance(200);
  assert.equal(cluster.member(n3).state.commitIndex, 11);
  assert.deepEqual(cluster.member(n3).restored, []);
});

/** Returns a cluster in which n3 is cut off while the others write and n1 compacts its log. */
function withOneBehind(): Cluster {
  const cluster = clusterWith(
    Array.from({ length: 3 }, () => ({ options: { trailingBytesMax: 0 } })),
  );
  cluster.elect(n1);
  cluster.isolate(n3);
  for (let write = 0; write < 10; write += 1) cluster.leader.raft.propose(`write ${write}`);
  cluster.advance(100);
  cluster.leader.snapshot(...data);
  return cluster;
}

test('a follower that missed compacted entries catches up from a snapshot', () => {
  const cluster = withOneBehind();
  cluster.heal();
  cluster.advance(1500);
  const third = cluster.member(n3);
  assert.deepEqual(third.restored, ['one,two,three']);
  assert.equal(third.state.commitIndex, 11);
  cluster.leader.raft.propose('more');
  cluster.advance(100);
  assert.equal(third.committed.at(-1)?.data, 'more');
});

test('a snapshot transfer completes when the network alternately drops and duplicates messages', () => {
  const cluster = withOneBehind();
  cluster.heal();
  const counts = new Map<string, number>();
  for (let turn = 0; turn < 600; turn += 1) {
    // Advance the clock directly, because `cluster.advance` would deliver every message before the test could drop or
    // duplicate it.
    cluster.nowMs += 10;
    for (const member of cluster.members) {
      member.setClock(cluster.nowMs);
      member.tick();
    }
    cluster.collect();
    cluster.network = cluster.network.flatMap((message) => {
      const kind = `${message.type} ${message.from}>${message.to}`;
      const count = (counts.get(kind) ?? 0) + 1;
      counts.set(kind, count);
      return count % 2 === 1 ? [] : [message, message];
    });
    cluster.deliver();
  }
  assert.ok((counts.get('InstallSnapshot n1>n3') ?? 0) > data.length);
  assert.deepEqual(cluster.member(n3).restored, ['one,two,three']);
  assert.equal(cluster.member(n3).state.commitIndex, cluster.leader.state.commitIndex);
});

test('a snapshot transfer completes even if the follower crashes six times during it', () => {
  const cluster = withOneBehind();
  const third = cluster.member(n3);
  cluster.heal();
  let crashes = 0;
  for (let turn = 0; turn < 300 && third.restored.length === 0; turn += 1) {
    cluster.nowMs += 10;
    for (const member of cluster.members) {
      member.setClock(cluster.nowMs);
      member.tick();
    }
    cluster.collect();
    while (cluster.deliver() > 0) {
      const written = third.state.staging?.writtenChunks ?? 0;
      if (written === 0 || crashes >= 6) continue;
      third.restart();
      crashes += 1;
    }
  }
  assert.equal(crashes, 6);
  assert.deepEqual(third.restored, ['one,two,three']);
});

test('a follower catches up even if the leader changes in the middle of a snapshot transfer', () => {
  const cluster = withOneBehind();
  cluster.member(n2).snapshot('the same ', 'in other pieces');
  cluster.heal();
  const third = cluster.member(n3);
  for (let ms = 0; ms < 2000 && !third.state.staging; ms += 10) {
    cluster.nowMs += 10;
    for (const member of cluster.members) {
      member.setClock(cluster.nowMs);
      member.tick();
    }
    cluster.collect();
    for (let hop = 0; hop < 20 && !third.state.staging; hop += 1) cluster.deliver();
  }
  assert.ok(third.state.staging, 'it is in the middle');
  cluster.isolate(n1);
  cluster.drop();
  cluster.elect(n2);
  cluster.advance(1000);
  assert.deepEqual(third.restored, ['the same in other pieces']);
});

test('a server that joins after log compaction receives the snapshot and the current configuration', () => {
  const cluster = withOneBehind();
  cluster.heal();
  cluster.advance(1500);
  cluster.join(emptyNode(n4));
  cluster.leader.raft.proposeChange({ type: 'addLearner', id: n4 });
  cluster.advance(500);
  const joined = cluster.member(n4);
  assert.deepEqual(joined.restored, ['one,two,three']);
  assert.deepEqual(joined.state.configuration, { voters: [n1, n2, n3], learners: [n4] });
  assert.equal(joined.state.commitIndex, cluster.leader.state.commitIndex);
});
