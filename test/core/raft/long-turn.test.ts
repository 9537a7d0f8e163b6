/**
 * Tests long turns. Before a node runs a command that may outlast an election timeout, it sends a
 * LongTurn message, and its peers extend their timeouts by the announced time.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appendEntries, appendEntriesReply, longTurn, ofType, preVote } from './messages.ts';
import { makeLeader, Node, n1, n2, n3 } from './node.ts';

/** Returns a follower whose leader n1 has just announced that it will be busy for 2 seconds. */
function waitingFollower(): Node {
  const node = new Node({ id: n2 });
  node.step(appendEntries(n1, n2, 1), longTurn(n1, n2, 1, 2000));
  node.run();
  return node;
}

/** Returns whether the node would vote in the next term now. */
function wouldVote(node: Node): boolean {
  node.step(preVote(n3, node.id, node.state.currentTerm + 1, [9, 9]));
  return ofType(node.run(), 'PreVoteReply')[0]?.voteGranted === true;
}

test('a follower neither campaigns nor grants PreVotes while it waits for the leader to finish a long-running command', () => {
  const node = waitingFollower();
  node.wait(2250);
  assert.equal(node.state.role, 'follower');
  assert.equal(wouldVote(node), false);
  node.wait(50);
  assert.equal(wouldVote(node), true);
  node.wait(300);
  assert.equal(node.state.role, 'preCandidate');
});

test("a heartbeat restores a follower's normal election timeout after the leader had warned of a long-running command", () => {
  const node = waitingFollower();
  node.wait(100);
  node.step(appendEntries(n1, n2, 1));
  node.wait(600);
  assert.equal(node.state.role, 'preCandidate');
});

test('a follower stops waiting for its leader to finish a long-running command once the leader disconnects', () => {
  const node = waitingFollower();
  node.raft.peerLost(n3);
  node.wait(600);
  assert.equal(node.state.role, 'follower');
  node.raft.peerLost(n1);
  node.wait(600);
  assert.equal(node.state.role, 'preCandidate');
});

test('a follower stops waiting for its leader to finish a long-running command once a new term begins', () => {
  const node = waitingFollower();
  node.step(appendEntries(n3, n2, 2));
  node.wait(600);
  assert.equal(node.state.role, 'preCandidate');
});

test('a follower extends its election timeout for a long-running command only if the warning comes from its current leader', () => {
  for (const message of [longTurn(n3, n2, 1, 2000), longTurn(n1, n2, 0, 2000)]) {
    const node = new Node({ id: n2 });
    node.step(appendEntries(n1, n2, 1), message);
    node.wait(600);
    assert.equal(node.state.role, 'preCandidate');
  }
});

test('a leader announces the expected duration of a long-running command to all peers, capped at longTurnMsMax', () => {
  const node = new Node({ options: { longTurnMsMax: 1000 } });
  makeLeader(node);
  node.raft.announceLongTurn(800.2);
  assert.deepEqual(ofType(node.run(), 'LongTurn'), [
    longTurn(n1, n2, 1, 801),
    longTurn(n1, n3, 1, 801),
  ]);
  node.raft.announceLongTurn(1e9);
  assert.equal(ofType(node.run(), 'LongTurn')[0]?.forMs, 1000);
});

test('a leader sends any heartbeats that are due before it warns its peers of a long-running command', () => {
  const node = new Node();
  makeLeader(node);
  node.raft.announceLongTurn(800);
  node.raft.announceLongTurn(200);
  node.setClock(node.state.nowMs + node.options.heartbeatIntervalMs);
  node.raft.tick();
  const messages = node.run();
  const types = messages.map(({ type }) => type);
  assert.deepEqual(types, ['AppendEntries', 'AppendEntries', 'LongTurn', 'LongTurn']);
  assert.equal(ofType(messages, 'LongTurn')[0]?.forMs, 1000);
});

test('a leader extends its CheckQuorum deadline by the expected duration of a long-running command (6.2)', () => {
  const node = new Node();
  makeLeader(node);
  node.raft.announceLongTurn(2000);
  node.run();
  node.wait(2500);
  assert.equal(node.state.role, 'leader');
  node.wait(100);
  assert.equal(node.state.role, 'follower');
});

test('a leader extends its CheckQuorum deadline again when it warns its peers of a second, longer-running command (6.2)', () => {
  const node = new Node();
  makeLeader(node);
  node.raft.announceLongTurn(400);
  node.run();
  node.raft.announceLongTurn(5000);
  node.run();
  node.wait(5000);
  assert.equal(node.state.role, 'leader');
});

test('an isolated leader steps down even if it keeps extending its CheckQuorum deadline for long-running commands (6.2)', () => {
  const node = new Node({ options: { longTurnMsMax: 2000 } });
  makeLeader(node);
  for (let turn = 0; turn < 2; turn += 1) {
    node.raft.announceLongTurn(2000);
    node.run();
    node.wait(1500);
  }
  assert.equal(node.state.role, 'follower');
});

test('a leader does not step down during consecutive long-running commands if a follower replies between them', () => {
  const node = new Node();
  makeLeader(node);
  for (let turn = 0; turn < 5; turn += 1) {
    node.step(appendEntriesReply(n2, n1, 1, { round: turn + 1, match: 1 }));
    node.raft.announceLongTurn(2000);
    node.run();
    node.wait(1500);
  }
  assert.equal(node.state.role, 'leader');
});

test('a leader postpones its CheckQuorum step-down when a follower warns that a long-running command will delay its replies (6.2)', () => {
  const follower = new Node({ id: n2 });
  follower.step(appendEntries(n1, n2, 1));
  follower.raft.announceLongTurn(2000);
  const [message] = ofType(follower.run(), 'LongTurn');
  assert.deepEqual(message, longTurn(n2, n1, 1, 2000));
  const leader = new Node();
  makeLeader(leader);
  leader.step(message as NonNullable<typeof message>);
  leader.wait(2500);
  assert.equal(leader.state.role, 'leader');
});

test('if a leader and a follower both announce long-running commands, the quorum check waits for the longer one (6.2)', () => {
  const node = new Node();
  makeLeader(node);
  node.step(longTurn(n2, n1, 1, 2000));
  node.raft.announceLongTurn(100);
  node.run();
  node.wait(2500);
  assert.equal(node.state.role, 'leader');
});

test('a leader does not extend its read lease when it warns its peers of a long-running command (6.4.1)', () => {
  const node = new Node();
  makeLeader(node);
  node.step(appendEntriesReply(n2, n1, 1, { round: 1, match: 1 }));
  node.run();
  node.raft.announceLongTurn(2000);
  node.run();
  node.setClock(node.state.nowMs + 300);
  node.raft.requestRead(1, 'lease');
  node.run();
  assert.deepEqual(node.readResults, []);
});
