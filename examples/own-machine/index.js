/**
 * Your own state machine on top of leto-cluster's Raft: accounts, with transfers that never overdraw
 * them. Every node applies the same entries in the same order, so all of them refuse the same transfers.
 * Nothing here takes snapshots, so the log only grows.
 */

import { defaultRaftOptions, newMemoryDisk, Raft } from 'leto-cluster/raft';

const ids = ['n1', 'n2', 'n3'];

/** The state machine. It must depend only on the entries: no clock, no randomness. */
class Accounts {
  balances = { ann: 100, bob: 0 };

  apply({ from, to, amount }) {
    if (this.balances[from] < amount) return 'refused';
    this.balances[from] -= amount;
    this.balances[to] += amount;
    return 'done';
  }
}

class Node {
  accounts = new Accounts();
  /** Callbacks that wait for an entry, by index. In real code, a deposed leader must fail them. */
  waiting = new Map();

  constructor(id, prngSeed) {
    this.disk = newMemoryDisk({ voters: ids, learners: [] });
    // With a real disk, report slow writes with `raft.diskWaited`, so that a leader whose disk hangs steps down.
    const options = { ...defaultRaftOptions, id, prngSeed };
    this.raft = new Raft(options, this.disk.load(), 0);
  }

  /** Returns the messages to send. */
  takeTurn(nowMs) {
    this.raft.setClock(nowMs);
    if (this.raft.nextDeadlineMs <= nowMs) this.raft.tick();
    const { persist, messages, committed } = this.raft.drainReady();
    for (const { index, kind, data } of committed) {
      if (kind !== 'command') continue;
      const result = this.accounts.apply(JSON.parse(data));
      this.waiting.get(index)?.(result);
    }
    if (persist) {
      this.disk.write(persist);
      this.raft.persisted();
    }
    return messages;
  }
}

const nodes = new Map(ids.map((id, at) => [id, new Node(id, at)]));
let nowMs = 0;

/** Advances time by a millisecond. Nothing here needs a real clock. */
function step() {
  nowMs += 1;
  const messages = [...nodes.values()].flatMap((node) => node.takeTurn(nowMs));
  for (const message of messages) nodes.get(message.to).raft.step(message);
}

/** Proposes a transfer to the leader, and returns its result once it is committed. */
function transfer(from, to, amount) {
  const isLeader = ({ raft }) => raft.state.leadership !== null;
  while (![...nodes.values()].some(isLeader)) step();
  const leader = [...nodes.values()].find(isLeader);
  const index = leader.raft.propose(JSON.stringify({ from, to, amount }));
  let result = null;
  leader.waiting.set(index, (value) => {
    result = value;
  });
  while (result === null) step();
  return result;
}

console.log('60 from Ann to Bob:', transfer('ann', 'bob', 60));
console.log('60 from Ann to Bob:', transfer('ann', 'bob', 60));
for (let ms = 0; ms < 100; ms += 1) step();
for (const [id, { accounts }] of nodes) console.log(id, accounts.balances);
