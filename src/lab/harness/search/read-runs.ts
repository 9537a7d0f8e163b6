/** Scenarios that aim at mistakes of nodes that serve reads outside their log, or pass requests on to the leader. */

import { isCustomBody, type LabTask } from '../cluster/protocol.ts';
import type { WaitingMessage } from '../cluster/state.ts';
import type { Explorer } from './explorer.ts';
import { readKeys } from './probes.ts';
import {
  type AimedRuns,
  allInStep,
  leadWithout,
  messagesTo,
  type PlainRun,
  replicateWithout,
  restartEach,
  writeWithout,
} from './script-steps.ts';

/** The most messages that a read at a follower may take. */
const readStepsMax = 12;

function get(explorer: Explorer, node: string): LabTask<void> {
  return explorer.take({ type: 'get', node, key: 'x' });
}

function* deliverAll(explorer: Explorer, messages: readonly WaitingMessage[]): LabTask<void> {
  for (const message of messages) yield* explorer.deliver(message);
}

/** Sends a client's request to a follower. Returns the message in which it passes the request on to n1, if it does. */
function* forwardOf(
  explorer: Explorer,
  request: LabTask<void>,
): LabTask<WaitingMessage | undefined> {
  const { lastSent } = explorer;
  yield* request;
  return messagesTo(explorer, 'n1', lastSent).find(({ body }) => isCustomBody(body));
}

/** n1 has been replaced when it gets a read, and then the replies to what it had sent for an earlier one. */
function confirmationsAreOld(fromEarlierTerm: boolean): PlainRun {
  return function* (explorer) {
    yield* allInStep(explorer);
    const { lastSent } = explorer;
    yield* get(explorer, 'n1');
    yield* explorer.fireTimer('n1');
    yield* explorer.deliverSince(lastSent);
    const replies = messagesTo(explorer, 'n1', lastSent);
    if (fromEarlierTerm) {
      yield* restartEach(explorer, ['n1']);
      yield* leadWithout(explorer, null, 'n1');
    }
    yield* leadWithout(explorer, 'n1', 'n2');
    yield* get(explorer, 'n1');
    yield* deliverAll(explorer, replies);
  };
}

/** Only n2 still follows n1, and confirms that twice. */
const confirmationComesTwice: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* explorer.elect('n3', ['n4', 'n5']);
  yield* explorer.write('n3', 'x');
  for (const peer of ['n4', 'n5']) yield* explorer.replicate('n3', peer);
  const { lastSent } = explorer;
  yield* get(explorer, 'n1');
  yield* explorer.fireTimer('n1');
  explorer.keepsCopies = true;
  yield* explorer.settle(['n1', 'n2'], lastSent);
  yield* explorer.settle(['n1', 'n2'], lastSent);
};

/** The follower n3 has an entry that it does not know to be committed, and gets no AppendEntries during the read. */
const followerIsUnaware: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* writeWithout(explorer, 'n2', 'n1');
  const { lastSent } = explorer;
  yield* get(explorer, 'n3');
  for (let count = 0; count < readStepsMax; count += 1) {
    const next = explorer.moment.messages.find(
      ({ number, dest, body }) =>
        number > lastSent && (dest !== 'n3' || body.type !== 'AppendEntries'),
    );
    if (next) yield* explorer.deliver(next);
  }
};

/** The follower n3 asks a new leader, which does not know yet that the last write is committed. */
const followerAsksNewLeader: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* explorer.elect('n2', ['n3']);
  const heartbeat = yield* explorer.appendEntries('n2', 'n3');
  if (heartbeat) yield* explorer.deliver(heartbeat);
  const { lastSent } = explorer;
  yield* get(explorer, 'n3');
  yield* explorer.settle(['n2', 'n3'], lastSent);
};

/** After a restart, the follower n3 gets the messages of an earlier read again. */
const followerGetsOldAnswer: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  const { lastSent } = explorer;
  explorer.keepsCopies = true;
  yield* get(explorer, 'n3');
  yield* explorer.settle(['n1', 'n3'], lastSent);
  const old = messagesTo(explorer, 'n3', lastSent);
  yield* restartEach(explorer, ['n3']);
  yield* deliverAll(explorer, old);
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* get(explorer, 'n3');
  yield* deliverAll(explorer, old);
};

/** The replaced leader n1 gets a read, then a follower's earlier read again, and then a late reply for that one. */
const forwardedReadComesTwice: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  const forward = yield* forwardOf(explorer, get(explorer, 'n3'));
  if (!forward) return;
  const { lastSent } = explorer;
  yield* explorer.deliver(forward, { keepsCopy: true });
  yield* explorer.settle(['n1', 'n3'], lastSent);
  yield* deliverAll(explorer, messagesTo(explorer, 'n2', lastSent));
  const late = messagesTo(explorer, 'n1', lastSent);
  yield* leadWithout(explorer, 'n1', 'n2');
  yield* get(explorer, 'n1');
  yield* deliverAll(explorer, [forward, ...late]);
};

/** A write that n2 has passed on arrives again, after a later write and a restart of the leader. */
const forwardComesTwice: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  const forward = yield* forwardOf(explorer, explorer.write('n2', 'x'));
  if (!forward) return;
  yield* explorer.deliver(forward, { keepsCopy: true });
  yield* replicateWithout(explorer, null, 'n1');
  yield* restartEach(explorer, ['n1']);
  yield* leadWithout(explorer, null, 'n1');
  yield* explorer.deliver(forward);
  yield* replicateWithout(explorer, null, 'n1');
  yield* readKeys(explorer, 'n1', ['x']);
};

/** A client repeats a read at n1, which has logged the first copy but has since been replaced. */
const readIsRepeated: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* leadWithout(explorer, 'n1', 'n2');
  yield* get(explorer, 'n1');
  yield* explorer.retry('n1', explorer.moment.calls.at(-1)?.command);
};

export const readRuns: AimedRuns = {
  kv: [
    [3, confirmationsAreOld(false)],
    [3, confirmationsAreOld(true)],
    [3, followerIsUnaware],
    [3, followerAsksNewLeader],
    [3, followerGetsOldAnswer],
    [3, forwardComesTwice],
    [3, forwardedReadComesTwice],
    [5, confirmationComesTwice],
  ],
  retries: [[3, readIsRepeated]],
};
