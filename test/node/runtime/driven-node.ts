import type { TestContext } from 'node:test';
import { setImmediate as turnOfTheLoop } from 'node:timers/promises';
import { defaultRaftOptions, type NodeId } from '../../../src/core/raft/index.js';
import { Replica, type ReplicaOptions } from '../../../src/core/replica/index.js';
import { Driver } from '../../../src/node/runtime/driver.js';
import { HeldMessages } from '../../../src/node/runtime/held-messages.js';
import { preVoteReply, requestVoteReply } from '../../core/raft/messages.js';
import { n1, n2, storeOf } from '../../core/raft/node.js';
import { replicaDefaults } from '../../core/replica/replica-node.js';
import { countUp } from './count-up.js';
import { FakeWorld } from './fake-world.js';
import { ManualClock } from './manual-clock.js';

/** Starts a driver of n1 in a cluster of these voters. */
export function drive(
  t: TestContext,
  voters: readonly NodeId[] = [n1],
  given: Partial<ReplicaOptions> = {},
) {
  const clock = new ManualClock();
  const world = new FakeWorld();
  const own = { ...replicaDefaults, id: n1, prngSeed: 1, maxMemoryBytes: 1e9 };
  const options = { ...defaultRaftOptions, ...own, ...given };
  const replica = new Replica(options, storeOf({ voters }).state, 0);
  const held = new HeldMessages(countUp());
  const driver = new Driver(replica, clock, held, world);
  clock.onAdvance = () => driver.clockChanged();
  driver.start();
  t.after(() => driver.stop());
  return { clock, world, replica, driver, held };
}

/** Changes the speed of time as the supervisor does. */
export function setSpeed({ clock, driver }: ReturnType<typeof drive>, speed: number): void {
  clock.setSpeed(speed);
  driver.clockChanged();
}

/** Waits until n1 leads with its no-op on disk; n2, if it is a voter, grants its vote. */
export async function lead({
  clock,
  world,
  replica,
  driver,
}: ReturnType<typeof drive>): Promise<void> {
  clock.advance(600);
  while (replica.raftState.leadership === null) {
    await turnOfTheLoop();
    world.sync();
    for (const { type, term } of world.messages.splice(0)) {
      if (type === 'PreVote') driver.message(preVoteReply(n2, n1, term, true));
      if (type === 'RequestVote') driver.message(requestVoteReply(n2, n1, term, true));
    }
  }
  while (world.persists.at(-1)?.entries.length !== 1) await turnOfTheLoop();
  world.sync();
  await turns(3);
  world.persists.length = 0;
  world.messages.length = 0;
}

export async function turns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn += 1) await turnOfTheLoop();
}
