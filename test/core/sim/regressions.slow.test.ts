/** Repeats seeds that have failed once. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { simulate } from './simulation.js';

/** A seed that failed once, and why. Changes of the simulator change what the seed runs. */
interface Regression {
  readonly seed: number;
  readonly reason: string;
}

const regressions: readonly Regression[] = [
  { seed: 100040945, reason: 'the checker did not count a wiped disk as lost entries' },
  {
    seed: 31337383,
    reason: 'the simulator forced an election timer that a waiting heartbeat had just reset',
  },
  {
    seed: 10385605,
    reason:
      'a leader went on counting a removed server, since the next change began in the same turn',
  },
  {
    seed: 10394393,
    reason:
      'a leader went on counting a removed server, since the next change began in the same turn',
  },
  {
    seed: 10306329,
    reason: 'a leader counted a late reply of a server that had lost its disk and joined again',
  },
  {
    seed: 9201150,
    reason: 'a late reply kept a leader from sending again the chunks that a crash had lost',
  },
  {
    seed: 9406885,
    reason: 'a node whose timer was forced late took part in an election during a lease',
  },
  {
    seed: 9511703,
    reason:
      'the simulator forced an election timer that no machine could have expired during a lease',
  },
  {
    seed: 9606652,
    reason: 'a chunk that was read before the window began anew exceeded it',
  },
  {
    seed: 9712919,
    reason: 'a checker allowed no time for a snapshot that was larger than the state by now',
  },
  {
    seed: 10224170,
    reason: 'a checker allowed no time for a snapshot of a state that a node was still to reach',
  },
  {
    seed: 9955503,
    reason: 'the simulator let a member that was being removed disrupt the cluster for ever',
  },
  {
    seed: 9974572,
    reason: 'a checker allowed no time for a leader whose turns are long under load',
  },
  {
    seed: 9975503,
    reason: 'the simulator stopped a leader that removed itself before that was committed',
  },
  {
    seed: 9980203,
    reason: 'a checker allowed no time for a snapshot with a long string of zeros',
  },
  { seed: 6, reason: 'expiring reads were put back into the map that was being iterated' },
  { seed: 24, reason: 'expiring reads were put back into the map that was being iterated' },
  { seed: 3, reason: 'a read was answered before the index that it waited for was applied' },
  { seed: 29, reason: 'a read was answered before a write that was sent before it' },
  { seed: 9295, reason: 'an answer to an earlier life was used for a later read' },
  { seed: 23013, reason: 'an answer to an earlier life was used for a later read' },
  { seed: 1677, reason: 'a restarted node helped to elect a leader during a lease' },
  { seed: 21782, reason: 'a restarted node helped to elect a leader during a lease' },
  { seed: 9247, reason: 'a broken connection let a leader be elected during a lease' },
  { seed: 13357, reason: 'a broken connection let a leader be elected during a lease' },
  { seed: 1, reason: 'rounds gathered an unlimited number of reads' },
  {
    seed: 331105,
    reason: 'a checker allowed too few events for a long log that is sent entry by entry',
  },
  { seed: 131787, reason: 'a checker allowed no time for a long log that was not committed yet' },
  { seed: 74272, reason: 'a checker relied on a copy that no quorum had counted' },
  { seed: 24, reason: 'a new server took a snapshot without members' },
  { seed: 81, reason: 'a removed leader added itself again and led as a learner' },
  { seed: 84, reason: 'no node could be elected after the leader of two had removed itself' },
  { seed: 89, reason: 'a change that was lost with the leadership was answered as done' },
  {
    seed: 479,
    reason: 'a server with a wiped disk elected a leader that lacked committed entries',
  },
  { seed: 4235, reason: 'servers with wiped disks elected each other by old configurations' },
  { seed: 838, reason: 'log time stopped after an election, so a key that was due stayed' },
  { seed: 609, reason: 'a checker waited for a node that it had stopped itself' },
  {
    seed: 667,
    reason: 'a checker looked for the configuration in a log that a snapshot had replaced',
  },
  { seed: 5672, reason: 'a rounded sum let TTL say a millisecond more than the state' },
  { seed: 34284, reason: 'a checker allowed no time for what a slow disk had begun' },
  { seed: 35390, reason: 'a write without a chunk counted as a chunk under way' },
  { seed: 881, reason: 'a checker took the configuration in memory for the one on disk' },
  { seed: 1069, reason: 'a checker allowed no time for large writes that were not in a log yet' },
  { seed: 1197, reason: 'a checker allowed no time for large writes that were not in a log yet' },
  { seed: 3030, reason: 'a checker allowed no time for large writes that were not in a log yet' },
  {
    seed: 2117,
    reason: 'a checker expected heartbeats of an outbox that was too small for a turn',
  },
  {
    seed: 3066135,
    reason: 'a checker took a leader that still applied old entries for a working one',
  },
  {
    seed: 3068982,
    reason: 'a checker took a leader that still applied old entries for a working one',
  },
  { seed: 2179, reason: 'a checker took log time for the date after clocks had jumped' },
  { seed: 3141, reason: 'a checker took log time for the date after clocks had jumped' },
  {
    seed: 20002982,
    reason: 'a leader told the log time from before the entries that it had applied',
  },
  { seed: 20000583, reason: 'a long command ran before a node that had just joined knew of it' },
  { seed: 30006677, reason: 'a long command ran under the announcement of a shorter one' },
  { seed: 30112845, reason: 'a checker gave a read no time for the long turns before it' },
  { seed: 30223402, reason: 'a checker let a long turn begin with its announcement' },
  { seed: 30249644, reason: 'a checker forgot a long turn when the next one was announced' },
  { seed: 6009160, reason: 'late messages of an earlier term kept a leader as busy as new ones' },
  { seed: 41094962, reason: 'a checker gave a backlog of entries no time for their long turns' },
  { seed: 41382964, reason: 'a checker gave no time to a snapshot that grew under load' },
  { seed: 41739038, reason: 'a checker overlooked a change of members that was in the network' },
  { seed: 41745328, reason: 'a write of a wiped disk was taken for a write of the new disk' },
  { seed: 80006477, reason: 'a checker ran the entry that starts a rule set by the old rules' },
  { seed: 90043890, reason: 'a checker gave no time to a backlog that grew under load' },
  {
    seed: 1229713054,
    reason: 'the checker misdated entries that a leader appended as it stepped down',
  },
];

for (const { seed, reason } of regressions) {
  test(`seed ${seed} is clean: ${reason}`, () => {
    const { failure } = simulate({ seed, steps: 1000 });
    assert.equal(failure, null, failure?.message);
  });
}
