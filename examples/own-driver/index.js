/**
 * Three leto-cluster nodes in one file: a minimal driver for a Replica. Its disks are in memory and its
 * network is a function call, so use it as a starting point, not to store real data.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { newMemoryDisk } from 'leto-cluster/raft';
import { defaultReplicaOptions, findCommand, Replica } from 'leto-cluster/replica';

const ids = ['n1', 'n2', 'n3'];
const nodes = new Map(ids.map((id, at) => [id, startNode(id, at)]));
for (const id of ids) takeTurn(id);

function startNode(id, prngSeed) {
  const disk = newMemoryDisk({ voters: ids, learners: [] });
  // With a real disk, report slow writes with the input `diskWaited`, so that a leader whose disk hangs steps down.
  const options = { ...defaultReplicaOptions, id, prngSeed };
  return { disk, replica: new Replica(options, disk.load(), performance.now()) };
}

/** Passes inputs to a node and performs the effects that it returns. A dead node does nothing. */
function takeTurn(id, ...inputs) {
  const node = nodes.get(id);
  if (!node) return;
  const { disk, replica } = node;
  replica.handle({ type: 'clock', nowMs: performance.now() });
  for (const input of inputs) replica.handle(input);
  const { persist, messages, answers, chunkRequests, hasMore } = replica.takeEffects();
  for (const message of messages) soon(message.to, { type: 'message', message });
  for (const { request, outcome } of answers) request.resolve(outcome);
  for (const request of chunkRequests) {
    soon(id, { type: 'chunk', request, chunk: disk.chunkOf(request) });
  }
  if (persist) {
    disk.write(persist); // A file would be written and synced here, before the next line.
    soon(id, { type: 'persisted' });
  }
  if (hasMore) soon(id);
  clearTimeout(node.timer);
  const untilDueMs = Math.max(0, replica.nextDeadlineMs - performance.now());
  node.timer = setTimeout(takeTurn, untilDueMs, id, { type: 'tick' });
}

function soon(id, ...inputs) {
  setImmediate(takeTurn, id, ...inputs);
}

/** Sends a command to the current leader. Resolves with the reply. */
async function run(name, ...args) {
  const command = { spec: findCommand(name), args };
  const client = { lastWriteIndex: 0, readMode: 'linearizable' };
  for (let id = [...nodes.keys()][0]; ; await delay(50)) {
    const outcome = await new Promise((resolve) => {
      soon(id, {
        type: 'request',
        request: { command, client, session: null, resolve },
      });
    });
    if (outcome.type !== 'notLeader') return outcome;
    if (nodes.has(outcome.leader)) id = outcome.leader;
  }
}

console.log(await run('set', 'lamp', 'on'));
const isLeader = (id) => nodes.get(id).replica.raftState.leadership !== null;
nodes.delete(ids.find(isLeader));
console.log('the leader is dead');
console.log(await run('get', 'lamp'));
nodes.clear();
