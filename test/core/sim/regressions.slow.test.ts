/** Reruns seeds that once failed. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulate } from './simulation.ts';

/**
 * A seed that once failed, and the bug that it exposed. A change to the simulator may change what
 * the seed does.
 */
interface Regression {
  readonly seed: number;
  readonly reason: string;
}

const regressions: readonly Regression[] = [
  { seed: 129116762, reason: 'the checker judged a local read by a later clock' },
  { seed: 100040945, reason: 'the checker did not count a wiped disk as lost entries' },
  {
    seed: 31337383,
    reason: 'the simulator fired an election timer that a queued heartbeat had just reset',
  },
  {
    seed: 10385605,
    reason:
      'a leader kept counting a removed server when the next membership change followed immediately',
  },
  {
    seed: 10394393,
    reason:
      'a leader kept counting a removed server when the next membership change followed immediately',
  },
  {
    seed: 10306329,
    reason: 'a leader counted a late reply of a server that had lost its disk and joined again',
  },
  {
    seed: 9201150,
    reason:
      'a late reply kept a leader from resending snapshot chunks that a follower had lost in a crash',
  },
  {
    seed: 9406885,
    reason: 'after a forced election timeout, a node voted or campaigned while a lease was valid',
  },
  {
    seed: 9511703,
    reason: 'the simulator fired an election timer during a lease, earlier than a real timer could',
  },
  {
    seed: 9606652,
    reason: 'a snapshot chunk that was read before the send window was reset exceeded that window',
  },
  {
    seed: 9712919,
    reason: "a checker's time limit ignored a snapshot that was larger than the current state",
  },
  {
    seed: 10224170,
    reason: "a checker's time limit ignored snapshots that a lagging node had yet to take",
  },
  {
    seed: 9955503,
    reason: 'the simulator let a member that was being removed disrupt the cluster forever',
  },
  {
    seed: 9974572,
    reason: "a checker's time limit ignored that a leader is slower under load",
  },
  {
    seed: 9975503,
    reason: 'the simulator stopped a leader before its own removal was committed',
  },
  {
    seed: 9980203,
    reason: 'a checker underestimated the time to send a snapshot with a long string of zeros',
  },
  { seed: 6, reason: 'expiring reads were put back into the map that was being iterated' },
  { seed: 24, reason: 'expiring reads were put back into the map that was being iterated' },
  { seed: 3, reason: 'a read was answered before the index that it waited for was applied' },
  { seed: 29, reason: 'a read was answered before a write that was sent before it' },
  { seed: 9295, reason: 'a ReadIndex reply from before a restart was used for a later read' },
  { seed: 23013, reason: 'a ReadIndex reply from before a restart was used for a later read' },
  { seed: 1677, reason: 'a restarted node helped to elect a leader during a lease' },
  { seed: 21782, reason: 'a restarted node helped to elect a leader during a lease' },
  { seed: 9247, reason: 'a broken connection let a leader be elected during a lease' },
  { seed: 13357, reason: 'a broken connection let a leader be elected during a lease' },
  { seed: 1, reason: 'the number of reads waiting for heartbeat replies was unbounded' },
  {
    seed: 331105,
    reason:
      'a checker allowed too few simulation events to replicate a long log one entry at a time',
  },
  { seed: 131787, reason: "a checker's time limit ignored a long uncommitted log" },
  { seed: 74272, reason: 'a checker relied on a copy of an entry that no quorum had counted' },
  { seed: 24, reason: 'a new server took a snapshot before it knew the membership' },
  { seed: 81, reason: 'a removed leader added itself again and led as a learner' },
  {
    seed: 84,
    reason: 'no node could be elected after the leader of a two-node cluster removed itself',
  },
  { seed: 89, reason: 'a membership change that was lost in a leader change was reported as done' },
  {
    seed: 479,
    reason: 'a server with a wiped disk elected a leader that lacked committed entries',
  },
  { seed: 4235, reason: 'servers with wiped disks elected each other under old configurations' },
  { seed: 838, reason: "the cluster's clock stopped after an election, so a key did not expire" },
  { seed: 609, reason: 'a checker waited for a node that it had stopped itself' },
  {
    seed: 667,
    reason: 'a checker looked for the configuration in a log that a snapshot had replaced',
  },
  { seed: 5672, reason: 'a rounding error made a TTL one millisecond too high' },
  { seed: 34284, reason: "a checker's time limit ignored pending operations of a slow disk" },
  { seed: 35390, reason: 'a disk write without a snapshot chunk was counted as writing one' },
  { seed: 881, reason: 'a checker confused the configuration in memory with the one on disk' },
  { seed: 1069, reason: "a checker's time limit ignored large writes that were not logged yet" },
  { seed: 1197, reason: "a checker's time limit ignored large writes that were not logged yet" },
  { seed: 3030, reason: "a checker's time limit ignored large writes that were not logged yet" },
  {
    seed: 2117,
    reason: 'a checker expected heartbeats that an undersized outgoing queue had dropped',
  },
  {
    seed: 3066135,
    reason: 'a checker counted a leader as serving while it was still applying old entries',
  },
  {
    seed: 3068982,
    reason: 'a checker counted a leader as serving while it was still applying old entries',
  },
  {
    seed: 2179,
    reason: "a checker confused the cluster's clock with the wall clock after a clock jump",
  },
  {
    seed: 3141,
    reason: "a checker confused the cluster's clock with the wall clock after a clock jump",
  },
  {
    seed: 20002982,
    reason: 'a leader sent a clock value older than the entries that it had applied',
  },
  {
    seed: 20000583,
    reason: 'a long-running command started before a newly joined node was warned of it',
  },
  {
    seed: 30006677,
    reason: 'a long-running command started after peers were warned only of a shorter one',
  },
  {
    seed: 30112845,
    reason: "a checker's time limit for a read ignored the long-running commands before it",
  },
  {
    seed: 30223402,
    reason: 'a checker assumed that a long-running command starts when it is announced',
  },
  {
    seed: 30249644,
    reason: 'a checker forgot one announced long-running command when the next was announced',
  },
  {
    seed: 6009160,
    reason: 'the simulator charged a leader as much time for stale messages as for current ones',
  },
  {
    seed: 41094962,
    reason: "a checker's time limit ignored long-running commands in a backlog of entries",
  },
  { seed: 41382964, reason: "a checker's time limit ignored a snapshot that grew under load" },
  { seed: 41739038, reason: 'a checker overlooked a membership change that was still in flight' },
  {
    seed: 41745328,
    reason: 'a pending write to a wiped disk was mistaken for a write to the new disk',
  },
  {
    seed: 80006477,
    reason: 'a checker used the old command rules for the log entry that upgrades those rules',
  },
  { seed: 90043890, reason: "a checker's time limit ignored a backlog that grew under load" },
  {
    seed: 1229713054,
    reason:
      'a checker recorded the wrong time for entries that a leader appended as it stepped down',
  },
  {
    seed: 1231825223,
    reason:
      'a fault destroyed an entry whose other copy was in a snapshot that its node had not installed yet',
  },
  {
    seed: 1231908754,
    reason: 'a leader tested no disks before it removed a learner that had just been promoted',
  },
  { seed: 1232101067, reason: 'nodes with slow disks split the vote in the same rhythm for ever' },
  {
    seed: 1233323498,
    reason: 'the time allowed for recovery left out slow commands that were not logged yet',
  },
  {
    seed: 881031497,
    reason: 'a check blamed the leader for an election that a delayed TimeoutNow had started',
  },
  {
    seed: 900063563,
    reason: 'a slow candidate that had lost drew a short timeout, and split the next vote again',
  },
  { seed: 900430225, reason: 'even the widest election timeout was shorter than a very slow vote' },
  {
    seed: 900507286,
    reason: "a checker's time limit ignored that slow commands can hold up an election",
  },
  {
    seed: 115746620,
    reason: 'a fault wiped a server while an empty one had yet to read a snapshot that named it',
  },
];

for (const { seed, reason } of regressions) {
  test(`seed ${seed} no longer fails (past bug: ${reason})`, () => {
    const { failure } = simulate({ seed, steps: 1000 });
    assert.equal(failure, null, failure?.message);
  });
}
