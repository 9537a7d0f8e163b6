/** Tests the delivery times that XCLAIM sets with IDLE and TIME. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newMachine } from '../../helpers/machines.ts';
import { restore, slicesOf } from './machine-state.ts';
import { dated, run, show } from './transcript.ts';

const hourMs = 3_600_000;

for (const option of [`idle ${hourMs}`, `time ${dated.dateMs - hourMs}`])
  for (const [ruleSet, idleMs] of [
    [7, 0],
    [8, hourMs],
  ] as const)
    test(`in a new cluster, XCLAIM with ${option} leaves an idle time of ${idleMs} ms under rule set ${ruleSet}`, () => {
      const machine = newMachine({ ruleSet });
      for (const line of [
        'xadd s 1 f v',
        'xgroup create s g 0',
        `xclaim s g c 0 1 force ${option}`,
      ])
        run(machine, line.split(' '), dated);
      for (const each of [machine, restore(slicesOf(machine.beginSnapshot(), 1024))])
        assert.match(
          show(run(each, 'xpending s g - + 1'.split(' '), dated)),
          new RegExp(`"c", \\(integer\\) ${idleMs},`),
        );
    });
