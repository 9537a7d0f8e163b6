import type { TestContext } from 'node:test';
import { setImmediate as turnOfTheLoop } from 'node:timers/promises';
import { defaultRaftOptions, type NodeId } from '../../../src/core/raft/index.ts';
import { Replica, type ReplicaOptions } from '../../../src/core/replica/index.ts';
import { Driver } from '../../../src/node/runtime/driver.ts';
import { HeldMessages } from '../../../src/node/runtime/held-messages.ts';
import { preVoteReply, requestVoteReply } from '../../core/raft/messages.ts';
import { n1, n2, storeOf } from '../../core/raft/node.ts';
import { replicaDefaults } from '../../core/replica/replica-node.ts';
import { newMachine } from '../../helpers/machines.ts';
import { countUp } from './count-up.ts';
import { FakeHandlers } from './fake-handlers.ts';
import { ManualClock } from './manual-clock.ts';

/**
 * Starts a driver (the loop that feeds a node its inputs and carries out its output) for n1, in a cluster with the
 * given voters.
 */
export function drive(
  t: TestContext,
  voters: readonly NodeId[] = [n1],
  given: Partial<ReplicaOptions> = {},
) {
  const clock = new ManualClock();
  const handlers = new FakeHandlers();
  const own = { ...replicaDefaults, id: n1, prngSeed: 1, maxMemoryBytes: 1e9 };
  const options = { ...defaultRaftOptions, ...own, ...given };
  const replica = new Replica(options, storeOf({ voters }).state, 0, newMachine());
  const held = new HeldMessages(countUp());
  const driver = new Driver(replica, clock, held, handlers);
  clock.onAdvance = () => driver.clockChanged();
  driver.start();
  t.after(() => driver.stop());
  return { clock, handlers, replica, driver, held };
}

/** Changes the speed of the cluster's clock and notifies the driver, as happens in a real cluster. */
export function setSpeed({ clock, driver }: ReturnType<typeof drive>, speed: number): void {
  clock.setSpeed(speed);
  driver.clockChanged();
}

/** Waits until n1 leads with its no-op on disk; n2, if it is a voter, grants its vote. */
export async function lead({
  clock,
  handlers,
  replica,
  driver,
}: ReturnType<typeof drive>): Promise<void> {
  clock.advance(600);
  while (replica.raftState.leadership === null) {
    await turnOfTheLoop();
    handlers.sync();
    for (const { type, term } of handlers.messages.splice(0)) {
      if (type === 'PreVote') driver.message(preVoteReply(n2, n1, term, true));
      if (type === 'RequestVote') driver.message(requestVoteReply(n2, n1, term, true));
    }
  }
  while (handlers.persists.at(-1)?.entries.length !== 1) await turnOfTheLoop();
  handlers.sync();
  await turns(3);
  handlers.persists.length = 0;
  handlers.messages.length = 0;
}

export async function turns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn += 1) await turnOfTheLoop();
}
