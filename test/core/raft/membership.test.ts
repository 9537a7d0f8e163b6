/** Tests single-server membership changes (4.1). See also learners.test.ts and removal.test.ts. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeConfiguration, type LogIndex, nodeId } from '../../../src/core/raft/index.ts';
import { clusterOf, emptyNode } from './cluster.ts';
import { addVoter, change, configurationEntry, leader, refusalOf } from './members.ts';
import { appendEntries, appendEntriesReply } from './messages.ts';
import { entriesOf, makeLeader, Node, n1, n2, n3, n4, n5 } from './node.ts';

test('a membership change is appended to the log as a configuration entry (4.1)', () => {
  const node = leader();
  assert.deepEqual(node.raft.proposeChange({ type: 'remove', id: n3 }), { index: 2 });
  const entry = node.state.log.entryAt(2 as LogIndex);
  assert.equal(entry?.kind, 'configuration');
  assert.deepEqual(decodeConfiguration(entry?.data ?? ''), { voters: [n1, n2], learners: [] });
});

test('a server takes its list of voters from the latest configuration in its log, committed or not (4.1)', () => {
  const node = leader({ voters: [n1, n2, n3, n4, n5] });
  node.step(appendEntriesReply(n4, n1, 1, { match: 1 }));
  node.run();
  node.raft.proposeChange({ type: 'remove', id: n5 });
  assert.deepEqual(node.state.configuration.voters, [n1, n2, n3, n4]);
  assert.equal(node.state.commitIndex, 1);
});

test('a follower uses a configuration as soon as its entry arrives (4.1)', () => {
  const node = new Node({ log: [1] });
  const entries = [configurationEntry(2, 1, [n1, n2])];
  node.step(appendEntries(n2, n1, 1, { prev: [1, 1], entries }));
  assert.deepEqual(node.state.configuration.voters, [n1, n2]);
  node.run();
  assert.deepEqual(node.events.at(-1), {
    type: 'configurationChanged',
    index: 2,
    voters: [n1, n2],
    learners: [],
  });
});

test('a server falls back to the previous configuration when a configuration entry is truncated (4.1)', () => {
  const node = new Node({ log: [1] });
  const entries = [configurationEntry(2, 1, [n1, n2]), ...entriesOf([1], 3)];
  node.step(appendEntries(n2, n1, 1, { prev: [1, 1], entries }));
  node.step(appendEntries(n3, n1, 2, { prev: [1, 1], entries: entriesOf([2], 2) }));
  assert.deepEqual(node.state.configuration.voters, [n1, n2, n3]);
  node.run();
  const last = node.events.filter(({ type }) => type === 'configurationChanged').at(-1);
  assert.deepEqual(last, {
    type: 'configurationChanged',
    index: 0,
    voters: [n1, n2, n3],
    learners: [],
  });
});

test('after a truncation, a server uses the latest configuration entry that remains in its log (4.1)', () => {
  const node = new Node({ log: [1] });
  const entries = [configurationEntry(2, 1, [n1, n2]), configurationEntry(3, 1, [n1, n2, n4])];
  node.step(appendEntries(n2, n1, 1, { prev: [1, 1], entries }));
  assert.deepEqual(node.state.configuration.voters, [n1, n2, n4]);
  node.step(appendEntries(n2, n1, 2, { prev: [2, 1], entries: entriesOf([2], 3) }));
  assert.deepEqual(node.state.configuration.voters, [n1, n2]);
});

test('a node restarts with the latest configuration in its log (4.1)', () => {
  const node = leader();
  node.raft.proposeChange({ type: 'remove', id: n3 });
  node.run();
  node.restart();
  assert.deepEqual(node.state.configuration.voters, [n1, n2]);
});

test('a membership change is committed by a majority of the new configuration (4.1)', () => {
  const grown = leader({ voters: [n1, n2, n3], learners: [n4] });
  grown.step(appendEntriesReply(n4, n1, 1, { match: 1 }));
  grown.run();
  grown.raft.proposeChange({ type: 'promote', id: n4 });
  grown.run();
  grown.step(appendEntriesReply(n2, n1, 1, { match: 2 }));
  assert.equal(grown.state.commitIndex, 1, 'two of four');
  grown.step(appendEntriesReply(n4, n1, 1, { match: 2 }));
  assert.equal(grown.state.commitIndex, 2);
  const shrunk = leader();
  shrunk.raft.proposeChange({ type: 'remove', id: n3 });
  shrunk.run();
  shrunk.step(appendEntriesReply(n3, n1, 1, { match: 2 }));
  assert.equal(shrunk.state.commitIndex, 1, 'one of two: who leaves does not count');
  shrunk.step(appendEntriesReply(n2, n1, 1, { match: 2 }));
  assert.equal(shrunk.state.commitIndex, 2);
});

test('a membership change is refused until the previous change is committed (4.1)', () => {
  const node = leader();
  node.raft.proposeChange({ type: 'addLearner', id: n4 });
  node.run();
  assert.equal(refusalOf(node, { type: 'addLearner', id: n5 }), 'notReady');
  assert.equal(refusalOf(node, { type: 'remove', id: n3 }), 'notReady');
  node.step(appendEntriesReply(n2, n1, 1, { match: 2 }));
  assert.equal(refusalOf(node, { type: 'addLearner', id: n5 }), null);
});

test('a new leader refuses membership changes until its no-op is committed (4.1, erratum)', () => {
  const node = new Node();
  makeLeader(node);
  assert.equal(refusalOf(node, { type: 'remove', id: n3 }), 'notReady');
  node.step(appendEntriesReply(n2, n1, 1, { match: 1 }));
  assert.equal(refusalOf(node, { type: 'remove', id: n3 }), null);
});

test('a new leader refuses membership changes while one from the previous leader is still uncommitted (4.1)', () => {
  const node = new Node({ log: [1] });
  const entries = [configurationEntry(2, 1, [n1, n2, n3, n4])];
  node.step(appendEntries(n2, n1, 1, { prev: [1, 1], entries }));
  node.run();
  makeLeader(node);
  assert.equal(refusalOf(node, { type: 'remove', id: n3 }), 'notReady');
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 2, { match: 2 }));
  assert.equal(
    refusalOf(node, { type: 'remove', id: n3 }),
    'notReady',
    'an older term commits with it',
  );
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 2, { match: 3 }));
  assert.equal(refusalOf(node, { type: 'remove', id: n3 }), null);
});

test("a new leader's membership change wins over an uncommitted one made by the isolated old leader (4.1, erratum)", () => {
  // In a cluster of four, n1 adds n5 as a learner, but only n1 has that entry. Then n2 is elected and removes n1.
  // test/core/scenarios/erratum.txt shows the same race with a new voter, where it could create two disjoint majorities.
  const cluster = clusterOf(4);
  cluster.join(emptyNode(n5));
  cluster.elect(n1);
  cluster.advance(100);
  cluster.isolate(n1);
  cluster.member(n1).raft.proposeChange({ type: 'addLearner', id: n5 });
  cluster.elect(n2);
  cluster.advance(100);
  change(cluster, { type: 'remove', id: n1 });
  cluster.heal();
  cluster.advance(2000);
  assert.deepEqual(cluster.leader.state.configuration.voters, [n2, n3, n4]);
  assert.deepEqual(cluster.leader.state.configuration.learners, []);
  assert.equal(cluster.member(n5).state.log.lastIndex, 0);
});

test('proposing a membership change on a follower fails with notLeader (4.1)', () => {
  assert.equal(refusalOf(new Node(), { type: 'remove', id: n3 }), 'notLeader');
});

test('a membership change that is already in effect appends no entry (4.1)', () => {
  const node = leader({ voters: [n1, n2, n3], learners: [n4] });
  const { lastIndex } = node.state.log;
  for (const one of [
    { type: 'addLearner', id: n2 },
    { type: 'addLearner', id: n4 },
    { type: 'promote', id: n2 },
    { type: 'remove', id: n5 },
  ] as const) {
    assert.deepEqual(node.raft.proposeChange(one), { index: 0 }, `${one.type} ${one.id}`);
  }
  assert.equal(node.state.log.lastIndex, lastIndex);
});

test('the last voter cannot be removed (4.1)', () => {
  const node = new Node({ voters: [n1], learners: [n2] });
  makeLeader(node);
  node.run();
  assert.equal(refusalOf(node, { type: 'remove', id: n1 }), 'lastVoter');
  assert.equal(refusalOf(node, { type: 'remove', id: n2 }), null);
});

test('a leader resets matchIndex to 0 for a server that is removed and added again', () => {
  const node = leader();
  node.raft.propose('x');
  node.run();
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 2 }));
  node.run();
  node.raft.proposeChange({ type: 'remove', id: n3 });
  node.run();
  node.step(appendEntriesReply(n2, n1, 1, { match: 3 }));
  // n3 is added again right after its removal commits, before the leader does any other work. n3 may come back with an
  // empty disk, so its old matchIndex must not be reused.
  node.raft.proposeChange({ type: 'addLearner', id: n3 });
  assert.equal(node.state.leadership?.progress.get(n3)?.matchIndex, 0);
  node.run();
  assert.equal(refusalOf(node, { type: 'promote', id: n3 }), 'notReady');
});

test('a server that lost its disk can be replaced by one with a new id, which receives the whole log (3.8)', () => {
  const cluster = clusterOf(3);
  cluster.elect(n1);
  for (let write = 0; write < 5; write += 1) cluster.leader.raft.propose(`write ${write}`);
  cluster.advance(100);
  cluster.isolate(n3);
  change(cluster, { type: 'remove', id: n3 });
  addVoter(cluster, n4);
  assert.deepEqual(cluster.leader.state.configuration.voters, [n1, n2, n4]);
  const { commitIndex } = cluster.leader.state;
  assert.equal(cluster.member(n4).state.commitIndex, commitIndex);
  assert.equal(cluster.member(n4).committed.length, commitIndex);
});

test('a leader whose own removal has just committed refuses further membership changes (4.2.2)', () => {
  const node = leader();
  node.raft.proposeChange({ type: 'remove', id: n1 });
  node.run();
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 2 }));
  assert.equal(node.state.role, 'leader', 'it steps down at the end of this turn');
  assert.equal(refusalOf(node, { type: 'addLearner', id: n1 }), 'notReady');
});

test('a joining server takes no snapshot until it has received a configuration (5.1)', () => {
  const node = emptyNode(n4);
  node.step(appendEntries(n1, n4, 1, { entries: entriesOf([1, 1]), commit: 2 }));
  node.run();
  assert.ok(!node.raft.maySnapshot, 'it would name nobody');
  const entries = [configurationEntry(3, 1, [n1, n4])];
  node.step(appendEntries(n1, n4, 1, { prev: [2, 1], entries, commit: 3 }));
  node.run();
  assert.ok(node.raft.maySnapshot);
});

test("a member's address is stored when it joins, survives promotion, and can be changed (4.1)", () => {
  const node = leader();
  const commitAll = () => {
    node.run();
    for (const peer of [n2, n3, n4]) {
      node.step(appendEntriesReply(peer, n1, 1, { round: 2, match: node.state.log.lastIndex }));
    }
    node.run();
  };
  node.raft.proposeChange({ type: 'addLearner', id: n4, address: 'here:1' });
  commitAll();
  assert.deepEqual(node.state.configuration.addresses, { n4: 'here:1' });
  assert.deepEqual(node.raft.proposeChange({ type: 'addLearner', id: n4, address: 'here:1' }), {
    index: 2,
  });
  node.raft.proposeChange({ type: 'promote', id: n4 });
  commitAll();
  node.raft.proposeChange({ type: 'addLearner', id: n4, address: 'there:1' });
  commitAll();
  const { configuration } = node.state;
  assert.deepEqual(configuration.voters, [n1, n2, n3, n4], 'it is a voter still');
  assert.deepEqual(configuration.addresses, { n4: 'there:1' });
  node.raft.proposeChange({ type: 'remove', id: n4 });
  assert.deepEqual(node.state.configuration.addresses, {});
});

const initialAddresses = { n1: 'a:1', n2: 'a:2', n3: 'a:3' };

test('a membership change is refused with addressTaken if two members would share an address', () => {
  const node = leader({ addresses: initialAddresses });
  const { lastIndex } = node.state.log;
  for (const id of [n3, n4]) {
    assert.equal(refusalOf(node, { type: 'addLearner', id, address: 'a:2' }), 'addressTaken');
  }
  assert.deepEqual(node.raft.proposeAddresses({ n3: 'a:2' }), { refusal: 'addressTaken' });
  assert.deepEqual(node.raft.proposeAddresses({ n4: 'a:4' }), { refusal: 'notMember' });
  assert.equal(node.state.log.lastIndex, lastIndex);
});

test('proposeAddresses changes several addresses in one entry, and leaves the membership unchanged (4.1)', () => {
  const node = leader({ addresses: initialAddresses });
  assert.deepEqual(node.raft.proposeAddresses({ n2: 'a:2' }), { index: 0 }, 'in force already');
  assert.deepEqual(node.raft.proposeAddresses({ n2: 'a:3', n3: 'b:3' }), { index: 2 });
  const addresses = { n1: 'a:1', n2: 'a:3', n3: 'b:3' };
  assert.deepEqual(node.state.configuration, { voters: [n1, n2, n3], learners: [], addresses });
  assert.deepEqual(node.raft.proposeAddresses({ n2: 'b:2' }), { refusal: 'notReady' });
  assert.equal(refusalOf(node, { type: 'remove', id: n3 }), 'notReady', 'one at a time');
});

test('only a leader that has committed an entry in its term may propose new member addresses (4.1, erratum)', () => {
  const node = new Node({ addresses: initialAddresses });
  assert.deepEqual(node.raft.proposeAddresses({ n2: 'b:2' }), { refusal: 'notLeader' });
  makeLeader(node);
  assert.deepEqual(node.raft.proposeAddresses({ n2: 'b:2' }), { refusal: 'notReady' });
});

test('adding a 65th member is refused with tooManyMembers', () => {
  const learners = Array.from({ length: 61 }, (_, at) => nodeId(`n${at + 4}`));
  const node = leader({ learners });
  assert.equal(refusalOf(node, { type: 'addLearner', id: nodeId('n65') }), 'tooManyMembers');
  assert.equal(refusalOf(node, { type: 'addLearner', id: n4 }), null, 'a member already');
});

test('a cluster grows from 1 to 5 voters and shrinks to 3 without losing a write', () => {
  const cluster = clusterOf(1);
  cluster.elect(n1);
  const written: string[] = [];
  const write = () => {
    written.push(`write ${written.length}`);
    cluster.leader.raft.propose(written.at(-1) ?? '');
  };
  for (const id of [n2, n3, n4, n5]) {
    write();
    addVoter(cluster, id);
    write();
  }
  assert.deepEqual(cluster.leader.state.configuration.voters, [n1, n2, n3, n4, n5]);
  for (const id of [n1, n2]) {
    write();
    change(cluster, { type: 'remove', id });
    cluster.advance(1000);
    write();
  }
  cluster.advance(500);
  assert.deepEqual(cluster.leader.state.configuration.voters, [n3, n4, n5]);
  for (const id of [n3, n4, n5]) {
    const commands = cluster.member(id).committed.filter(({ kind }) => kind === 'command');
    assert.deepEqual(
      commands.map((entry) => entry.data),
      written,
    );
  }
});
